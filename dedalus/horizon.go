package dedalus

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/failure"
)

// Horizon warns about absolute times after eot, and about relations that expire before such a run
// needs them.
func (p *Program) Horizon(eot int) Diagnostics {
	return p.Unignored(diagnosticsOf(p.checked().Horizon(failure.Spec{EOT: eot})))
}

// WarningsUnder returns the warnings that depend on a setting and need no evaluation.
func (p *Program) WarningsUnder(s Setting) Diagnostics {
	c := p.checked()
	return p.Unignored(slices.Concat(
		diagnosticsOf(c.Horizon(s.Spec)), p.unbounded(s), p.inadmissible(s), diagnosticsOf(c.Postponed(s.checked()))))
}

// Inadmissible warns about each kind of fault that a setting requests but its other bounds exclude.
func (p *Program) Inadmissible(s Setting) Diagnostics { return p.Unignored(p.inadmissible(s)) }

func (p *Program) inadmissible(s Setting) Diagnostics {
	return diagnosticsOf(p.checked().Inadmissible(s.checked()))
}

// UnboundedWarnings is like [Program.WarningsUnder], without the warnings about EOT and EFF.
func (p *Program) UnboundedWarnings(s Setting) Diagnostics { return p.Unignored(p.unbounded(s)) }

func (p *Program) unbounded(s Setting) Diagnostics {
	c := p.checked()
	found := slices.Concat(
		c.Misplaced(s.Nodes), c.Misaddressed(s.Nodes), c.UnmatchedStrings(s.Nodes), c.UnmatchedLocations(s.Nodes), c.Unskewed(s.Spec))
	mistakes := p.InOrder(slices.Concat(p.oddNodes(s), diagnosticsOf(found), p.droppedFaults(s)))
	return append(mistakes, diagnosticsOf(c.Forgotten(s.checked()))...)
}

// OwnHorizon runs those checks of [Program.WarningsUnder] for which the program's directive has
// the settings.
func (p *Program) OwnHorizon() Diagnostics { return p.Unignored(p.ownHorizon()) }

// settingForRuns returns the setting of the directive, with all inputs only if they take a moment to list.
func (p *Program) settingForRuns() (Setting, error) {
	s, err := p.UnlistedSetting(Settings{})
	if err != nil {
		return s, err
	}
	_, s.Spec.Inputs, err = p.WithInputs(s, func() (*datalog.Program, error) {
		return p.program.ForRuns(context.Background(), s.Nodes, s.Spec, nil)
	})
	return s, err
}

func (p *Program) ownHorizon() Diagnostics {
	var list Diagnostics
	var own failure.Spec
	p.settings.Apply(&own)
	setting := Setting{Spec: own, Nodes: p.settings.Nodes}
	if p.settings.EFF != nil && setting.Nodes != nil && own.Validate(len(setting.Nodes)) == nil {
		var err error
		if own.Pauses > 0 || own.Skew > 0 {
			setting, err = p.settingForRuns() // these faults are instances of generated rules
		}
		if err == nil {
			list = p.inadmissible(setting)
		}
	}
	if p.settings.EOT != nil {
		list = append(list, diagnosticsOf(p.checked().Horizon(own))...)
	}
	list = append(list, p.unbounded(setting)...)
	list = append(list, p.unknownNames(setting)...)
	if !p.settings.Pos.IsValid() { // without a directive, flags set the failure model
		list = list.filter(func(d Diagnostic) bool { return d.Code != report.CodeNoSkew && d.Code != codeIncludedFaults })
	}
	return list
}
