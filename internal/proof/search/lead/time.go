package lead

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// In a timed system, a tick renames each tuple with a time, and a concrete run has other times than its
// lead. So the tuples that differ only in their times form a family, whose members can replace each other.

// withoutTimes returns the columns of a tuple with 0 instead of each time.
func withoutTimes(m *sentset.Model, id datalog.RelID, args []datalog.Value) []datalog.Value {
	if !m.Times.In(id) {
		return args
	}
	args = slices.Clone(args)
	for i := range args {
		if _, isTime := m.Times.Floor(sentset.Column{Relation: id, Index: i}); isTime {
			args[i] = datalog.Int(0)
		}
	}
	return args
}

// findRelatives groups the inputs that have times by their families, the youngest first.
func findRelatives(s *sentset.System) map[int][]int {
	families, relatives := map[string][]int{}, map[int][]int{}
	for i, in := range s.Inputs {
		if in.Kind == sentset.Receives && s.Model.Times.In(in.Relation) {
			in.Args = withoutTimes(s.Model, in.Relation, in.Args)
			families[in.Key()] = append(families[in.Key()], i)
		}
	}
	for _, family := range families {
		slices.SortFunc(family, func(a, b int) int { return datalog.CompareTuples(s.Inputs[b].Args, s.Inputs[a].Args) })
		for _, i := range family {
			relatives[i] = family
		}
	}
	return relatives
}

// available returns the inputs of a move without the receipts of unsent messages. A relative replaces such
// a message, because an edit that adds or removes a tick has changed its age.
func (r *replayer) available(inputs []int, state sample.Bits) []int {
	isSent := func(i int) bool {
		in := &r.system.Inputs[i]
		return in.Kind != sentset.Receives || state.Has(in.Message)
	}
	if !slices.ContainsFunc(inputs, func(i int) bool { return !isSent(i) }) {
		return inputs
	}
	var kept []int
	for _, i := range inputs {
		if isSent(i) {
			kept = append(kept, i)
		} else if k := slices.IndexFunc(r.relatives[i], isSent); k >= 0 {
			kept = append(kept, r.relatives[i][k])
		}
	}
	return kept
}

// findOlder returns, by tuple, what a tick makes of it, or -1.
func findOlder(s *sentset.System) (older []int) {
	for _, t := range s.Model.Universe[:len(s.Latches)] {
		after, remains := s.Model.AfterTick(t)
		i, known := s.Model.Index(after)
		if !remains || !known || i >= len(s.Latches) {
			i = -1
		}
		older = append(older, i)
	}
	return older
}

// tick accounts for a move in which time passes. It ends a round, and the messages that it renames keep
// their histories.
func (a *appraisal) tick(state sample.Bits) {
	for _, previous := range append(slices.Clip(a.movedAt), a.lastTick) {
		a.require(previous, bound{a.time, 1})
	}
	a.lastTick = a.time
	sentAt, pending := map[int]int{}, a.setOf(nil)
	for message := range intersection(state, a.sent).All() {
		older := a.older[message]
		sentAt[older] = max(sentAt[older], a.sentAt[message])
		if a.pending.Has(message) {
			pending.Add(older)
		}
	}
	for message, time := range sentAt {
		a.sentAt[message] = time
	}
	a.pending = pending
}

// haste returns the cost of a move that must follow an earlier one, although no tick separates them. A concrete
// run needs a round for that, in which a lease can expire.
func (a *appraisal) haste(earlier int) int {
	if a.system.Tick == nil || earlier <= a.lastTick {
		return 0
	}
	return lateCost
}

// addTick inserts a tick into some moves. A lease that ends too early now may last if a clock has gained before.
func (m *minimizer) addTick(moves run, at int) run {
	earlier := &moves[m.random.IntN(at+1)]
	for i, in := range m.system.Inputs {
		if in.Kind == sentset.Gains && in.Node == earlier.node && m.random.IntN(2) == 0 {
			earlier.inputs = append(slices.Clip(earlier.inputs), i)
		}
	}
	return slices.Insert(moves, at, move{node: sentset.Ticking})
}

// isAhead reports whether the clock of a node is ahead during a move.
func (r *replayer) isAhead(node int, m move, state sample.Bits) bool {
	gains := func(i int) bool { return r.system.Inputs[i].Kind == sentset.Gains && r.system.Inputs[i].Node == node }
	for tuple := range intersection(state, r.ahead).All() {
		if r.system.Latches[tuple].Owner == node {
			return true
		}
	}
	return slices.ContainsFunc(m.inputs, gains)
}

// setsClock reports whether a fault moves a node's clock as its coming steps need. A step of the clock
// takes effect in the next round.
func (a *adversary) setsClock(node int, f failure.Fault) bool {
	steps, next := a.plan[node], a.at.next[node]
	if f.Kind == failure.Offset {
		return steps[0].ahead && f.D == a.engine.Spec.Skew
	}
	if a.ready[node] {
		next = min(next+1, len(steps)-1)
	}
	wasAhead := slices.ContainsFunc(steps[:next], func(s step) bool { return s.ahead })
	return (f.Step > 0 && steps[next].ahead) || (f.Step < 0 && !steps[next].ahead && wasAhead)
}
