package tolerance

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/clock"
)

// Cutoffs describes the crashes and inputs that a failure model leaves out because crash-until or a may
// range ends before the run does. EOT 0 stands for runs of any length.
func Cutoffs(p *datalog.Program, spec failure.Spec) (list []string) {
	eot := cmp.Or(spec.EOT, math.MaxInt)
	if spec.Crashes > 0 && spec.CrashUntil > 0 && spec.CrashUntil < eot {
		list = append(list, fmt.Sprintf("crashes after time %d (crash-until)", spec.CrashUntil))
	}
	ending := map[int][]string{}
	ends := func(relation string, last int) {
		if last > 0 && last < eot && !slices.Contains(ending[last], relation) {
			ending[last] = append(ending[last], relation)
		}
	}
	for _, in := range p.Inputs {
		if r := p.Relations[p.Delivered(in.Relation)]; r.For == "" && !in.Open && !in.Fault.Kind.IsDeclared() {
			ends(r.Name, in.Times[len(in.Times)-1])
		}
	}
	for _, r := range p.Relations {
		for i := range p.Rules { // a range at every node is a rule that reads the clock
			if c := r.Choice; c != nil && c.Optional && !c.Fault.IsDeclared() && p.Relations[p.Rules[i].Head.Relation].Name == c.Options {
				ends(r.For, clock.LastRound(p, &p.Rules[i]))
			}
		}
	}
	for _, last := range slices.Sorted(maps.Keys(ending)) {
		list = append(list, fmt.Sprintf("later inputs of %s (may ends at time %d)", numeral.And(ending[last]), last))
	}
	return list
}
