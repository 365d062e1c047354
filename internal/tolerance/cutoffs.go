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
	"molly/internal/spec/clock"
)

// Cutoffs describes the crashes and inputs that a failure model leaves out because crash-until or a may
// range ends before the run does, or because an input cannot repeat. EOT 0 stands for runs of any length.
func Cutoffs(p *datalog.Program, spec failure.Spec) []string {
	list, counts := Limits(p, spec)
	for _, limit := range counts {
		list = append(list, fmt.Sprintf("more inputs of %s (may allows each tuple %s)",
			numeral.And(limit.Relations), limit.Often()))
	}
	return list
}

// CountLimit is the number of times for which each tuple of some inputs can occur.
type CountLimit struct {
	Relations []string
	Times     int
}

// Often returns "once" or a phrase such as "2 times".
func (l CountLimit) Often() string {
	if l.Times == 1 {
		return "once"
	}
	return fmt.Sprint(l.Times, " times")
}

// Limits returns the [Cutoffs] in time, and separately those in number.
func Limits(p *datalog.Program, spec failure.Spec) (list []string, counts []CountLimit) {
	eot := cmp.Or(spec.EOT, math.MaxInt)
	if spec.Crashes > 0 && spec.CrashUntil > 0 && spec.CrashUntil < eot {
		list = append(list, fmt.Sprintf("crashes after time %d (crash-until)", spec.CrashUntil))
	}
	ending, limited := map[int][]string{}, map[int][]string{}
	note := func(relation string, last, rounds, repeats int) {
		if last > 0 && last < eot && !slices.Contains(ending[last], relation) {
			ending[last] = append(ending[last], relation)
		}
		if repeats != failure.Unlimited && repeats+1 < rounds && !slices.Contains(limited[repeats+1], relation) {
			limited[repeats+1] = append(limited[repeats+1], relation)
		}
	}
	for _, in := range p.Inputs {
		switch r := p.Relations[p.Delivered(in.Relation)]; {
		case r.For != "" || in.Fault.Kind.IsDeclared():
		case in.Open:
			note(r.Name, 0, eot-in.Times[0]+1, in.Repeats)
		default:
			note(r.Name, in.Times[len(in.Times)-1], len(in.Times), in.Repeats)
		}
	}
	for _, r := range p.Relations {
		for i := range p.Rules { // a range at every node is a rule that reads the clock
			if c := r.Choice; c != nil && c.Optional && !c.Fault.IsDeclared() && p.Relations[p.Rules[i].Head.Relation].Name == c.Options {
				last := clock.LastRound(p, &p.Rules[i])
				note(r.For, last, cmp.Or(last, eot), c.Repeats)
			}
		}
	}
	for _, last := range slices.Sorted(maps.Keys(ending)) {
		list = append(list, fmt.Sprintf("later inputs of %s (may ends at time %d)", numeral.And(ending[last]), last))
	}
	for _, limit := range slices.Sorted(maps.Keys(limited)) {
		counts = append(counts, CountLimit{limited[limit], limit})
	}
	return list, counts
}
