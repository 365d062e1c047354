package naive

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Outages, message delivery and base facts.

// feeds marks the relations that inductive and asynchronous rules depend on, directly or through
// deductive rules. Ghost rules do not count. The others are observer relations.
func feeds(p *datalog.Program) []bool {
	feeds := make([]bool, len(p.Relations))
	for changed := true; changed; {
		changed = false
		for _, rule := range p.Rules {
			unread := rule.Timing == datalog.Deductive && !feeds[rule.Head.Relation]
			if unread || p.GhostRule(&rule) {
				continue
			}
			for _, l := range rule.Body {
				if l.Kind != datalog.Comparison && !feeds[l.Atom.Relation] {
					feeds[l.Atom.Relation] = true
					changed = true
				}
			}
		}
	}
	return feeds
}

// observes reports whether a rule is an observer rule, which outages do not affect.
func (r *run) observes(rule *datalog.Rule) bool {
	unread := rule.Timing == datalog.Deductive && !r.feeds[rule.Head.Relation]
	return unread || r.program.GhostRule(rule)
}

// fires reports whether an instance may fire: its node is not down, or it is an observer rule.
func (r *run) fires(i Instance, now int) bool {
	if r.observes(i.Rule) {
		return true
	}
	at, known := i.location()
	return !known || !r.network.down(at, now)
}

// location returns the location of an instance: the first column of its first positive premise without
// an absolute time, else of its first positive premise, else of its head, if that is defined.
func (i Instance) location() (at datalog.Value, present bool) {
	premise := 0
	for _, l := range i.Rule.Body {
		if l.Kind != datalog.Positive {
			continue
		}
		if l.Atom.At == 0 {
			return i.Premises[premise].Args[0], true
		}
		premise++
	}
	if len(i.Premises) > 0 {
		return i.Premises[0].Args[0], true
	}
	v, s := i.binding.eval(i.Rule.Head.Args[0].Term)
	return v, s == known
}

// concludesAt returns the times at which an instance's head, args, holds: one time for a deductive
// or inductive rule, or each arrival of a message. There are none if the head's location is down.
func (r *run) concludesAt(i Instance, args []datalog.Value, now int) []int {
	rule := i.Rule
	at := args[0]
	switch rule.Timing {
	case datalog.Asynchronous:
		return r.send(i, args, now)
	case datalog.Inductive:
		// A write to stable storage in the last round before an outage still takes effect.
		stored := slices.Contains(r.program.Stable, rule.Head.Relation) && !r.network.down(at, now)
		if r.network.down(at, now+1) && !stored && !r.observes(rule) {
			return nil
		}
		return []int{now + 1}
	default:
		if r.network.down(at, now) && !r.observes(rule) {
			return nil
		}
		return []int{now}
	}
}

// send records the message that an instance sends and returns when it arrives.
func (r *run) send(i Instance, args []datalog.Value, now int) []int {
	from, to := i.Place(), args[0]
	arrivals := r.network.arrivals(from, to, now)
	m := Message{
		Relation: i.Rule.Head.Relation, From: locationName(from), To: locationName(to), Sent: now, Args: args,
		Arrivals: slices.DeleteFunc(arrivals, func(t int) bool { return t > r.eot }),
	}
	r.messages[m.key()] = m
	return m.Arrivals
}

// locationName formats a location, which need not be a node or even a string.
func locationName(v datalog.Value) string {
	if v.Type() == datalog.Text {
		return v.Text()
	}
	return v.String()
}

// holdOver carries the stable tuples of nodes that are down into the next round.
func (r *run) holdOver(now int) {
	for number, rel := range r.program.Stable {
		for _, t := range r.tuples[Where{rel, now}] {
			if now == r.eot || !r.written[t.Key()] || !r.network.down(t.Args[0], now) {
				continue
			}
			later := Tuple{rel, now + 1, t.Args}
			// The implicit rule of each stable relation is numbered after the program's rules.
			f := Firing{Rule: len(r.program.Rules) + number, Time: now, Then: now + 1, Premises: []Tuple{t}, Head: &later}
			r.firings[f.Key()] = f
			r.pending[now+1] = append(r.pending[now+1], conclusion{Tuple: later, kept: true})
		}
	}
}

// addTimeless adds the crash and outage tuples for every observer.
func (r *run) addTimeless() {
	for _, observer := range r.network.nodes {
		for _, f := range r.network.scenario {
			args := []datalog.Value{datalog.String(observer), datalog.String(f.Node), datalog.Int(int64(f.Time))}
			if f.Kind == failure.Crash {
				r.addBuiltin(r.program.Crash, 0, args...)
			} else if f.Kind == failure.Outage {
				r.addBuiltin(r.program.Outage, 0, append(args, datalog.Int(int64(f.Until)))...)
			}
		}
	}
}

// addBaseFacts adds the base facts of a time: program facts, inputs that occur, and boot, member and now.
func (r *run) addBaseFacts(now int) {
	stated := func(f datalog.Fact, present bool) {
		if !present {
			return
		}
		if !r.network.down(f.Args[0], now) || r.program.HoldsWhileDown(f.Relation) {
			r.add(Tuple{f.Relation, now, f.Args})
		}
	}
	for _, f := range r.program.Facts {
		stated(f, f.Time == now)
	}
	for _, f := range r.program.Lasting {
		stated(f, f.Time <= now)
	}
	for i, in := range r.program.Inputs {
		stated(datalog.Fact{Relation: in.Relation, Args: in.Args}, r.network.chosen(in, i+1, now))
	}
	for _, name := range r.network.nodes {
		node := datalog.String(name)
		if r.network.down(node, now) {
			continue
		}
		if r.network.boots(name, now) {
			r.addBuiltin(r.program.Boot, now, node)
		}
		for _, other := range r.network.nodes {
			r.addBuiltin(r.program.Member, now, node, datalog.String(other))
		}
		r.addBuiltin(r.program.Now, now, node, datalog.Int(int64(now)))
	}
}

// addBuiltin adds a tuple of a built-in relation, if the program reads it.
func (r *run) addBuiltin(rel datalog.RelID, time int, args ...datalog.Value) {
	if rel != datalog.NoRelation {
		r.add(Tuple{rel, time, args})
	}
}
