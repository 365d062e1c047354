package dedalus

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/node"
)

// Lockstep reproduces a synchronous run in a new world. In each round up to EOT it delivers the
// messages that are due and ticks every node. Lost messages are dropped, delayed ones wait, and
// duplicated ones are copied; a crashed node is silenced, and an outage is a crash and a restart.
// The node states then equal those of package eval.
//
// The world must have completed its setup. It must run p, or the program that
// [datalog.Program.WithFaults] rewrote to p. In the second case a paused node merely takes no steps,
// so the states can differ, and the other rewritten faults are errors.
func Lockstep(w *node.World, p *datalog.Program, spec failure.Spec, sc failure.Scenario) error {
	l := &lockstep{World: w, program: p, spec: spec, scenario: sc, due: map[int][]node.ID{}}
	if err := l.followLinkOrder(); err != nil {
		return err
	}
	for t := 1; t <= spec.EOT; t++ {
		if err := l.round(t); err != nil {
			return fmt.Errorf("round %d: %w", t, err)
		}
	}
	return nil
}

type lockstep struct {
	passages []passage // on the FIFO links of a reliable asynchronous network

	*node.World
	program  *datalog.Program
	spec     failure.Spec
	scenario failure.Scenario
	due      map[int][]node.ID // by round: the messages that arrive
	copied   []failure.Fault   // the arrival faults whose message is already due
	orders   []datalog.Fact    // see followLinkOrder
}

func (l *lockstep) round(t int) error {
	for i, name := range l.System.Nodes {
		if err := l.ends(i, name, t); err != nil {
			return err
		}
	}
	for i := range l.System.Nodes {
		if err := l.resume(i, t); err != nil {
			return err
		}
	}
	for _, f := range l.scenario {
		if f.Kind.OfInput() && !f.Kind.OfMessage() && f.Time == t && !l.stalls(f) {
			if err := l.input(f); err != nil {
				return err
			}
		}
	}
	for _, order := range l.orders {
		if order.Time == t {
			if err := l.supply(CommandType(l.program.Relations[order.Relation]), order.Args, t); err != nil {
				return err
			}
		}
	}
	for _, id := range l.due[t] {
		it, _ := l.Lookup(id)
		kind := node.Deliver
		if l.Status(it.To) != node.Up {
			kind = node.Drop
		}
		if _, err := l.Do(node.Action{Kind: kind, Item: id}); err != nil {
			return err
		}
	}
	for i := range l.System.Nodes {
		if l.Status(i) != node.Up || l.paused(i, t) {
			continue
		}
		if err := l.tick(i, t); err != nil {
			return err
		}
	}
	return nil
}

// ends applies a node's crash, outage or restart at time t.
func (l *lockstep) ends(i int, name string, t int) error {
	if at, crashes := l.scenario.CrashTime(name); crashes && at == t {
		if _, err := l.Do(node.Action{Kind: node.Command, Node: i, Type: Silence}); err != nil {
			return err
		}
	}
	_, down := l.scenario.OutageAt(name, t)
	switch {
	case down && l.Status(i) == node.Up:
		_, err := l.Do(node.Action{Kind: node.Crash, Node: i})
		return err
	case !down && l.Status(i) == node.Down:
		if _, err := l.Do(node.Action{Kind: node.Restart, Node: i}); err != nil {
			return err
		}
		_, err := l.Do(node.Action{Kind: node.Command, Node: i, Type: SetClock, Body: json.RawMessage(strconv.Itoa(t))})
		return err
	}
	return nil
}

// input supplies an input or a declared fault to its node.
func (l *lockstep) input(f failure.Fault) error {
	in, kind, ok := l.command(f)
	if !ok {
		return fmt.Errorf("asynchronous nodes cannot replay %s, %v", f.Kind.Description().Noun, f)
	}
	return l.supply(kind, in.Args, f.Time)
}

// supply adds a tuple to the step that its node takes at time t.
func (l *lockstep) supply(kind string, args []datalog.Value, t int) error {
	i := slices.Index(l.System.Nodes, args[0].Text())
	if i < 0 || l.Status(i) != node.Up || l.paused(i, t) {
		return nil // the location is not a node, or takes no step
	}
	_, err := l.Do(node.Action{Kind: node.Command, Node: i, Type: kind, Body: written(args)})
	return err
}

// command returns the input that a fault stands for, and the type of the command that supplies it.
func (l *lockstep) command(f failure.Fault) (in datalog.Input, kind string, ok bool) {
	in, ok = l.program.InputOf(f)
	if !ok || (!f.Kind.OfTuple() && l.running().FaultsMissing(l.spec)) {
		return in, "", false
	}
	r := l.program.Relations[in.Relation]
	if _, rewritten := l.running().Lookup(r.Name); !rewritten {
		r = l.program.Relations[l.program.Delivered(in.Relation)]
	}
	return in, CommandType(r), true
}

// running returns the program that the nodes run.
func (l *lockstep) running() *datalog.Program { return Of(l.World, 0).target.program }

// stalls reports whether a fault is a pause for which the nodes' program has no rules.
func (l *lockstep) stalls(f failure.Fault) bool {
	return f.Kind == failure.Pause && l.running().FaultsMissing(l.spec)
}

// paused reports whether a node skips its step at time t. An outage ends a pause.
func (l *lockstep) paused(i, t int) bool {
	name := l.System.Nodes[i]
	return slices.ContainsFunc(l.scenario, func(f failure.Fault) bool {
		if f.Node != name || t < f.Time || (t == f.Time && f.Unsent) || t >= f.Until || !l.stalls(f) {
			return false
		}
		for time := f.Time; time <= t; time++ {
			if _, down := l.scenario.OutageAt(name, time); down {
				return false
			}
		}
		return true
	})
}

// departure returns the round in which the messages of a node's step at time t leave. It is later if
// the node pauses first, and ok is false if an outage then loses them.
func (l *lockstep) departure(i, t int) (_ int, ok bool) {
	name := l.System.Nodes[i]
	holdsBack := func(f failure.Fault) bool { return f.Node == name && f.Time == t && f.Unsent && l.stalls(f) }
	for l.paused(i, t) || slices.ContainsFunc(l.scenario, holdsBack) {
		t++
		if _, down := l.scenario.OutageAt(name, t); down {
			return t, false
		}
	}
	return t, true
}

// resume advances the clock of a node whose pause ends at time t, and supplies the facts that it
// missed.
func (l *lockstep) resume(i, t int) error {
	since, name := Of(l.World, i).next.Time, l.System.Nodes[i]
	if since >= t || l.Status(i) != node.Up || l.paused(i, t) {
		return nil
	}
	_, err := l.Do(node.Action{Kind: node.Command, Node: i, Type: Resume, Body: json.RawMessage(strconv.Itoa(t))})
	p := l.running()
	for _, f := range p.Facts {
		if err == nil && f.Args[0] == datalog.String(name) && since <= f.Time && f.Time < t {
			_, err = l.Do(node.Action{Kind: node.Command, Node: i, Type: CommandType(p.Relations[f.Relation]), Body: written(f.Args)})
		}
	}
	return err
}

// tick runs a node's step in a round and schedules its messages.
func (l *lockstep) tick(i, t int) error {
	for _, it := range l.Pending() {
		if !it.Timer || it.To != i {
			continue
		}
		e, err := l.Do(node.Action{Kind: node.Fire, Item: it.ID})
		if err != nil {
			return err
		}
		for _, m := range e.Sent {
			if err := l.send(m, t); err != nil {
				return err
			}
		}
		return nil
	}
	return nil
}

// withMessageFaults applies the faults of an asynchronous network to the arrival times of a message
// that leaves at time t. An arrival fault delivers a copy of the first message that it names.
func (l *lockstep) withMessageFaults(times []int, m *node.Item, t int) []int {
	if at, crashes := l.scenario.CrashTime(l.System.Nodes[m.From]); crashes && at <= t {
		return nil
	}
	var again []int
	for _, f := range l.scenario {
		switch {
		case !f.Kind.OfMessage() || !l.names(f, m):
		case f.Kind == failure.Lose && f.Time == t:
			times = nil
		case f.Kind == failure.Hold && f.Time == t: // the longest is last
			times = []int{t + 1 + f.D}
		case f.Kind == failure.Arrive && f.Time > t && !slices.Contains(l.copied, f):
			again = append(again, f.Time)
			l.copied = append(l.copied, f)
		}
	}
	if l.spec.Reliable && l.spec.FIFO && times != nil {
		times[0] = l.behindEarlier(passage{m.From, m.To, t, times[0]})
	}
	return append(times, again...)
}

// names reports whether the fault of a single message refers to m.
func (l *lockstep) names(f failure.Fault, m *node.Item) bool {
	sent, _ := l.running().Lookup(m.Type)
	return f.Node == l.running().MessageName(sent, datalog.String(l.System.Nodes[m.From]), m.Body.(Tuple).Args)
}

// send applies the scenario's faults to a message.
func (l *lockstep) send(m *node.Item, t int) error {
	from, to := l.System.Nodes[m.From], l.System.Nodes[m.To]
	t, leaves := l.departure(m.From, t)
	times := []int{t + 1}
	if !leaves {
		times = nil
	} else if from != to {
		times = l.withMessageFaults(l.scenario.Arrivals(l.spec, from, to, t), m, t)
	}
	if len(times) == 0 {
		_, err := l.Do(node.Action{Kind: node.Drop, Item: m.ID})
		return err
	}
	l.due[times[0]] = append(l.due[times[0]], m.ID)
	for _, at := range times[1:] {
		e, err := l.Do(node.Action{Kind: node.Duplicate, Item: m.ID})
		if err != nil {
			return err
		}
		l.due[at] = append(l.due[at], e.Sent[0].ID)
	}
	return nil
}
