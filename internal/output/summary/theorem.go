package summary

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/decide"
)

// partlyProved records the theorems of a result that has no proof of the whole spec.
func (s *Summary) partlyProved(theorems []*decide.Theorem) {
	for _, t := range theorems {
		switch {
		case t.Smaller:
			s.provedWithin(t, s.subject.Prove(t.Claim))
		case t.Goal == decide.Safety:
			s.safety = t.Claim
			s.provedProperties(t)
		default:
			s.provedProgress(t)
		}
	}
}

// provedProgress records a proof of only the progress properties of the spec as written.
func (s *Summary) provedProgress(t *decide.Theorem) {
	s.progress = t.Claim
	s.provedProperties(t)
	s.recovery(t)
	if command := s.subject.Prove(t.Claim); command != "" {
		s.AddCommand(DetailsRow, "To repeat the proof of progress:", command)
	}
}

// provedWithin states a proof for small values, and marks its properties. They are not proved as written.
func (s *Summary) provedWithin(small *decide.Theorem, command string) {
	s.AddCommand(ProvedRow, small.Claim.ForSmallValues(small.Goal == decide.Progress), command)
	for i := range s.Properties {
		switch row := &s.Properties[i]; {
		case !slices.Contains(small.Properties, row.Name), row.Label == Reached, row.Label == Proved:
		case row.kind == datalog.SometimesProperty:
			row.set(Reached, " in the proof for small values")
		case row.Label == NoViolation, row.isSafeAtFirst:
			row.Detail += "; proved for small values"
		default:
			row.set(Undecided, " as written; proved for small values")
		}
	}
}
