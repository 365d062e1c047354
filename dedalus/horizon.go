package dedalus

import (
	"fmt"
	"slices"

	"molly/failure"
)

// Horizon warns about absolute times after eot, and about relations that expire before such a run
// needs them.
func (p *Program) Horizon(eot int) Diagnostics { return p.Unignored(p.horizon(eot)) }

func (p *Program) horizon(eot int) Diagnostics {
	var list Diagnostics
	for _, t := range p.times {
		if t.time <= eot {
			continue
		}
		list = append(list, Diagnostic{
			Severity: Warning, Pos: t.pos, Code: "horizon", Line: t.line, Width: t.width,
			Message: fmt.Sprintf("the run ends at time %d, before %d, so %s", eot, t.time, t.consequence),
		})
	}
	for _, o := range p.overwrites {
		if o.until >= eot {
			list = append(list, o.Diagnostic)
		}
	}
	return append(list, p.dropped(eot)...)
}

// OwnHorizon runs the checks [Program.Horizon], [Program.Forgotten], [Program.Misplaced] and
// [Program.Inadmissible] with the settings of the program's directive, if it has those they need.
func (p *Program) OwnHorizon() Diagnostics { return p.Unignored(p.ownHorizon()) }

func (p *Program) ownHorizon() Diagnostics {
	var list Diagnostics
	var own failure.Spec
	p.settings.Apply(&own)
	setting := Setting{Spec: own, Nodes: p.settings.Nodes}
	if p.settings.EFF != nil && setting.Nodes != nil && own.Validate(len(setting.Nodes)) == nil {
		var err error
		if own.Pauses > 0 || own.Skew > 0 {
			setting, err = p.Setting(Settings{}) // these faults are instances of generated rules
		}
		if err == nil {
			list = p.inadmissible(setting)
		}
	}
	if p.settings.EOT != nil {
		list = append(list, p.horizon(*p.settings.EOT)...)
		if own.Delay > 0 || own.Twice {
			// With delay or duplication, a tuple that normally holds once may hold again.
			list = slices.DeleteFunc(list, func(d Diagnostic) bool { return d.Code == "dropped" })
		}
	}
	return slices.Concat(list, p.forgotten(setting), p.misplaced(setting.Nodes))
}
