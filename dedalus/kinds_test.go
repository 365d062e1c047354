package dedalus_test

import (
	"slices"

	"molly/dedalus"
	"molly/failure"
)

// The tests check these warnings one kind at a time.

func withCodes(list dedalus.Diagnostics, codes ...string) dedalus.Diagnostics {
	return slices.DeleteFunc(list, func(d dedalus.Diagnostic) bool { return !slices.Contains(codes, d.Code) })
}

func latched(p *dedalus.Program) dedalus.Diagnostics {
	return withCodes(p.Unignored(p.AllFindings()), "latched")
}

func misplaced(p *dedalus.Program, nodes []string) dedalus.Diagnostics {
	return withCodes(p.UnboundedWarnings(dedalus.Setting{Nodes: nodes}), "no-node")
}

func forgottenUnder(p *dedalus.Program, s dedalus.Setting) dedalus.Diagnostics {
	return withCodes(p.UnboundedWarnings(s), "forgotten", "lost-history", "hidden-wait")
}

func forgotten(p *dedalus.Program, restarts int) dedalus.Diagnostics {
	return forgottenUnder(p, dedalus.Setting{Spec: failure.Spec{Restarts: restarts}})
}
