package warn

import (
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/spec/clause"
)

// Many correct specs have a rule that does not fire: the run is short, the fault that it handles is not enabled, a
// constant selects another variant, or this instance has no such fact. This file leaves only the rules for which none
// of that is the reason.

// suspectRules returns the clauses that fire in no run of any length, although each of their premises can match, and
// whatever the constants are. That includes the delete rules that never find their tuple. For a proof, it also records
// the dead rules.
func (c *checker) suspectRules() []*datalog.Rule {
	p := c.Program
	enabled, supplied, err := clause.Supplied(c.ctx, p, c.Spec)
	if err != nil {
		return nil
	}
	suspects := slices.DeleteFunc(supplied, func(r *datalog.Rule) bool {
		ignored := c.settled("unreachable", r.Pos)
		return ignored || !c.named(r.Pos) || comparesConstant(p, r)
	})
	open, listsDead := enabled, c.Proof != nil && c.DeadRules
	if !listsDead {
		open = slices.DeleteFunc(open, func(r *datalog.Rule) bool { return !hasClause(suspects, r) })
	}
	dead := deadRules(c.ctx, clause.Removing(p), open, c.unbounded(), c.Work)
	if listsDead {
		idle := c.idleDeletes(dead)
		c.dead = slices.DeleteFunc(slices.Clone(dead), func(r *datalog.Rule) bool { return hasClause(idle, r) })
	}
	suspects = slices.DeleteFunc(suspects, func(r *datalog.Rule) bool { return hasClause(open, r) && !hasClause(dead, r) })
	suspects = slices.DeleteFunc(suspects, c.clearsEmptyRelation)
	for _, k := range c.Source.Constants() {
		suspects = c.unfiredWithOtherValues(suspects, k)
	}
	return suspects
}

// clearsEmptyRelation reports whether a rule deletes all tuples of a relation at its node, and would fire in some
// run if there were any. Unlike a deletion of certain values, it cannot have named the wrong ones.
func (c *checker) clearsEmptyRelation(r *datalog.Rule) bool {
	i := slices.IndexFunc(r.Body, func(l datalog.Literal) bool { return c.Program.Removes(r, l) })
	if i < 0 {
		return false
	}
	rest, ok := without(r, i)
	bound := (&datalog.Rule{Body: rest, Vars: r.Vars}).Bound()
	isGiven := func(t datalog.Term) bool { return t.Kind != datalog.Variable || bound[t.Var] }
	if !ok || slices.ContainsFunc(r.Body[i].Atom.Args[1:], isGiven) {
		return false
	}
	p := *c.Program
	addProbe(&p, r.Vars, rest)
	reach, err := c.reach(&p)
	return err == nil && reach.Fires[len(c.Program.Rules)]
}

// idleDeletes returns those of some dead clauses that are delete rules, and whose premises hold in some random run.
func (c *checker) idleDeletes(dead []*datalog.Rule) []*datalog.Rule {
	deletes := slices.DeleteFunc(slices.Clone(dead), func(r *datalog.Rule) bool { return !clause.Deletes(c.Program, r) })
	silent := unfired(c.ctx, c.Program, c.unbounded().Options, deletes)
	return slices.DeleteFunc(deletes, func(r *datalog.Rule) bool { return hasClause(silent, r) })
}

// warnOfIdleDeletes warns about the suspects that fire, but remove nothing.
func (c *checker) warnOfIdleDeletes(suspects []*datalog.Rule) {
	for _, r := range c.unfiredUnderMoreFaults(c.idleDeletes(suspects)) {
		name, width := c.name(r.Head.Relation)
		w := warning(r.Pos, width, "unreachable", "this delete rule fires, but never removes a tuple of "+name)
		w.Hint = "a deletion matches the whole tuple; write `_` in the columns that can have any value"
		c.add(w)
	}
}

func comparesConstant(p *datalog.Program, r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return p.ComparedConstants[l.Pos] != nil })
}

// unfiredWithOtherValues returns the clauses that no random run fires with nearby or much larger values of a constant.
func (c *checker) unfiredWithOtherValues(clauses []*datalog.Rule, k dedalus.Constant) []*datalog.Rule {
	if k.Value.Type() != datalog.Integer {
		return nil // its other values are unknown
	}
	n := k.Value.Number()
	values := []int64{0, 1, n - 1, n + 1, n + 2, 2*n + 4}
	slices.Sort(values)
	for _, value := range slices.Compact(values) {
		if len(clauses) == 0 || value == n || (value < 0 && n >= 0) {
			continue
		}
		k.Value = datalog.Int(value)
		if variant, _ := c.Source.WithConstants(c.ctx, k); variant != nil {
			clauses = unfired(c.ctx, clause.Removing(variant.Datalog()), c.unbounded().Options, clauses)
		}
	}
	return clauses
}

// unfiredUnderMoreFaults returns the clauses that no random run fires, whichever kinds of faults it has.
func (c *checker) unfiredUnderMoreFaults(clauses []*datalog.Rule) []*datalog.Rule {
	p, o := clause.Removing(c.Program), c.unbounded().Options
	own := o.Spec
	o.Spec.NoLoss, o.Spec.MaxFaults, o.Spec.Crashes = false, 0, max(own.Crashes, 1)
	o.Spec.Lossy, o.Spec.Crashable = "", ""
	clauses = unfired(c.ctx, p, o, clauses)
	o.Spec.Crashes = min(o.Spec.Crashes+1, len(c.Nodes))
	o.Spec.Restarts, o.Spec.Pauses, o.Spec.Pausable = o.Spec.Crashes, max(own.Pauses, 1), ""
	if c.Program.LocalTime != "" {
		o.Spec.Skew = max(own.Skew, reactionRounds)
	}
	clauses = unfired(c.ctx, p, o, clauses)
	o.Spec.Crashes, o.Spec.Restarts, o.Spec.Pauses = own.Crashes, own.Restarts, own.Pauses
	o.Spec.Async, o.Spec.Reliable, o.Spec.FIFO = false, false, false
	o.Spec.Delay, o.Spec.Twice = max(own.Delay, 2*reactionRounds), true
	return unfired(c.ctx, p, o, clauses)
}

// named reports whether a position is in a file given on the command line. Included files may also
// serve other programs.
func (c *checker) named(at datalog.Position) bool {
	return slices.ContainsFunc(c.Source.Sources(), func(s dedalus.Source) bool { return s.Named && s.Name == at.File })
}
