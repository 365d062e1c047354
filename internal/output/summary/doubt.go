package summary

import (
	"fmt"

	"molly/verify"
)

// stateDoubts tells the user how to resolve the doubt that keeps a result from being a pass.
func (s *Summary) stateDoubts(g verify.Grounds) {
	if mistake := g.Doubts.Mistake(); mistake != nil {
		s.withholdProofs()
		s.weakHeadline(mistake.Reason())
		s.AddCommand(NextRow, fmt.Sprintf("resolve the warning, or if it is intended, add this comment to %s:", mistake.Place()), mistake.Comment)
	} else if vacuous := g.Doubt(); vacuous != nil {
		s.AddCommand(NextRow, fmt.Sprintf("if the invariant is meant to be vacuous, add this comment to %s:", vacuous.Place()), vacuous.Comment)
	}
}

// withholdProofs removes the statements that someone could cite, and the advice on further searches. They are about a spec
// that may not be the intended one.
func (s *Summary) withholdProofs() {
	s.Remove(ProvedRow, CertifiedRow, RecoveryRow, NextRow)
	for i := range s.Properties {
		if s.Properties[i].Label == Proved {
			s.Properties[i].set(NoViolation, " in the spec as written")
		}
	}
}
