package prove

import (
	"molly/dedalus"
	"molly/verify"
)

// Inconclusive returns why a proof of p does not count as a pass, or "". strictness is nil unless
// the check is strict.
func (r *Result) Inconclusive(p *dedalus.Program, strictness *verify.Strictness) string {
	if r.Verdict != Proved {
		return ""
	}
	g := r.Grounds()
	g.Unchecked, g.Strictness = verify.Unchecked(p, r.Options.Nodes, g.Vacuous), strictness
	return g.Inconclusive()
}

// Grounds returns the findings of a proof that do not depend on the program's source.
func (r *Result) Grounds() verify.Grounds {
	g := verify.Grounds{Vacuous: len(r.Vacuous()) > 0}
	if len(r.Unreachable()) > 0 {
		g.Unreached = "a sometimes claim is unreachable"
	}
	return g
}
