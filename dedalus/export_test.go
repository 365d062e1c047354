package dedalus

import "molly/failure"

// The tests check these warnings one kind at a time.

func (p *Program) Latched() Diagnostics { return p.Unignored(diagnosticsOf(p.checked().Latched())) }

func (p *Program) Misplaced(nodes []string) Diagnostics {
	return p.Unignored(diagnosticsOf(p.checked().Misplaced(nodes)))
}

func (p *Program) ForgottenUnder(s Setting) Diagnostics {
	return p.Unignored(diagnosticsOf(p.checked().Forgotten(s.checked())))
}

func (p *Program) Forgotten(restarts int) Diagnostics {
	return p.ForgottenUnder(Setting{Spec: failure.Spec{Restarts: restarts}})
}
