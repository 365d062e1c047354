package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// Background returns the state that the actions of a moment read, unless its steps imply it.
func (s *Story) Background(m *Moment) []Claim {
	actions := slices.DeleteFunc(slices.Clone(m.Steps), m.IsTrigger)
	var present, absent facts.Set
	for _, step := range m.Steps {
		step.addImplied(&present, &absent)
	}
	reads := slices.DeleteFunc(s.Reads(m, actions), func(read Claim) bool {
		if read.Holds {
			return present.Matches(read.Fact)
		}
		return absent.Matches(read.Fact)
	})
	return s.builder.mergeAbsences(reads)
}

// mergeAbsences replaces several absent tuples of a relation by the whole relation, if their node has never had
// any tuple of it. The claims must be sorted, and of one node and time.
func (x *Index) mergeAbsences(claims []Claim) (list []Claim) {
	for i, c := range claims {
		if i > 0 && claims[i-1].Relation == c.Relation {
			whole := c.Fact
			whole.Args = make([]datalog.Value, len(c.Args))
			whole.Args[0] = c.Args[0]
			if _, held := x.LastHeld(facts.At(whole, c.Time+1)); !held {
				list[len(list)-1].Fact = whole
				continue
			}
		}
		list = append(list, c)
	}
	return list
}

// IsTrigger reports whether a step happens to its node, and is not the node's reaction.
func (m *Moment) IsTrigger(s *Step) bool {
	switch s.Kind {
	case Fault, Input, Timeout, Handle:
		return true
	default:
		return s.ErasedBy() != nil || (s.Change().Defaulted && m.Restarts)
	}
}

// addImplied adds the tuples that the description of a step shows its node to have, or to lack, before it.
func (s *Step) addImplied(present, absent *facts.Set) {
	keeps := s.Kind == Refusal && s.Refusal().Lasting && s.Guard.Keeps
	if s.IsChange() || s.Kind == Still || keeps {
		present.Add(s.Tuple)
	}
	if s.Change().Old != nil {
		present.Add(*s.Change().Old)
	} else if s.Kind == Gain {
		absent.Add(s.Tuple)
	}
	for _, c := range s.Claims() {
		if c.Holds {
			present.Add(c.Fact)
		} else if c.Time == s.Time {
			absent.Add(c.Fact)
		}
	}
}

// Reads returns the stored tuples that the rules of some steps of a moment read, present or absent.
// Views and aggregates are looked through. Configuration counts only if a guard compares it, or
// if it keeps a tuple.
func (s *Story) Reads(m *Moment, steps []*Step) (list []Claim) {
	b := s.builder
	var noted facts.Set
	note := func(f datalog.Fact, holds bool) {
		f, r := facts.At(f, m.Time), f.Relation
		state := b.IsSource(r) && (b.Stored[r] || b.Constant[r]) &&
			!b.Program.BuiltIn(r) && !b.Program.Relations[r].Ghost
		if state && b.NodeOf(f) == m.Node && b.Has(f) == holds && !noted.Covers(f) {
			noted.Add(f)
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
		noteAll(b.guardReads(g))
		for _, f := range g.Operands {
			note(b.Run.Fact(f), true)
		}
	}
	for _, step := range steps {
		noteAll(b.readsOf(step))
		for _, g := range slices.Concat(step.guards(), b.Tests(step)) {
			noteGuard(g)
		}
		if step.Refusal().Lasting { // no other step of this moment shows how far the node has come
			for _, f := range b.Outstanding(step.Guard) {
				note(f, false)
			}
			for _, f := range step.Guard.Attempt.Premises {
				if b.Stored[b.Run.Relation(f)] && !b.Constant[b.Run.Relation(f)] {
					note(b.Run.Fact(f), true)
				}
			}
		}
		for _, f := range b.readsOf(step).firings.List() {
			for _, premise := range f.bindings[0].Premises {
				if step.Kind == Still {
					note(b.Run.Fact(premise), true)
				}
			}
			for _, pattern := range f.bindings[0].Negated() {
				if pattern.Time != m.Time || !b.IsSource(pattern.Relation) || b.Constant[pattern.Relation] {
					continue
				}
				if g := b.WhyNot(pattern); g != nil {
					noteGuard(g)
					pattern = g.Tuple
					if g.Kind != datalog.Positive || b.Constant[pattern.Relation] {
						continue
					}
				}
				note(pattern, false)
			}
		}
	}
	slices.SortFunc(list, func(p, q Claim) int { return p.Fact.Compare(q.Fact) })
	return list
}
