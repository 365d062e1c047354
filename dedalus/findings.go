package dedalus

import (
	"cmp"
	"slices"

	"molly/dedalus/internal/warn"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// Findings returns the warnings that can be found without running the program. It omits those that
// lint:ignore comments suppress, and adds a warning for each such comment that is unused.
func (p *Program) Findings() Diagnostics {
	found := p.AllFindings()
	return p.InOrder(slices.Concat(p.Unignored(found), p.UnusedIgnores(found, p.Judges)))
}

// AllFindings is like Findings, but keeps ignored warnings and does not report unused ignore
// comments.
func (p *Program) AllFindings() Diagnostics {
	c := p.checked()
	found := slices.Concat(p.warnings, p.ownHorizon(), diagnosticsOf(c.Latched()), p.trivialInvariants())
	if p.settings.EOT == nil {
		found = append(found, diagnosticsOf(c.DisjointPremises())...)
	}
	return found
}

// Judges reports whether AllFindings finds every warning with the given code. It does if the check is
// static and the program's directive has the settings that the check needs.
func (p *Program) Judges(code string) bool {
	switch kind, _ := CodeNamed(code); {
	case kind.FoundBy != ByText:
		return false
	case code == "horizon", code == report.CodeInadmissible: // a flag or an expectation can set bounds that need the comment
		return false
	case code == report.CodeNoEffect:
		return p.settings.EOT != nil
	case code == report.CodeNoMatch, code == report.CodeMisspelled:
		return p.settings.Nodes != nil
	case code == report.CodeNoSkew, code == codeIncludedFaults:
		return p.settings.Pos.IsValid()
	case code == "forgotten", code == "lost-history":
		return p.settings.Restarts != nil
	}
	return true
}

// InOrder returns diagnostics in source order, without duplicates.
func (p *Program) InOrder(list Diagnostics) Diagnostics {
	order := func(at datalog.Position) int {
		return slices.IndexFunc(p.sources, func(s Source) bool { return s.Name == at.File })
	}
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b Diagnostic) int {
		return cmp.Or(order(a.Pos)-order(b.Pos), a.Pos.Line-b.Pos.Line, a.Pos.Column-b.Pos.Column)
	})
	return slices.CompactFunc(list, func(a, b Diagnostic) bool {
		return a.Pos == b.Pos && a.Code == b.Code && a.Message == b.Message
	})
}

// trivialInvariants warns about invariants that no state can violate. Verification skips this check,
// because its verdict already reports such invariants.
func (p *Program) trivialInvariants() (list Diagnostics) {
	trivial, _ := p.program.TrivialInvariants()
	for _, q := range trivial {
		list = append(list, p.warning(q.Reason.Pos, p.program.Relations[q.Relation].Name, "vacuous", q.String(), q.Reason.Hint()))
	}
	return list
}

// checked returns the input of the checks in package warn.
func (p *Program) checked() *warn.Spec {
	s := p.settings
	c := &warn.Spec{
		Loaded: p.loaded, Program: p.program, Unselected: p.unselected, ReplacedNodes: p.replacedNodes, OffNodes: p.offNodes,
		Directive: warn.Directive{Pos: s.Pos, EFF: s.EFF, Crashes: s.Crashes, Restarts: s.Restarts, Pauses: s.Pauses, Skew: s.Skew},
		Times:     p.times, Overwrites: p.overwrites, Warnings: findingsOf(p.warnings), Line: p.Line,
		Unignored: func(list []report.Finding) []report.Finding { return findingsOf(p.Unignored(diagnosticsOf(list))) },
	}
	c.Directive.Nodes = s.Nodes
	s.Apply(&c.Directive.Spec)
	for _, k := range p.constants {
		c.Constants = append(c.Constants, k.Value)
	}
	for _, r := range p.roles {
		c.Roles = append(c.Roles, warn.Role{Name: r.Name, Nodes: r.Nodes})
	}
	return c
}

func (s Setting) checked() warn.Setting { return warn.Setting{Spec: s.Spec, Nodes: s.Nodes} }

// findingsOf keeps the fields that one check reads from the warnings of another.
func findingsOf(list Diagnostics) (found []report.Finding) {
	for _, d := range list {
		found = append(found, report.Finding{Pos: d.Pos, Code: d.Code, Message: d.Message})
	}
	return found
}
