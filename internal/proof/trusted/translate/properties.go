package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// CheckProperties builds the conditions for violations, taking this round as EOT. It returns the tuples that must
// then hold.
func (s *System) CheckProperties(run, twin *eval.Round) (required []eval.Conditional) {
	c, p := s.Circuit, s.Program
	const failed = "[never held or an integer overflowed]"
	unsafe := c.Or(s.Get(failed), run.Overflow, s.Some(run.Tuples(p.Never), nil))
	s.set(failed, c.Or(unsafe, run.OverflowNext))
	s.Unsafe = c.And(unsafe, s.CanEnd)

	required, held := s.requirements(run, twin)
	if starving := p.Starving(); starving != datalog.NoRelation {
		name := s.about("[a queue was unfair after EFF]", "unfair") // "a" is not a node
		unfair := s.Ever(name, c.And(s.stopped, s.Some(run.Tuples(starving), nil)))
		for i := range required {
			required[i].Lit = c.And(required[i].Lit, unfair.Not())
		}
	}
	var missing []circuit.Lit
	s.Late = map[string]circuit.Lit{}
	for _, f := range required {
		lacks := c.And(f.Lit, f.In(held).Not())
		missing = append(missing, lacks)
		if t := p.TransientOf(datalog.Fact{Relation: f.Relation, Args: f.Args}); t != nil && t.Bounded {
			s.Unsafe = c.Or(s.Unsafe, c.And(lacks, s.CanEnd))
		} else if t != nil {
			s.Late[p.Relations[t.Relation].Name] = c.And(lacks, s.CanEnd)
		}
	}
	s.Violation = c.And(c.Or(missing...), s.CanEnd, s.reached(s.EarliestEnd))
	return required
}

// requirements returns the tuples that must hold at EOT, and the sorted tuples that do.
func (s *System) requirements(run, twin *eval.Round) (required, held []eval.Conditional) {
	p := s.Program
	if p.JudgesPersistence() {
		for _, r := range slices.Sorted(slices.Values(p.Persistent)) {
			required, held = append(required, twin.Tuples(r)...), append(held, run.Tuples(r)...)
		}
		return required, held
	}
	expected := twin.Tuples(p.Post)
	for _, f := range run.Tuples(p.Pre) {
		f.Relation = p.Post
		if s.NeedsTwin() {
			f.Lit = s.Circuit.And(f.Lit, f.In(expected))
		}
		required = append(required, f)
	}
	return required, run.Tuples(p.Post)
}

// Some returns the condition that one of the tuples holds. A nil filter accepts all.
func (s *System) Some(tuples []eval.Conditional, filter func([]datalog.Value) bool) circuit.Lit {
	var lits []circuit.Lit
	for _, f := range tuples {
		if filter == nil || filter(f.Args) {
			lits = append(lits, f.Lit)
		}
	}
	return s.Circuit.Or(lits...)
}

// calmInput returns the tuple that tells the rules for transient relations that EFF has come.
func (s *System) calmInput() (list []eval.Conditional) {
	if s.calmTuple.Relation == datalog.NoRelation {
		return nil
	}
	return []eval.Conditional{{Relation: s.calmTuple.Relation, Args: s.calmTuple.Args, Lit: s.Calm[0]}}
}
