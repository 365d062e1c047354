package provenance

import (
	"slices"

	"molly/datalog"
)

// Keyed relations, choose rules and tuple comparisons compile to helper relations. A summary
// walks through the helpers but speaks only of the source program.

// purpose returns the role of a helper relation, or "" for a source relation.
func (s *summarizer) purpose(r datalog.RelID) datalog.Purpose {
	if r == datalog.NoRelation {
		return ""
	}
	return s.program.Relations[r].Purpose
}

// source returns the relation that a helper serves, or the relation itself.
func (s *summarizer) source(r datalog.RelID) datalog.RelID {
	if s.purpose(r) != "" {
		r, _ = s.program.Lookup(s.program.Relations[r].For)
	}
	return r
}

// relays reports whether a rule only moves a keyed tuple into or out of its storage.
func (s *summarizer) relays(r *datalog.Rule) bool {
	if len(r.Body) == 0 || r.Body[0].Kind != datalog.Positive {
		return false
	}
	renamed := *r
	renamed.Head.Relation, renamed.Body = s.source(r.Head.Relation), r.Body[:1]
	return s.purpose(r.Body[0].Atom.Relation) == datalog.StoredHelper ||
		s.purpose(r.Head.Relation) == datalog.StoredHelper && persists(&renamed)
}

// translate restates an event in source relations. It reports false if there is no equivalent.
func (s *summarizer) translate(e *event) bool {
	purpose := s.purpose(e.Tuple.Relation)
	switch {
	case e.Kind == StepBlocked && s.relays(s.program.Rule(e.Rule)):
		return false
	case purpose == "":
		return true
	case e.Kind == StepExpired, e.Kind == StepBlocked && purpose != datalog.StoredHelper:
		return false
	case purpose == datalog.UpdateHelper:
		e.Tuple.Time++
	case purpose != datalog.WriteHelper && purpose != datalog.StoredHelper:
		return false
	}
	e.Tuple.Relation, e.State = s.source(e.Tuple.Relation), true
	return true
}

// generated reports whether the compiler added a premise.
func (s *summarizer) generated(l datalog.Literal) bool {
	return l.Kind != datalog.Comparison && s.purpose(l.Atom.Relation) != ""
}

// helperText describes what a generated premise requires.
func (s *summarizer) helperText(l datalog.Literal) string {
	switch s.purpose(l.Atom.Relation) {
	case datalog.RejectedHelper:
		return "to be chosen"
	case datalog.OrderedHelper:
		return "its tuple comparison"
	}
	return "to be the current value"
}

// replacement finds the tuple of a keyed relation that has the key of an absent one.
func (s *summarizer) replacement(absent datalog.Fact) *datalog.Fact {
	key := s.program.Relations[absent.Relation].Key
	if key == nil {
		return nil
	}
	absent.Args = slices.Clone(absent.Args)
	for column := range absent.Args {
		if !slices.Contains(key, column) {
			absent.Args[column] = datalog.Value{}
		}
	}
	if found := s.find(absent); len(found) > 0 {
		return new(s.run.Fact(found[0]))
	}
	return nil
}
