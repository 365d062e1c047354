package provenance

import (
	"slices"

	"molly/datalog"
)

// Keyed relations, choose rules and other syntactic sugar compile to helper relations. A causal
// slice passes through the helpers but names only the relations of the source program.

// purpose returns the role of a helper relation, or "" for a source relation.
func (s *slicer) purpose(r datalog.RelID) datalog.Purpose {
	if r == datalog.NoRelation {
		return ""
	}
	return s.program.Relations[r].Purpose
}

// inSource maps a tuple of a compiler-generated relation to the source program's relation that it
// stands for. Source tuples are unchanged. It reports false if there is no equivalent.
func (s *slicer) inSource(f datalog.Fact) (datalog.Fact, bool) {
	switch s.purpose(f.Relation) {
	case "":
		return f, true
	case datalog.UpdateHelper:
		f.Time++
	case datalog.WriteHelper, datalog.StoredHelper, datalog.InboxHelper, datalog.OfferedHelper, datalog.TimedHelper,
		datalog.WaitingHelper, datalog.ArrivedHelper, datalog.BacklogHelper:
	default:
		return f, false
	}
	f.Args = s.program.Payload(f.Relation, f.Args)
	f.Relation, _ = s.program.Lookup(s.program.Relations[f.Relation].For)
	return f, true
}

// offered maps an input tuple of a compiler-generated relation to the source program's relation, by
// dropping the extra leading columns.
func (s *slicer) offered(input datalog.Fact) datalog.Fact {
	if served, ok := s.program.Lookup(s.program.Relations[input.Relation].For); ok {
		input.Args = s.program.Payload(input.Relation, input.Args)
		if extra := len(input.Args) - s.program.Relations[served].Arity(); extra >= 0 && s.purpose(input.Relation).HasTuples() {
			input.Relation, input.Args = served, input.Args[extra:]
		}
	}
	return input
}

// carries reports whether a rule copies a tuple to the next round, possibly through a
// compiler-generated relation.
func (s *slicer) carries(r *datalog.Rule) bool {
	renamed := *r
	head, _ := s.inSource(datalog.Fact{Relation: r.Head.Relation})
	renamed.Head.Relation = head.Relation
	return persists(r) || persists(&renamed)
}

// generated reports whether the compiler added a premise.
func (s *slicer) generated(l datalog.Literal) bool {
	return l.Kind != datalog.Comparison && s.purpose(l.Atom.Relation) != ""
}

// comparesCount reports whether a comparison tests the value of a count<…> expression.
func (s *slicer) comparesCount(rule *datalog.Rule, comparison datalog.Literal) bool {
	return slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
		return s.generated(l) && s.purpose(l.Atom.Relation) == datalog.CountHelper &&
			l.Atom.Args[len(l.Atom.Args)-1].Format(rule.Vars) == comparison.Left.Format(rule.Vars)
	})
}

// helperText describes what a generated premise requires.
func (s *slicer) helperText(l datalog.Literal) string {
	switch s.purpose(l.Atom.Relation) {
	case datalog.RejectedHelper:
		return "no other option to be chosen"
	case datalog.DeferredHelper:
		return "its turn in the queue"
	case datalog.WaitingHelper, datalog.ArrivedHelper, datalog.BacklogHelper:
		return "the message"
	case datalog.LeadingHelper:
		return "no better tuple"
	case datalog.OrderedHelper:
		return "its tuple comparison"
	case datalog.DeleteHelper:
		return "not to be deleted"
	case datalog.LostHelper:
		return "to survive the outage"
	}
	return "to be the current value"
}
