package prove

import "molly/verify"

// Grade returns the overall meaning of the result.
func (r *Result) Grade() verify.Grade {
	switch r.Verdict {
	case Counterexample:
		return verify.GradeViolated
	case Proved:
		return r.Grounds().Grade()
	}
	return verify.GradeInconclusive
}

// Inconclusive returns why a proof does not count as a pass, or "".
func (r *Result) Inconclusive() string {
	if r.Verdict != Proved {
		return ""
	}
	return r.Grounds().Inconclusive()
}

// Grounds returns the grounds of a proof.
func (r *Result) Grounds() verify.Grounds {
	g := verify.Grounds{Doubts: r.Doubts, SampledDoubts: r.SampledDoubts, Insufficient: r.Insufficient, Vacuous: len(r.Vacuous()) > 0}
	if len(r.Unreachable()) > 0 {
		g.Unreached = "a sometimes claim is unreachable"
	}
	return g
}
