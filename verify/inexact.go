package verify

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/provenance"
)

// ErrNegationIgnored reports that LDFI ran out of candidates. That proves nothing, because its
// formulas ignored negation.
var ErrNegationIgnored = errors.New("negation ignored")

// supportsInexact rejects problems that the inexact formulas cannot express. They cover only
// message loss and crashes, and only invariants that are checked at EOT.
func (w *World) supportsInexact() error {
	switch {
	case !w.options.Spec.Classic():
		return fmt.Errorf("%v: inexact negation supports only message loss and crashes: remove --negation", w.options.Spec)
	case w.program.Never != datalog.NoRelation:
		return errors.New("inexact negation does not support never invariants: remove --negation")
	}
	return nil
}

// inexactLDFI is the LDFI loop as published (§4.3 and Appendix B, Algorithm 2), without why-not
// provenance. Each outcome (a tuple that the invariant requires) has its own query: which faults
// break all its derivations seen so far? The next candidate is the first scenario by
// failure.Scenario.Compare that satisfies any query.
//
// A run that satisfies the invariant either contains a given outcome and reveals more derivations of
// it, or lacks both the outcome and its pre tuple. In the latter case, additional faults are assumed
// to restore neither, which is true without negation. If an outcome was absent under fewer faults but
// appears in a run, a new query covers the supersets of that run's faults.
type inexactLDFI struct {
	search     *search
	runs       []passedRun
	open       []openOutcome
	candidates *hazard.Search
}

// passedRun records, for each required tuple of a passing run, the faults that break its lineage.
type passedRun struct {
	scenario failure.Scenario
	cut      map[string]circuit.Lit
}

// openOutcome is the query for supersets of base that may remove a required tuple.
type openOutcome struct {
	outcome string
	base    failure.Scenario
	faults  circuit.Lit
}

// inexact runs LDFI with formulas that ignore negation. Its counterexamples are real, but running
// out of candidates proves nothing.
func (s *search) inexact(free Judged) error {
	if err := s.ground(free); err != nil {
		return err
	}
	if len(free.Violated) > 0 {
		s.found(free, 1)
		return s.done()
	}
	return (&inexactLDFI{search: s}).loop(free.Run)
}

func (c *inexactLDFI) loop(run *eval.Run) error {
	for {
		known := len(c.open)
		c.learn(run)
		if left := c.untried(); c.candidates == nil || len(c.open) > known {
			c.candidates = c.search.ask(left) // constraints cannot be retracted, so start a new query
			c.search.asked = append(c.search.asked, c.candidates)
		} else {
			c.candidates.Require(left)
		}
		sc, found, err := c.candidates.Best(c.search.ctx)
		if err != nil {
			return err
		}
		if !found {
			return ErrNegationIgnored
		}
		c.search.propose(sc)
		j, err := c.search.runCrossChecked(sc)
		if err != nil {
			return err
		}
		if len(j.Violated) > 0 {
			return c.reportMinimal(j)
		}
		run = j.Run
	}
}

// untried returns the formula of the remaining candidates.
func (c *inexactLDFI) untried() circuit.Lit {
	some := make([]circuit.Lit, len(c.open))
	for i, a := range c.open {
		some[i] = a.faults
	}
	return c.search.space.Circuit.Or(some...)
}

// learn strengthens the queries with a passing run's lineage, and adds queries for its new tuples.
func (c *inexactLDFI) learn(run *eval.Run) {
	outcomes := c.search.outcomes(run)
	cuts := provenance.Clocks(run, outcomes, c.search.options.Spec, provenance.Ignore, c.search.space.Circuit)
	r := passedRun{run.Scenario, map[string]circuit.Lit{}}
	var names []string
	for i, f := range outcomes {
		name := datalog.FormatTuple(c.search.checker.program.Relations[run.Relation(f)].Name, run.Args(f))
		names = append(names, name)
		r.cut[name] = cuts[i]
	}
	for i := range c.open {
		c.narrow(&c.open[i], r)
	}
	c.runs = append(c.runs, r)
	for _, name := range names {
		if !slices.ContainsFunc(c.open, func(a openOutcome) bool { return a.outcome == name && a.base.AtMost(r.scenario) }) {
			a := openOutcome{name, r.scenario, c.supersets(r.scenario)}
			for _, earlier := range c.runs {
				c.narrow(&a, earlier)
			}
			c.open = append(c.open, a)
		}
	}
	left := c.untried()
	lesson := func() string { return c.search.space.Circuit.Format(left) }
	c.search.emit(Event{Kind: Learned, Scenario: run.Scenario, Lesson: lesson})
}

// narrow removes from query a the candidate scenarios that the passing run r rules out.
func (c *inexactLDFI) narrow(a *openOutcome, r passedRun) {
	if cut, held := r.cut[a.outcome]; held {
		a.faults = c.search.space.Circuit.And(a.faults, cut)
	} else if a.base.AtMost(r.scenario) {
		a.faults = c.search.space.Circuit.And(a.faults, c.supersets(r.scenario).Not())
	}
}

// supersets returns the condition that all faults of sc occur, with crashes possibly earlier.
func (c *inexactLDFI) supersets(sc failure.Scenario) circuit.Lit {
	all := c.search.space.Circuit
	parts := make([]circuit.Lit, len(sc))
	for i, f := range sc {
		if f.Kind == failure.Omission {
			// The message is also lost if its sender has crashed by the send time.
			parts[i] = all.Or(all.Var(f), c.crashed(f.Node, f.Time))
		} else {
			parts[i] = c.crashed(f.Node, f.Time)
		}
	}
	return all.And(parts...)
}

// crashed returns the condition that a node crashes at or before a time.
func (c *inexactLDFI) crashed(node string, by int) circuit.Lit {
	if c.search.options.Spec.Crashes == 0 {
		return circuit.False
	}
	some := make([]circuit.Lit, by)
	for t := range some {
		some[t] = c.search.space.Circuit.Var(failure.CrashAt(node, t+1))
	}
	return c.search.space.Circuit.Or(some...)
}

// reportMinimal reports the first counterexample that is a subset of j's scenario.
func (c *inexactLDFI) reportMinimal(j Judged) error {
	least, found, err := c.search.subsumedBy(j.Scenario).Best(c.search.ctx)
	if err != nil {
		c.search.found(j, 1) // still a counterexample, though not minimal
		return err
	}
	if !found {
		return &InternalError{fmt.Sprintf("the concrete run of %v violates the invariant, but symbolic evaluation disagrees", j.Scenario)}
	}
	if least.Compare(j.Scenario) == 0 {
		c.search.found(j, 1)
		return c.search.done()
	}
	c.search.minimizing = true
	defer func() { c.search.minimizing = false }()
	smaller, err := c.search.confirm(least, Judged{})
	if err != nil {
		c.search.found(j, 1)
		return err
	}
	c.search.found(smaller, 1)
	return c.search.done()
}

// outcomes returns the facts of a run that the invariant may require, sorted: the post tuples at
// EOT that can be in pre, or the persistent tuples of the failure-free run.
func (s *search) outcomes(run *eval.Run) []eval.FactID {
	var list []eval.FactID
	if pre := s.checker.program.Pre; pre != datalog.NoRelation {
		for _, f := range run.At(s.checker.program.Post, s.checker.eot) {
			if _, may := s.space.Find(pre, s.checker.eot, run.Args(f)); may && s.checker.terms().Counts(run.Fact(f)) {
				list = append(list, f)
			}
		}
		slices.SortFunc(list, func(a, b eval.FactID) int { return datalog.CompareTuples(run.Args(a), run.Args(b)) })
		return list
	}
	for _, v := range s.checker.expected {
		if f, ok := run.Find(v.Relation, v.Time, v.Args); ok {
			list = append(list, f)
		}
	}
	return list
}
