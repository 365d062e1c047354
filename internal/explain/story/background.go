package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
)

// Background returns the state that the actions of a moment read, unless its steps imply it.
func (s *Story) Background(m *Moment) []Claim {
	actions := slices.DeleteFunc(slices.Clone(m.Steps), m.IsTrigger)
	return slices.DeleteFunc(s.Reads(m, actions), func(read Claim) bool {
		return slices.ContainsFunc(m.Steps, func(step *Step) bool { return step.implies(read) })
	})
}

// IsTrigger reports whether a step happens to its node, and is not the node's reaction.
func (m *Moment) IsTrigger(s *Step) bool {
	switch s.Kind {
	case Fault, Input, Timeout, Handle:
		return true
	default:
		return s.ErasedBy() != nil || (s.Defaulted && m.Restarts)
	}
}

// implies reports whether the description of a step tells that its node has or lacks a tuple.
func (s *Step) implies(read Claim) bool {
	if !read.Holds && s.Kind == Gain && facts.Covers(read.Fact, s.Tuple) && s.Old == nil {
		return true
	}
	if read.Holds && (s.IsChange() || s.Kind == Still) {
		return facts.Covers(read.Fact, s.Tuple) || s.Old != nil && facts.Covers(read.Fact, *s.Old)
	}
	return slices.ContainsFunc(s.Claims(), func(c Claim) bool { return c.Holds == read.Holds && c.Equal(read.Fact) })
}

// Reads returns the stored tuples that the rules of some steps of a moment read, present or absent.
// Views and aggregates are looked through. Configuration counts only if a guard compares it, or
// if it keeps a tuple.
func (s *Story) Reads(m *Moment, steps []*Step) (list []Claim) {
	t := s.teller
	note := func(f datalog.Fact, holds bool) {
		f, r := facts.At(f, m.Time), f.Relation
		state := t.IsSource(r) && (t.Stored[r] || t.Constant[r]) && !t.Program.BuiltIn(r) && !t.Program.Relations[r].Ghost
		known := slices.ContainsFunc(list, func(c Claim) bool { return c.Holds == holds && facts.Covers(c.Fact, f) })
		if state && !known && t.NodeOf(f) == m.Node && t.Has(f) == holds {
			list = append(list, Claim{Fact: f, Holds: holds})
		}
	}
	noteAll := func(r *reads) {
		for _, c := range r.causes {
			if c.Kind == Gain && !c.weak {
				note(c.Tuple, true)
			}
		}
	}
	noteGuard := func(g *facts.Guard) {
		noteAll(t.guardReads(g))
		for _, f := range g.Operands {
			note(t.Run.Fact(f), true)
		}
	}
	for _, step := range steps {
		noteAll(t.readsOf(step))
		for _, g := range slices.Concat(step.guards(), t.Tests(step)) {
			noteGuard(g)
		}
		if step.Lasting { // no other step of this moment shows how far the node has come
			for _, f := range step.Guard.Attempt.Premises {
				if t.Stored[t.Run.Relation(f)] && !t.Constant[t.Run.Relation(f)] {
					note(t.Run.Fact(f), true)
				}
			}
		}
		for _, f := range t.readsOf(step).firings {
			for _, premise := range f.bindings[0].Premises {
				if step.Kind == Still {
					note(t.Run.Fact(premise), true)
				}
			}
			for _, pattern := range f.bindings[0].Negated() {
				if pattern.Time != m.Time || !t.IsSource(pattern.Relation) || t.Constant[pattern.Relation] {
					continue
				}
				if g := t.WhyNot(pattern); g != nil {
					noteGuard(g)
					pattern = g.Tuple
					if g.Kind != datalog.Positive || t.Constant[pattern.Relation] {
						continue
					}
				}
				note(pattern, false)
			}
		}
	}
	slices.SortFunc(list, func(a, b Claim) int { return a.Fact.Compare(b.Fact) })
	return list
}
