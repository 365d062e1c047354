package tolerance

import (
	"fmt"

	"molly/datalog"
	"molly/failure"
)

// LateTuples lists the nonempty results of [LateTuplesOf] for all transient relations.
func LateTuples(p *datalog.Program, spec failure.Spec) (list []string) {
	for _, t := range p.Transients {
		if tuples := LateTuplesOf(p, t, spec); tuples != "" {
			list = append(list, tuples)
		}
	}
	return list
}

// LateTuplesOf describes the tuples that appear too late to violate a transient relation within the
// bounds. It returns "" if no tuple is too late, or if all are, which makes the property vacuous.
func LateTuplesOf(p *datalog.Program, t datalog.Transient, spec failure.Spec) string {
	eff := max(spec.EFF, 1)
	last := eff
	if t.Bounded {
		last = spec.EOT - t.Within
	}
	if last < eff || last >= spec.EOT {
		return ""
	}
	return fmt.Sprintf("tuples of %s that appear after time %d", p.Relations[t.Relation].Name, last)
}
