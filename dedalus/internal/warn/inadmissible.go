package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/failure"
)

// Inadmissible warns about each kind of fault that a setting requests but its other bounds exclude.
func (p *Spec) Inadmissible(s Setting) (list []report.Finding) {
	spec := s.Spec
	warn := func(kind, reason string) {
		d := p.warning(p.Directive.Pos, "", report.CodeInadmissible, fmt.Sprintf("no %s is admissible under %v: %s", kind, spec, reason), "")
		d.Width = 1
		d.Harmless = p.switchesOff(kind, spec)
		list = append(list, d)
	}
	for _, e := range spec.Exclusions(s.Nodes) {
		warn(e.Kind, e.Reason)
	}
	if spec.Restarts == 0 && slices.ContainsFunc(p.Program.Relations, func(r datalog.Relation) bool { return r.SyncedBy != "" }) {
		warn("lost write", "only a restart loses unsynced writes; set crashes and restarts")
	}
	return list
}

// switchesOff reports whether a failure model sets the directive's bound for a kind of fault to 0. That is
// deliberate, although other settings or declarations are left without an effect.
func (p *Spec) switchesOff(kind string, spec failure.Spec) bool {
	own := p.Directive
	noCrashes := own.Crashes != nil && *own.Crashes > 0 && spec.Crashes == 0
	switch kind {
	case "crash", "restart":
		return noCrashes
	case "lost write":
		return own.Restarts != nil // it is 0 here, or a flag has made it so
	case "pause":
		return own.Pauses != nil && *own.Pauses > 0 && spec.Pauses == 0
	}
	return false
}

// Unskewed warns if the program reads localtime although all clocks are exact, unless the directive
// sets skew: a setting of 0, there or in a flag that overrides it, is deliberate.
func (p *Spec) Unskewed(spec failure.Spec) []report.Finding {
	d := p.Loaded
	if d.LocalTime == "" || spec.Skew > 0 || p.Directive.Skew != nil {
		return nil
	}
	for _, r := range d.Rules {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison && d.Relations[l.Atom.Relation].Name == d.LocalTime {
				return []report.Finding{p.warning(l.Atom.Pos, d.LocalTime, report.CodeNoSkew,
					"skew is not set, so localtime equals now at every node",
					"to let clocks differ, add `skew=1` to the directive or use verify --skew; "+
						"for exact clocks, add `skew=0` to the directive")}
			}
		}
	}
	return nil
}
