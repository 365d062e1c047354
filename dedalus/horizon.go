package dedalus

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Horizon warns about absolute times after eot, and about relations that expire before such a run
// needs them.
func (p *Program) Horizon(eot int) Diagnostics {
	return p.Unignored(p.horizon(failure.Spec{EOT: eot}))
}

func (p *Program) horizon(spec failure.Spec) Diagnostics {
	var list Diagnostics
	eot := spec.EOT
	for _, t := range p.times {
		if t.Time <= eot {
			continue
		}
		list = append(list, Diagnostic{
			Severity: Warning, Pos: t.Pos, Code: "horizon", Line: t.Line, Width: t.Width,
			Message: fmt.Sprintf("the run ends at time %d, before %d, so %s", eot, t.Time, t.Consequence),
		})
	}
	for _, o := range p.overwrites {
		if o.Until >= eot {
			list = append(list, diagnosticOf(o.Finding))
		}
	}
	return append(list, p.dropped(spec)...)
}

// WarningsUnder returns the warnings that depend on a setting and need no evaluation.
func (p *Program) WarningsUnder(s Setting) Diagnostics {
	return p.Unignored(slices.Concat(p.horizon(s.Spec), p.unbounded(s), p.inadmissible(s), p.postponed(s)))
}

// UnboundedWarnings is like [Program.WarningsUnder], without the warnings about EOT and EFF.
func (p *Program) UnboundedWarnings(s Setting) Diagnostics { return p.Unignored(p.unbounded(s)) }

func (p *Program) unbounded(s Setting) Diagnostics {
	mistakes := p.InOrder(slices.Concat(
		p.oddNodes(s), p.misplaced(s.Nodes), p.misaddressed(s.Nodes),
		p.unmatchedStrings(s.Nodes), p.unmatchedLocations(s.Nodes), p.unskewed(s.Spec), p.droppedFaults(s)))
	return append(mistakes, p.forgotten(s)...)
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
		list = append(list, p.horizon(own)...)
	}
	list = append(list, p.unbounded(setting)...)
	list = append(list, p.unknownNames(setting)...)
	if !p.settings.Pos.IsValid() { // without a directive, flags set the failure model
		list = list.filter(func(d Diagnostic) bool { return d.Code != codeNoSkew && d.Code != codeIncludedFaults })
	}
	return list
}
