package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// Set holds tuples and patterns without their times. The zero value is empty.
type Set struct {
	members  map[TupleAt]bool
	all      map[datalog.RelID][]datalog.Fact
	patterns map[datalog.RelID][]datalog.Fact // the members with a wildcard
}

// Add adds a tuple or a pattern.
func (s *Set) Add(f datalog.Fact) {
	if s.members == nil {
		s.members = map[TupleAt]bool{}
		s.all = map[datalog.RelID][]datalog.Fact{}
		s.patterns = map[datalog.RelID][]datalog.Fact{}
	}
	s.members[KeyOf(At(f, 0))] = true
	s.all[f.Relation] = append(s.all[f.Relation], f)
	if slices.ContainsFunc(f.Args, IsAny) {
		s.patterns[f.Relation] = append(s.patterns[f.Relation], f)
	}
}

// Covers reports whether a member covers a tuple.
func (s *Set) Covers(f datalog.Fact) bool {
	return s.members[KeyOf(At(f, 0))] ||
		slices.ContainsFunc(s.patterns[f.Relation], func(member datalog.Fact) bool { return Covers(member, f) })
}

// Matches reports whether a pattern covers a member.
func (s *Set) Matches(pattern datalog.Fact) bool {
	if !slices.ContainsFunc(pattern.Args, IsAny) {
		return s.members[KeyOf(At(pattern, 0))]
	}
	return slices.ContainsFunc(s.all[pattern.Relation], func(member datalog.Fact) bool {
		return Covers(pattern, member)
	})
}
