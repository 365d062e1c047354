package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// matchRelations returns, for each relation, the same one in another program, or NoRelation.
//
// Relations are matched by name. But some helpers are numbered, so an equal name can stand for another timer,
// count or queue. Such helpers match only if they have the same rules, and the numbered helpers that those read match too.
func (s *Schema) matchRelations(other *Schema) []datalog.RelID {
	matches := make([]datalog.RelID, len(s.Program.Relations))
	for id, r := range s.Program.Relations {
		matches[id] = datalog.RelID(id)
		if other.Program == s.Program {
			continue
		}
		same, found := other.Program.Lookup(r.Name)
		matches[id] = same
		found = found && slices.Equal(other.Program.Relations[same].Types, r.Types)
		if !found || (isNumbered(r) && !s.hasSameRules(datalog.RelID(id), other, same)) {
			matches[id] = datalog.NoRelation
		}
	}
	readsUnmatched := func(rule *datalog.Rule) bool {
		return slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && matches[l.Atom.Relation] == datalog.NoRelation
		})
	}
	for changed := true; changed; {
		changed = false
		for id, r := range s.Program.Relations {
			if isNumbered(r) && matches[id] != datalog.NoRelation && slices.ContainsFunc(s.Rules[id], readsUnmatched) {
				matches[id], changed = datalog.NoRelation, true
			}
		}
	}
	return matches
}

func isNumbered(r datalog.Relation) bool { return r.For != "" && !r.Purpose.HasTuples() }

// hasSameRules reports whether a relation of another program serves the same one, and has the same rules.
func (s *Schema) hasSameRules(own datalog.RelID, other *Schema, same datalog.RelID) bool {
	isMissing := func(rule *datalog.Rule) bool { return !other.HasRule(s.Program, rule) }
	return s.Program.Relations[own].For == other.Program.Relations[same].For &&
		len(s.Rules[own]) == len(other.Rules[same]) && !slices.ContainsFunc(s.Rules[own], isMissing)
}
