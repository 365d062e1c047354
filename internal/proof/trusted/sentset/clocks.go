package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/relative"
	"molly/internal/spec/clock"
	"molly/internal/spec/obstacle"
)

// This file lets time pass. A timed state has the images that package relative defines, and a tick makes
// each of them a round older. The image of a real round is a move of each node, and then a tick.

// Timing selects how closely a system follows the passing of time. A lower one usually needs fewer lemmas.
type Timing int

// The timings.
const (
	// Untimed refuses a program that stores or sends times, or reads localtime.
	Untimed Timing = iota
	// Clocks has the images of such times. The tick is a move of its own, so a node can make any number of
	// moves between two ticks. Timers can still expire at any time.
	Clocks
	// Timeouts joins the moves and the tick into one round. Only the timers without after stay free.
	Timeouts
	// AllTimers has the ages of those too. If queued messages are consumed, a queue that has any delivers one.
	// FIFO links keep their order.
	AllTimers
)

// InLockstep reports whether each move is a whole round.
func (t Timing) InLockstep() bool { return t >= Timeouts }

// Counts reports whether the state has the ages of a timer.
func (t Timing) Counts(timer datalog.Timer) bool {
	periodic := timer.After == 0 && timer.Every > 0
	return t == AllTimers || (t == Timeouts && !periodic)
}

// IsFreeTimeout reports whether an input lets a timer expire that the timing Timeouts would count.
func (m *Model) IsFreeTimeout(in Input) bool {
	return in.Kind == Expires && Timeouts.Counts(m.timers[in.Relation])
}

// declareClocks declares the relations that have the relative times of the nodes.
func (m *Model) declareClocks() {
	m.now = m.helper(0, datalog.BuiltinHelper, []datalog.Type{datalog.Text, datalog.Integer})
	m.Program.Relations[m.now].For = "now"
	if m.Program.LocalTime != "" {
		m.localTime, _ = m.Program.Lookup(m.Program.LocalTime)
	}
}

func (m *Model) isClock(id datalog.RelID) bool {
	return id == m.now || id == m.localTime || (m.Times != nil && id == m.Times.Origin)
}

// linkColumns records that the columns of a helper, from some index on, repeat those of a relation.
func (m *Model) linkColumns(helper datalog.RelID, start int, of datalog.RelID, first int) {
	for i := first; i < m.Program.Relations[of].Arity(); i++ {
		m.links = append(m.links, [2]Column{{Relation: helper, Index: start + i - first}, {Relation: of, Index: i}})
	}
}

// makeRelative rewrites those of some rules that have times.
func (m *Model) makeRelative(rules []int) (err error) {
	p := m.Program
	m.eachFeed(func(from, to datalog.RelID) {
		m.linkColumns(from, p.Relations[from].Arity()-p.Relations[to].Arity(), to, 0)
	})
	problem := relative.Problem{
		Program: p, Rules: rules, Clocks: []datalog.RelID{m.now}, Links: m.links,
		Floors: m.Floors, Depths: map[datalog.RelID]int64{}, Outages: m.Spec.Restarts > 0,
	}
	if m.localTime != datalog.NoRelation {
		problem.Clocks = append(problem.Clocks, m.localTime)
	}
	for _, message := range m.messageOf {
		if m.consumes(message) { // an old message can arrive again, and has no place in the order of its link
			problem.Depths[message] = int64(m.Spec.Delay) + 3
		}
	}
	if m.Times, err = relative.Rewrite(problem); err != nil {
		return err
	}
	for c := range m.Caps {
		if _, isTime := m.Times.Floor(c); isTime {
			return &obstacle.Obstacle{Kind: obstacle.FixedTimes, Relations: []string{p.SourceName(c.Relation)}, Name: "capped"}
		}
	}
	return nil
}

// readRelativeClock replaces now in a rule, unless that only compares it with early rounds; see inputs.go.
func (m *Model) readRelativeClock(rule *datalog.Rule) {
	if clock.Horizon(m.Program, rule) <= maxHorizon {
		return
	}
	for i, l := range rule.Body {
		if l.Kind != datalog.Comparison && l.Atom.Relation == m.Program.Now {
			rule.Body[i].Atom.Relation = m.now
		}
	}
}

// AfterTick returns a tuple of the state as it is a round later, unless the tick removes it.
func (m *Model) AfterTick(t Tuple) (_ Tuple, remains bool) {
	switch {
	case t.Kind == Ahead:
		ticks := int(t.Args[1].Number())
		return m.about(m.Node(t.Args[0]), Ahead, ticks-1), ticks > 1
	case m.HasTimes(t):
		t.Args = m.Times.Later(t.Relation, t.Args, 1)
	}
	return t, true
}

// HasTimes reports whether a tuple of the state has a column of times.
func (m *Model) HasTimes(t Tuple) bool {
	hasColumns := t.Kind.IsMessage() || slices.Contains([]Kind{Stored, Origin, Several, Behind}, t.Kind)
	return hasColumns && m.Times.In(t.Relation)
}

// FirstOrigin returns the tuple that the first round would have for time 0, and whether a rule needs that time.
// The initial state is empty, so a state without a tuple of that kind stands for this one.
func (m *Model) FirstOrigin() (_ Tuple, needed bool) {
	if m.Times == nil || !m.Tracks(m.Times.Origin) {
		return Tuple{}, false
	}
	zero := []datalog.Value{datalog.Int(0), datalog.Int(0)}
	return Tuple{Origin, m.Times.Origin, m.Times.Later(m.Times.Origin, zero, 1)}, true
}

// origins returns the possible images of time 0, with their conditions. Exactly one holds, even in an
// unreachable state.
func (b *builder) origins() (list []conditional) {
	first, needed := b.m.FirstOrigin()
	if !needed {
		return nil
	}
	for i, t := range b.m.Universe {
		if t.Kind == Origin {
			list = append(list, conditional{t, b.Latches[i].Lit})
		}
	}
	slices.SortFunc(list, func(x, y conditional) int { return datalog.CompareTuples(x.Args, y.Args) })
	list = append(list, conditional{first, circuit.True})
	earlier := circuit.False
	for i, o := range list {
		list[i].lit, earlier = b.Circuit.And(o.lit, earlier.Not()), b.Circuit.Or(earlier, o.lit)
	}
	return list
}

// giveClocks supplies the relative times. A node's own clock is up to the skew ahead, and never runs backward.
func (b *builder) giveClocks() {
	m, c := b.m, b.Circuit
	if m.Timing == Untimed {
		return
	}
	for _, o := range b.origins() {
		b.give(o.Relation, o.Args, o.lit)
		if m.Timing.InLockstep() {
			b.set(o.Tuple, o.lit)
		} else if i, known := m.Index(o.Tuple); known {
			b.Latches[i].Next = b.Latches[i].Lit
		}
	}
	for node := range m.Nodes {
		b.give(m.now, m.about(node, Ahead, 0).Args, circuit.True)
		further := circuit.False
		for ticks := m.Spec.Skew; ticks > 0 && m.Tracks(m.localTime); ticks-- {
			t := m.about(node, Ahead, ticks)
			ahead := c.Or(further, b.get(t), b.input(Input{Tuple: t.as(Gains)}))
			b.set(t, ahead)
			b.give(m.localTime, t.Args, c.And(ahead, further.Not()))
			further = ahead
		}
		b.give(m.localTime, m.about(node, Ahead, 0).Args, further.Not())
	}
}

// addTick defines the tick, if that is a move of its own.
func (b *builder) addTick() {
	m, c := b.m, b.Circuit
	if m.Timing != Clocks {
		return
	}
	b.Tick = &Move{Node: Ticking, Guard: circuit.True, Escapes: circuit.False}
	b.Tick.Next = slices.Repeat([]circuit.Lit{circuit.False}, len(b.Latches))
	state := b.origins()
	for i, t := range m.Universe {
		if t.Kind != Origin {
			state = append(state, conditional{t, b.Latches[i].Lit})
		}
	}
	for _, before := range state {
		after, remains := m.AfterTick(before.Tuple)
		if i, known := m.Index(after); remains && known {
			b.Tick.Next[i] = c.Or(b.Tick.Next[i], before.lit)
		} else if remains {
			b.Tick.Escapes = c.Or(b.Tick.Escapes, before.lit)
		}
	}
}
