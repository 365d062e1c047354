// Package obligation defines when a run violates an invariant that is checked at EOT: pre and post,
// a transient relation, or the default invariant. The definition serves both one run and the symbolic
// evaluation of all runs. (A never invariant needs none, because each of its tuples is a violation.)
package obligation

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// Obligation is a tuple that some runs must have at EOT.
type Obligation struct {
	datalog.Fact
	Required circuit.Lit // the run must have the tuple, so the invariant is not vacuous
	Violated circuit.Lit // the run must have it, but does not
}

// Terms are the parts of a verification problem that decide the obligations.
type Terms struct {
	EOT, EFF int
	// Expected has the persistent tuples of the failure-free run at EOT, for the default invariant.
	// With OnlyExpected it has that run's post tuples, sorted, and no others are required.
	Expected     []datalog.Fact
	OnlyExpected bool
}

// From returns the terms for a failure model, given its failure-free run, which may extend past EOT.
func From(free *eval.Run, spec failure.Spec, onlyExpected bool) Terms {
	p, t := free.Program(), Terms{EOT: spec.EOT, EFF: spec.EFF, OnlyExpected: onlyExpected}
	var relations []datalog.RelID
	if p.HasInvariant() {
		relations = []datalog.RelID{p.Post}
	} else if p.JudgesPersistence() {
		relations = slices.SortedFunc(slices.Values(p.Persistent), func(a, b datalog.RelID) int {
			return strings.Compare(p.Relations[a].Name, p.Relations[b].Name)
		})
	}
	for _, r := range relations {
		first := len(t.Expected)
		for _, f := range free.At(r, t.EOT) {
			// In a compact run, f can also stand for the tuple at earlier times.
			t.Expected = append(t.Expected, datalog.Fact{Relation: r, Args: free.Args(f), Time: t.EOT})
		}
		slices.SortFunc(t.Expected[first:], datalog.Fact.Compare)
	}
	return t
}

// Of lists the obligations in a stable order. The literals of l must belong to c or be constants.
func (t Terms) Of(l *eval.Lineage, c *circuit.Circuit) (list []Obligation) {
	// A run requires nothing if a queue starves a message from EFF on.
	var starves []circuit.Lit
	for _, f := range l.Starvation(t.EFF, t.EOT) {
		starves = append(starves, l.Lit(f))
	}
	fair := c.Or(starves...).Not()
	require := func(tuple datalog.Fact, precondition circuit.Lit) {
		missing := circuit.True
		if f, found := l.Find(tuple.Relation, tuple.Time, tuple.Args); found {
			missing = l.Lit(f).Not()
		}
		violated := c.And(fair, precondition, missing)
		list = append(list, Obligation{tuple, c.And(fair, precondition), violated})
	}

	switch p := l.Program(); {
	case p.JudgesPersistence():
		for _, tuple := range t.Expected {
			require(tuple, circuit.True)
		}
	case p.HasInvariant():
		for _, pre := range preconditions(l, t.EOT) {
			if post := (datalog.Fact{Relation: p.Post, Args: pre.Args, Time: t.EOT}); t.Counts(post) {
				require(post, pre.Lit)
			}
		}
	}
	return list
}

// Counts reports whether a tuple of post is required if pre has it.
func (t Terms) Counts(post datalog.Fact) bool {
	_, expected := slices.BinarySearchFunc(t.Expected, post, datalog.Fact.Compare)
	return expected || !t.OnlyExpected
}

// preconditions returns the tuples of pre at a time, sorted.
func preconditions(l *eval.Lineage, time int) (list []eval.Conditional) {
	for _, f := range l.At(l.Program().Pre, time) {
		list = append(list, eval.Conditional{Args: l.Args(f), Lit: l.Lit(f)})
	}
	slices.SortFunc(list, func(a, b eval.Conditional) int { return datalog.CompareTuples(a.Args, b.Args) })
	return list
}

// roots returns the relations that decide the obligations.
func roots(p *datalog.Program) []datalog.RelID {
	if p.JudgesPersistence() {
		return append([]datalog.RelID{p.Starving()}, p.Persistent...)
	}
	return []datalog.RelID{p.Starving(), p.Pre, p.Post}
}

// Slice returns an evaluator whose runs have the same obligations, but omit the state that cannot
// affect them, such as a growing log.
func Slice(ev *eval.Evaluator, spec failure.Spec) *eval.Evaluator {
	return ev.Slice(spec, roots(ev.Program())...)
}
