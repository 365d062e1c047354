package wire

import "molly/dedalus"

// Lint is the result of molly lint.
type Lint struct {
	Schema      int          `json:"schema"`
	OK          bool         `json:"ok"`          // no program has errors
	Diagnostics []Diagnostic `json:"diagnostics"` // diagnostics for all programs
}

// NewLint returns the result for the diagnostics of some programs.
func NewLint(found dedalus.Diagnostics) Lint {
	return Lint{Schema, !found.HasErrors(), Diagnostics(found)}
}
