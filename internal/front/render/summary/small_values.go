package summary

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/internal/spec/counter"
	"molly/verify/prove"
)

// smallValues records the proofs of safety and of progress within limits that Molly has chosen.
func (s *Summary) smallValues(coverage decide.Coverage) {
	if small := coverage.Scope; small != nil {
		s.provedWithin(small, "safety"+anyLength(small.Proof))
	}
	small := coverage.Recovery
	if small == nil {
		return
	}
	switch r := small.Proof; {
	case len(r.Options.Caps) == 0: // progress gets no other limits, so this is a proof of the spec as written
		s.provedProgress(small)
	case r.Recovery == prove.UnknownRecovery:
		s.provedWithin(small, "eventual recovery after faults stop,")
	case r.Recovery == 0: // the caps apply to the whole run
		s.provedWithin(small, "progress"+anyLength(r))
	default:
		s.provedWithin(small, "recovery within "+numeral.Count(r.Recovery, "round")+", if faults stop")
	}
}

// anyLength continues the name of a property, unless a cap ends even the failure-free run.
func anyLength(proof *prove.Result) string {
	if proof.FailureFreeRounds > 0 {
		return ""
	}
	return " in runs of any length,"
}

// provedWithin states a proof for small values, and marks its properties. They are not proved as written.
func (s *Summary) provedWithin(small *decide.Scope, claim string) {
	limits := Override(counter.Limits(s.subject.Program), small.Constants)
	if caps := small.Proof.Options.Caps; len(caps) > 0 {
		limits = append(limits, fmt.Sprint("the cap ", caps))
	}
	larger := "larger values"
	for _, role := range small.Roles {
		limits = append(limits, fmt.Sprintf("only %s in the role %s", numeral.Count(len(role.Nodes), "node"), role.Name))
		larger = "a larger instance"
	}
	text := fmt.Sprintf("%s with %s; ", claim, strings.Join(limits, ", "))
	if small.Proof.FailureFreeRounds > 0 {
		text += scope.EndOfCovered(small.Proof) + ", and "
	}
	text += larger + " can have a bug"
	s.AddCommand(scope.Proved, text, s.subject.Prove(small))
	for i := range s.Properties {
		switch row := &s.Properties[i]; {
		case !slices.Contains(small.Properties, row.Name), row.Label == Reached, row.Label == Proved:
		case row.kind == datalog.SometimesProperty:
			row.set(Reached, " in the proof for small values")
		case row.Label == NoViolation:
			row.Detail += "; proved for small values"
		default:
			row.set(Undecided, " as written; proved for small values")
		}
	}
}

// Override adds constants to a copy of some definitions, and drops the definitions of the same
// names. Both have the form NAME=VALUE.
func Override(definitions, constants []string) []string {
	kept := slices.DeleteFunc(slices.Clone(definitions), func(definition string) bool {
		return slices.ContainsFunc(constants, func(c string) bool { return nameOf(c) == nameOf(definition) })
	})
	return append(kept, constants...)
}

func nameOf(definition string) string {
	name, _, _ := strings.Cut(definition, "=")
	return strings.TrimSpace(name)
}
