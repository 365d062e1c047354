package tolerance

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// LateTuples is [LateTuplesOf] for all transient relations. Those with the same last time share a phrase.
func LateTuples(p *datalog.Program, spec failure.Spec) (list []string) {
	relations := map[int][]string{}
	for _, t := range p.Transients {
		if last, cuts := lastChecked(t, spec); cuts {
			relations[last] = append(relations[last], p.Relations[t.Relation].Name)
		}
	}
	for _, last := range slices.Sorted(maps.Keys(relations)) {
		list = append(list, fmt.Sprintf(lateTuples, numeral.And(relations[last]), last))
	}
	return list
}

// LateTuplesOf describes the tuples that appear too late to violate a transient relation within the
// bounds. It returns "" if no tuple is too late, or if all are, which makes the property vacuous.
func LateTuplesOf(p *datalog.Program, t datalog.Transient, spec failure.Spec) string {
	last, cuts := lastChecked(t, spec)
	if !cuts {
		return ""
	}
	return fmt.Sprintf(lateTuples, p.Relations[t.Relation].Name, last)
}

const lateTuples = "tuples of %s that appear after time %d"

// lastChecked returns the last time at which a new tuple can become a violation, and whether that is within the run.
func lastChecked(t datalog.Transient, spec failure.Spec) (last int, cuts bool) {
	eff := max(spec.EFF, 1)
	last = eff
	if t.Bounded {
		last = spec.EOT - t.Within
	}
	return last, eff <= last && last < spec.EOT
}
