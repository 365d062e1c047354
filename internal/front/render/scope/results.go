package scope

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Result is a row of the list of invariants.
type Result struct {
	Strength decide.Strength
	Text     string // the name of the invariant, and the scope of its result
}

// Results states what is known of each invariant of an answer, which may be nil. It returns nil if the
// verdict already implies that.
func Results(program *datalog.Program, a *decide.Answer) (list []Result) {
	adds := func(r decide.Result) bool {
		if a.Verdict.Kind != verify.Certified {
			return r.Strength == decide.Proved || r.Bounds.EOT > 0
		}
		stated := decide.Largest(a).Spec
		sameBounds := r.Bounds.EOT == stated.EOT && r.Bounds.EFF == stated.EFF
		return r.Strength == decide.Proved || r.Strength == decide.Sampled || !sameBounds
	}
	results := decide.WorthOf(a).Results
	if !slices.ContainsFunc(results, adds) {
		return nil
	}
	for _, r := range results {
		list = append(list, Result{r.Strength, r.Name + evidence(program, r)})
	}
	return list
}

// evidence describes the scope of a result, as the end of its row.
func evidence(program *datalog.Program, r decide.Result) string {
	bounds := roles.Abbreviate(program, r.Bounds)
	vacuous := r.Exact != nil && r.Exact.Status == verify.StatusVacuous
	switch {
	case r.Strength == decide.Proved:
		return ", for all bounds" + WithLimits(program)
	case r.Strength == decide.Certified && r.Exact.Note != "":
		return fmt.Sprintf(", under %v (%s)", bounds, r.Exact.Note)
	case r.Strength == decide.Certified:
		return fmt.Sprintf(", under %v", bounds)
	case vacuous && r.Strength == decide.Sampled:
		return fmt.Sprintf("; vacuous in the exact search: %s (%s)", r.Exact.Reason, r.Exact.ReasonPos.Short())
	case vacuous:
		return fmt.Sprintf(": %s (%s)", r.Exact.Reason, r.Exact.ReasonPos.Short())
	case bounds.EOT > 0:
		return fmt.Sprintf("; it holds under %v, but may be vacuous there", bounds)
	case r.Strength == decide.Sampled:
		return ": only random runs have checked it"
	case r.Strength == decide.Unexercised:
		return ": no run is known to exercise it"
	}
	return ""
}
