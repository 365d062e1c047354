package provenance

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// Negation selects how a fault formula treats negated premises (LDFI paper, Appendix B).
type Negation uint8

const (
	// Exact uses the lineage of all executions, which handles absence exactly. [Clocks] does not
	// support it.
	Exact Negation = iota
	// Ignore omits negated premises, so it misses faults that make a negated tuple appear.
	Ignore
	// Conservative assumes that every fault that might make a negated tuple appear does so.
	Conservative
)

var negationNames = [...]string{"exact", "ignore", "conservative"}

func (n Negation) String() string { return negationNames[n] }

// MarshalText returns the negation mode's name.
func (n Negation) MarshalText() ([]byte, error) { return []byte(n.String()), nil }

// ParseNegation parses a negation mode's name.
func ParseNegation(name string) (Negation, error) {
	if i := slices.Index(negationNames[:], name); i >= 0 {
		return Negation(i), nil
	}
	return 0, fmt.Errorf("unknown negation mode %q: choose exact, ignore or conservative", name)
}

// Clocks returns the formula of the LDFI paper's Algorithm 2 for each goal: it is true for the
// faults that cut every support in the run. negation must not be Exact.
//
//	a goal       every firing is cut
//	a firing     some premise is cut, or its message is lost; for an aggregate, some binding
//	a message    from a to b at t: O(a,b,t) if t < EFF, or a crash of a at or before t; also
//	             any delay or outage that prevents this arrival; never for a message to self
//	a fact       only if its node is down
//	a negation   ignored; or, conservatively, some tuple is cut that holds no later and whose
//	             relation reaches the negated one through an odd number of negations
//
// The paper does not cover aggregates. Conservatively, an aggregate is also cut if bindings may
// appear, and cutting it may make another value appear. The conservative formula thus covers all
// faults that remove the tuple, unless the program reads crash, whose tuples appear without any
// message loss.
//
// Tuples that support each other within a round are cut together.
func Clocks(run *eval.Run, goals []eval.FactID, spec failure.Spec, negation Negation, c *circuit.Circuit) []circuit.Lit {
	if negation == Exact {
		panic("provenance: Clocks has no exact treatment of negation")
	}
	w := &clocks{
		run: run, program: run.Program(), network: circuit.NewNetwork(c, spec), circuit: c,
		cut: map[eval.FactID]circuit.Lit{}, observerOnly: eval.Observed(run.Program()), late: !spec.Classic(),
	}
	if negation == Conservative {
		w.growth = map[relationTime]circuit.Lit{}
		w.nonmonotonic, w.reach = nonmonotonic(w.program), reaches(w.program)
		w.before = slices.Repeat([]losses{{circuit.False, circuit.False}}, len(w.program.Relations))
	}
	last := 0
	for _, g := range goals {
		last = max(last, run.Time(g))
	}
	for t := 1; t <= last; t++ {
		w.tick(t)
	}
	out := make([]circuit.Lit, len(goals))
	for i, g := range goals {
		out[i] = w.cutOf(g)
	}
	return out
}

type relationTime struct {
	relation datalog.RelID
	time     int
}

// clocks computes, round by round, the cut condition of each fact of a run: the formula over
// faults under which all of the fact's derivations fail.
type clocks struct {
	run     *eval.Run
	program *datalog.Program
	network *circuit.Network
	circuit *circuit.Circuit
	cut     map[eval.FactID]circuit.Lit // the condition under which each fact loses all derivations; absent means false

	// The following fields are set only for Conservative negation.
	nonmonotonic []datalog.RelID // relations that some rule negates or aggregates
	reach        []reach
	growth       map[relationTime]circuit.Lit // the condition under which a relation may gain tuples at a time
	before       []losses                     // by relation: the conditions that it lost a tuple in an earlier round

	observerOnly []bool // by relation: no node state or message depends on it
	late         bool   // the failure model may have delays, duplicates or outages
}

// tick computes the conditions under which faults remove each fact of one round. They depend on
// the conditions under which negated relations gain tuples, and vice versa, so it iterates to a
// fixpoint, with at most one pass per negated relation.
func (w *clocks) tick(t int) {
	var facts []eval.FactID
	for r := range w.program.Relations {
		if datalog.RelID(r) != w.program.Crash && datalog.RelID(r) != w.program.Outage {
			facts = append(facts, w.run.At(datalog.RelID(r), t)...)
		}
	}
	components := w.components(facts)
	for range len(w.nonmonotonic) + 1 {
		for _, c := range components {
			w.solve(c)
		}
		if w.growth == nil || !w.grow(t) {
			break
		}
	}
	for r := range w.before {
		w.before[r] = w.losses(datalog.RelID(r), t)
	}
}

// components returns the strongly connected components of one round's facts, premises first.
func (w *clocks) components(facts []eval.FactID) [][]eval.FactID {
	number := make(map[eval.FactID]int, len(facts))
	for i, f := range facts {
		number[f] = i
	}
	var list [][]eval.FactID
	datalog.Components(len(facts), func(v int, yield func(int)) {
		for firing := range w.firings(facts[v]) {
			for _, p := range w.run.Firing(firing).Premises {
				if i, same := number[p]; same {
					yield(i)
				}
			}
		}
	}, func(members []int) {
		component := make([]eval.FactID, len(members))
		for i, m := range members {
			component[i] = facts[m]
		}
		list = append(list, component)
	})
	return list
}

// firings yields the firings that derive a fact, including aggregate bindings.
func (w *clocks) firings(f eval.FactID) func(yield func(eval.FiringID) bool) {
	return func(yield func(eval.FiringID) bool) {
		for firing := range w.run.FiringsOf(f) {
			if !yield(firing) {
				return
			}
		}
		for row := range w.run.RowsOf(f) {
			for _, firing := range row.Bindings {
				if !yield(firing) {
					return
				}
			}
		}
	}
}

// solve computes the conditions under which faults remove the facts of a strongly connected
// component. It takes the greatest fixpoint, because facts that only support each other do not
// hold.
func (w *clocks) solve(component []eval.FactID) {
	for _, f := range component {
		w.cut[f] = circuit.True
	}
	for range component {
		changed := false
		for _, f := range component {
			if l := w.support(f); l != w.cut[f] {
				w.cut[f], changed = l, true
			}
		}
		if !changed {
			return
		}
	}
}

// cutOf returns the condition under which faults remove a fact. They never remove a crash fact.
func (w *clocks) cutOf(f eval.FactID) circuit.Lit {
	if l, ok := w.cut[f]; ok {
		return l
	}
	return circuit.False
}

// support returns the condition that faults break all derivations of a fact.
func (w *clocks) support(f eval.FactID) circuit.Lit {
	to := w.run.Args(f)
	var all []circuit.Lit
	if w.run.Given(f) {
		all = append(all, w.down(to[0], w.run.Time(f))) // only an outage removes a base fact
	}
	for firing := range w.run.FiringsOf(f) {
		all = append(all, w.firing(firing, to))
	}
	for row := range w.run.RowsOf(f) {
		all = append(all, w.row(row, to))
	}
	return w.circuit.And(all...)
}

// down returns the condition that a location is a node that is down.
func (w *clocks) down(location datalog.Value, time int) circuit.Lit {
	if location.Type() != datalog.Text || !slices.Contains(w.run.Nodes(), location.Text()) {
		return circuit.False
	}
	return w.network.Down(location.Text(), time)
}

// row returns the condition under which faults may change the result of an aggregate.
func (w *clocks) row(row eval.Row, to []datalog.Value) circuit.Lit {
	some := w.grown(row)
	for _, firing := range row.Bindings {
		some = append(some, w.firing(firing, to))
	}
	return w.circuit.Or(some...)
}

// firing returns the condition under which faults prevent a firing, given its head tuple.
func (w *clocks) firing(id eval.FiringID, to []datalog.Value) circuit.Lit {
	f := w.run.Firing(id)
	rule := w.program.Rule(f.Rule)
	var some []circuit.Lit
	for _, p := range f.Premises {
		some = append(some, w.cutOf(p))
	}
	for i := range rule.Body {
		if l := &rule.Body[i]; w.growth != nil && l.Kind == datalog.Negative && l.Atom.At <= f.Time {
			some = append(some, w.mayGrow(l.Atom.Relation, readTime(&l.Atom, f.Time)))
		}
	}
	switch {
	case rule.Timing == datalog.Asynchronous:
		some = append(some, w.network.Arrives(w.run.Sender(id).Text(), to[0].Text(), f.Time, f.Then).Not())
	case f.Rule >= len(w.program.Rules): // the implicit rule that carries stable tuples through an outage
		return w.circuit.Or(append(some, w.down(to[0], f.Time).Not())...)
	}
	if (rule.Timing != datalog.Deductive && !w.program.GhostRule(rule)) || !w.observerOnly[rule.Head.Relation] {
		vars := bindingOf(w.run.Lineage, f)
		some = append(some, w.down(location(rule, vars, to[0]), f.Time))
		if stable := slices.Contains(w.program.Stable, rule.Head.Relation); rule.Timing == datalog.Deductive || (rule.Timing == datalog.Inductive && !stable) {
			some = append(some, w.down(to[0], f.Then))
		}
	}
	return w.circuit.Or(some...)
}

// grown returns the conditions under which faults may add bindings to an aggregate's group.
func (w *clocks) grown(row eval.Row) []circuit.Lit {
	var some []circuit.Lit
	if w.growth == nil {
		return nil
	}
	rule := w.program.Rule(row.Rule)
	for i := range rule.Body {
		if l := &rule.Body[i]; l.Kind == datalog.Positive && l.Atom.At <= row.Time {
			some = append(some, w.mayGrow(l.Atom.Relation, readTime(&l.Atom, row.Time)))
		}
	}
	return some
}

// mayGrow returns the condition under which a relation may gain tuples in a round already
// processed.
func (w *clocks) mayGrow(r datalog.RelID, time int) circuit.Lit {
	if l, known := w.growth[relationTime{r, time}]; known {
		return l
	}
	return circuit.False
}

// grow updates the conditions under which relations may gain tuples in a round, and reports
// whether any changed.
func (w *clocks) grow(t int) bool {
	all := make([]losses, len(w.program.Relations))
	for r := range all {
		all[r] = w.losses(datalog.RelID(r), t)
	}
	changed := false
	for _, r := range w.nonmonotonic {
		var some []circuit.Lit
		for _, z := range w.reach[r].odd {
			some = append(some, all[z].tuples)
		}
		for _, z := range w.reach[r].even {
			some = append(some, all[z].rows)
			if w.late { // a delayed tuple disappears at one time but appears at another
				some = append(some, all[z].tuples)
			}
		}
		if l := w.circuit.Or(some...); l != w.mayGrow(r, t) {
			w.growth[relationTime{r, t}], changed = l, true
		}
	}
	return changed
}

// losses holds two conditions for a relation up to some time: that faults remove some tuple, and
// that they change some aggregate's value, which removes one tuple and adds another.
type losses struct{ tuples, rows circuit.Lit }

func (w *clocks) losses(r datalog.RelID, t int) losses {
	tuples, rows := []circuit.Lit{w.before[r].tuples}, []circuit.Lit{w.before[r].rows}
	for _, f := range w.run.At(r, t) {
		tuples = append(tuples, w.cutOf(f))
		for row := range w.run.RowsOf(f) {
			rows = append(rows, w.row(row, w.run.Args(f)))
		}
	}
	return losses{w.circuit.Or(tuples...), w.circuit.Or(rows...)}
}
