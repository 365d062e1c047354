package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// A value that is overwritten or erased is not in the lineage of the violation, although its
// loss is often the bug.

// correctErased corrects the state that an outage erases to what the node would have had in
// its first round down, according to the other run, which lacks the outage.
func (s *summarizer) correctErased(outage *event, other *builder) {
	var erased []datalog.Fact
	for i := range s.program.Relations {
		r := s.source(datalog.RelID(i))
		if !s.state[r] || !s.volatile(r) {
			continue
		}
		for _, id := range other.run.At(datalog.RelID(i), outage.Time) {
			f := other.run.Fact(id)
			if locationOf(f) != outage.Node || len(s.find(f)) > 0 {
				continue
			}
			if d, ok := other.derive(id); ok && d.rule.Timing == datalog.Inductive {
				f.Relation = r
				erased = append(erased, f)
				if s.involves(r) {
					outage.causes = append(outage.causes, s.erasedWrite(other.run, other.deciding(d)[0], f))
				}
			}
		}
	}
	relevance := func(f datalog.Fact) int {
		if i := slices.IndexFunc(outage.Erased, func(g datalog.Fact) bool { return covers(f, g) }); i >= 0 {
			return i
		}
		return len(outage.Erased)
	}
	slices.SortStableFunc(erased, func(f, g datalog.Fact) int {
		return cmp.Or(trueFirst(s.involves(f.Relation), s.involves(g.Relation)), relevance(f)-relevance(g))
	})
	outage.Erased = erased
}

// involves reports whether a relation has a step so far.
func (s *summarizer) involves(r datalog.RelID) bool {
	return slices.ContainsFunc(s.events, func(e *event) bool { return e.Tuple.Relation == r })
}

// erasedWrite records the write of a tuple that a firing of the source run carries into an outage.
func (s *summarizer) erasedWrite(source *eval.Run, in instantiation, tuple datalog.Fact) *event {
	if held := s.find(atTime(tuple, in.Time)); len(held) > 0 {
		return s.gained(held[0])
	}
	if len(s.obstacles(source, in, in.Time)) > 0 {
		return nil
	}
	e := s.newEvent(StepDiscarded, tuple)
	e.Time, e.Rule, e.overwritten = in.Time, in.Rule, true
	e.Premises, e.causes = s.premiseTexts(source, in), s.causesOf(source, in)
	return s.record(e)
}

// noteOverwrites records the values that the steps so far replace without reading them.
func (s *summarizer) noteOverwrites() {
	for _, e := range s.events {
		if e.Kind != StepDerived || !e.State {
			continue
		}
		old, ok := s.predecessor(e.Tuple)
		if !ok || e.follows(s.byFact[old], 3) || s.timesOf(s.run.Fact(old))[0] == 1 {
			continue
		}
		suspect := regresses(s.run.Fact(old), e.Tuple)
		if !suspect && s.byFact[old] == nil {
			continue
		}
		if write := s.gained(old); write != nil {
			e.Replaces, e.causes = new(s.run.Fact(old)), append(e.causes, write)
			write.overwritten = write.overwritten || suspect
		}
	}
}

// predecessor finds the one persisted tuple that expires as a new one with the same key appears.
// Without a declared key, the key is the location.
func (s *summarizer) predecessor(f datalog.Fact) (eval.FactID, bool) {
	key := s.program.Relations[f.Relation].Key
	if key == nil && !slices.ContainsFunc(s.rulesOf(f.Relation), persists) || len(s.find(f)) == 0 {
		return 0, false
	}
	pattern := datalog.Fact{Relation: f.Relation, Args: make([]datalog.Value, len(f.Args)), Time: f.Time - 1}
	for column, v := range f.Args {
		if column == 0 || slices.Contains(key, column) {
			pattern.Args[column] = v
		}
	}
	gone := slices.DeleteFunc(slices.Clone(s.find(pattern)), func(old eval.FactID) bool {
		return len(s.find(atTime(s.run.Fact(old), f.Time))) > 0
	})
	if len(gone) != 1 {
		return 0, false
	}
	return gone[0], true
}

// regresses reports whether a write is anything but the routine advance of a number.
func regresses(old, next datalog.Fact) bool {
	for i, v := range old.Args {
		if v != next.Args[i] {
			return v.Type() == datalog.Text || v.Compare(next.Args[i]) > 0
		}
	}
	return false
}

// follows reports whether an event has a cause within a number of levels.
func (e *event) follows(cause *event, levels int) bool {
	return levels > 0 && slices.ContainsFunc(e.causes, func(c *event) bool {
		return c != nil && (c == cause || c.follows(cause, levels-1))
	})
}
