package scope

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
	"molly/internal/tolerance"
	"molly/verify"
	"molly/verify/prove"
)

// Model returns the part of the scope that all searches under chosen bounds share. The verdict may
// be unknown.
func Model(r Pass) Scope {
	var s Scope
	asked, spec := r.Choice.Asked, r.Spec
	spec.CrashUntil = asked.Spec.CrashUntil // see OfChosenBounds
	faults := provedFaults(r.Program, prove.Options{Spec: spec}, "")
	if !asked.OpenEFF {
		faults = roles.Abbreviate(r.Program, spec).DescribeOn(r.Nodes)
	}
	s.add("nodes %s: %s", strings.Join(r.Nodes, ", "), faults)
	if r.Program.JudgesPersistence() && !r.OnlyClaims {
		s.add("%s", DefaultApplies)
	}
	s.networkAssumptions(r.Program, spec)
	for i := range s.Lines { // the hint would take another line
		s.Lines[i].Text = strings.TrimSuffix(s.Lines[i].Text, anySpeedHint)
	}
	s.NotCovered = tolerance.NotCovered(r.Program, spec, r.Nodes)
	if r.Kind != verify.Certified && asked.OpenEFF { // its bounds are arbitrary
		spec.EOT, spec.EFF = 0, 0
		s.NotCovered = tolerance.NotProved(r.Program, spec, r.Nodes)
	}
	if len(s.NotCovered) > 0 {
		s.warn(notCovered, "%s", strings.Join(s.NotCovered, ", "))
	}
	s.warn(notCovered, "%s", tolerance.OtherSizes)
	for _, cutoff := range tolerance.Cutoffs(r.Program, spec) {
		s.warn(notCovered, "%s", cutoff)
	}
	return s
}

// OfChosenBounds returns the caveats of a certified verdict that [Model] lacks.
func OfChosenBounds(r Pass) Scope {
	var s Scope
	s.vacuity(r)
	s.Lines = slices.DeleteFunc(s.Lines, func(l Line) bool { return l.Caveat == "" && l.Text != noFaults })
	if r.Choice.Settled {
		s.warn(notCovered, "crashes after time %d", r.Spec.CrashUntil)
	}
	for _, tuples := range tolerance.LateTuples(r.Program, r.Spec) {
		s.warn(notCovered, "%s", tuples)
	}
	return s
}

// SmallValues returns a phrase such as "with MaxTerm=3; larger values can have a bug".
func SmallValues(program *datalog.Program, small *decide.Scope) string {
	limits := Override(counter.Limits(program), small.Constants)
	if caps := small.Proof.Options.Caps; len(caps) > 0 {
		limits = append(limits, fmt.Sprint("the cap ", caps))
	}
	larger := "larger values"
	for _, role := range small.Roles {
		limits = append(limits, fmt.Sprintf("only %s in the role %s", numeral.Count(len(role.Nodes), "node"), role.Name))
		larger = "a larger instance"
	}
	return fmt.Sprintf("with %s; %s can have a bug", strings.Join(limits, ", "), larger)
}

// RecoveryUnderCaps returns a phrase such as "within 4 rounds if faults stop with the cap term=3; larger values
// can have a bug".
func RecoveryUnderCaps(program *datalog.Program, small *decide.Scope) string {
	if small.Proof.Recovery == prove.UnknownRecovery {
		return "eventually after all faults stop, " + SmallValues(program, small)
	}
	if small.Proof.Recovery == 0 && len(small.Proof.Options.Caps) > 0 { // they apply to the whole run
		return "at once, " + SmallValues(program, small)
	}
	within := "within " + numeral.Count(small.Proof.Recovery, "round")
	if len(small.Proof.Options.Caps) == 0 {
		return within + " after all faults stop" + WithLimits(program)
	}
	return within + " if all faults stop " + SmallValues(program, small)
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
