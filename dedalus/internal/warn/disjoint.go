package warn

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/failure"
)

// maxSteadyStateTime limits the rounds of the abstract interpretation that finds rules which never
// fire. Without a fixpoint by then, the check is skipped.
const maxSteadyStateTime = 1000

// DisjointPremises warns about rules whose premises can each hold, but never in the same round of any
// run. This check is for programs whose "// molly:" directive sets no end of time (EOT).
func (p *Spec) DisjointPremises() []report.Finding {
	spec := p.Directive.Spec
	if spec.Untimely() || spec.Pauses > 0 {
		return nil // these faults can bring the premises together
	}
	if spec.Restarts > 0 && p.Directive.EFF == nil {
		spec.EFF = maxSteadyStateTime / 2
	}
	x := p.steadyLifetimes(spec)
	if x == nil {
		return nil
	}
	var list []report.Finding
	reported := map[datalog.RelID]bool{}
	for i := range p.Loaded.Rules {
		r := &p.Loaded.Rules[i]
		if !x.Separate(r) {
			continue // Blame reads all variants of the rule, which can be thousands
		}
		at, separate := p.Loaded.Blame(r, x.Separate)
		if !separate {
			continue
		}
		if p.Loaded.Relations[r.Head.Relation].For != "" || r.Generated() {
			continue // the source rule has the same premises
		}
		found := x.neverTogether(nil, r)
		for _, l := range found {
			if !reported[l.atom.Relation] {
				reported[l.atom.Relation] = true
				list = append(list, p.droppedDiagnostic(x, l))
			}
		}
		if len(found) == 0 {
			name := p.Loaded.Relations[r.Head.Relation].Name
			d := p.warning(at, name, "unreachable",
				"this "+r.PartAt(at)+" never fires: its premises never hold at the same time",
				"`molly run` shows when each of them holds")
			if at != r.Pos {
				d.Width = 1
			}
			list = append(list, d)
		}
	}
	return list
}

// steadyLifetimes returns the lifetimes in runs of any length, or nil if the analysis reaches no fixpoint.
func (p *Spec) steadyLifetimes(spec failure.Spec) *lifetimes {
	spec.EOT = maxSteadyStateTime
	if x := lifetimesOf(p.Loaded, p.Loaded.Inputs, spec); x.Rounds() < maxSteadyStateTime {
		return x
	}
	return nil
}
