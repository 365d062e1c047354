package routes

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/explain/support"
)

// begin finds the first route and, if the problem has no goal, chooses one.
func (l *loop) begin() error {
	if l.Goal == nil {
		if err := l.choosePost(); err != nil {
			return err
		}
	}
	first, err := l.findRoute(support.Query{Condition: l.reached, Smallest: true})
	if first == nil {
		return cmp.Or(err, ErrUnreached)
	}
	l.Routes = []*Route{first}
	return nil
}

// choosePost prefers a tuple whose invariant breaks without some kind, because its lineage shows why the
// invariant holds. The next best is one that needs some kind at all.
func (l *loop) choosePost() error {
	p, eot := l.Run.Program(), l.Run.EOT()
	var tuples []datalog.Fact
	for _, pre := range l.adversary.At(p.Pre, eot) {
		tuples = append(tuples, datalog.Fact{Relation: p.Post, Args: l.adversary.Args(pre), Time: eot})
	}
	slices.SortFunc(tuples, datalog.Fact.Compare)
	var breaks, cut, reached []circuit.Lit
	for _, tuple := range tuples {
		c := l.conditionsOf(support.Goal{tuple})
		breaks, cut, reached = append(breaks, c.breaks), append(cut, c.cut), append(reached, c.reached)
	}
	for _, wanted := range [][]circuit.Lit{breaks, cut, reached} {
		if err := l.chooseLatest(tuples, wanted); err != nil || l.Goal != nil {
			return err
		}
	}
	return ErrUnreached
}

// chooseLatest chooses among the tuples that can satisfy their conditions. It takes the one that the
// simplest such run reaches last, because that has the most of the protocol behind it.
func (l *loop) chooseLatest(tuples []datalog.Fact, wanted []circuit.Lit) error {
	solution, err := l.adversary.Solve(l.ctx, support.Query{Condition: l.circuit.Or(wanted...), Smallest: true})
	if solution == nil {
		return err
	}
	run, err := l.adversary.Run(l.ctx, solution)
	if err != nil {
		return err
	}
	latest := 0
	for i, tuple := range tuples {
		goal := support.Goal{tuple}
		since := HoldsSince(run, tuple)
		if since <= latest || !goal.Holds(run) || !l.precondition(goal).Holds(run) {
			continue
		}
		possible, err := l.adversary.Solve(l.ctx, support.Query{Condition: wanted[i]})
		if err != nil {
			return err
		}
		if possible != nil {
			latest, l.Goal, l.conditions = since, goal, l.conditionsOf(goal)
		}
	}
	return nil
}

// HoldsSince returns the first round from which a run has a tuple until its time.
func HoldsSince(run *eval.Run, tuple datalog.Fact) int {
	since := tuple.Time
	for ; since > 1; since-- {
		if _, holds := run.Find(tuple.Relation, since-1, tuple.Args); !holds {
			break
		}
	}
	return since
}
