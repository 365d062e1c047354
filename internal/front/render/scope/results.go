package scope

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Results states what is known of each invariant of an answer, which may be nil, in one sentence
// each. It returns nil if the verdict already implies that.
func Results(program *datalog.Program, a *decide.Answer) (list []string) {
	adds := func(r decide.Result) bool {
		if a.Verdict.Kind != verify.Certified {
			return r.Strength == decide.Proved || r.Bounds.EOT > 0
		}
		stated := decide.Largest(a).Spec
		sameBounds := r.Bounds.EOT == stated.EOT && r.Bounds.EFF == stated.EFF
		return r.Strength == decide.Proved || r.Strength == decide.Sampled || !sameBounds
	}
	coverage := decide.CoverageOf(a)
	if coverage.Scope == nil && coverage.Recovery == nil && !slices.ContainsFunc(coverage.Results, adds) {
		return nil
	}
	for _, r := range coverage.Results {
		text := fmt.Sprintf("Invariant %q: %s%s.", r.Name, r.Strength, evidence(program, r))
		switch small := coverage.ScopeOf(r.Name); small {
		case nil:
		case coverage.Recovery:
			text += fmt.Sprintf(" It is proved to hold %s.", RecoveryUnderCaps(program, small))
		default:
			text += fmt.Sprintf(" It is proved for runs of any length %s.", SmallValues(program, small))
		}
		list = append(list, text)
	}
	return list
}

// evidence describes the scope of a result, as the end of its sentence.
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
