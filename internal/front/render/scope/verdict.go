package scope

import (
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/spec/roles"
	"molly/internal/tolerance"
	"molly/verify"
	"molly/verify/prove"
)

// DefaultApplies describes the invariant of a program that states none.
const DefaultApplies = "No invariant is stated, so the default applies: " +
	"persistent tuples of the failure-free run must hold."

// everyTimeHint follows the notes about transient violations that a check at EOT misses.
const everyTimeHint = "To check a property at every time, write a never rule (see molly help language)."

const noFaults = "No fault is admissible: only the failure-free run was checked."

// Pass is a certified verdict with its context.
type Pass struct {
	*verify.Verdict
	Program  *datalog.Program
	Choice   *decide.Answer // nil unless Molly chose the bounds
	Outcomes verify.Outcomes
	Doubt    string // a warning that may hide a violation, or ""
	// Replay, if not nil, returns the command that runs a scenario under the verdict's bounds.
	Replay func(failure.Scenario) string
}

// Of returns the scope of a pass: that of its proof if it has one, or else that of its bounds.
func Of(r Pass) Scope {
	var s Scope
	if proof := decide.ProofOf(r.Choice); proof != nil {
		s.unbounded(r, proof)
	} else {
		s.bounded(r)
	}
	return s
}

// Limits returns only the assumptions and exclusions of a pass under given bounds.
func Limits(program *datalog.Program, spec failure.Spec, nodes []string) Scope {
	var s Scope
	s.boundedLimits(program, spec, nodes, false)
	return s
}

func (s *Scope) unbounded(r Pass, proof *prove.Result) {
	faults := proof.Options
	faults.Settle = false // it has a line of its own
	s.add("runs of any length on nodes %s: %s",
		strings.Join(r.Nodes, ", "), provedFaults(r.Program, faults, "faults stop"))
	if r.Program.JudgesPersistence() && !r.OnlyClaims {
		s.add("%s", DefaultApplies)
	}
	if !r.Unseen.Nothing() && proof.Recovery > 0 {
		s.warn(note, "pre and post can be violated until recovery. %s", everyTimeHint)
	}
	s.proofLimits(r.Program, proof)
}

func (s *Scope) bounded(r Pass) {
	s.add("%s", r.DescribeSize())
	s.add("nodes %s: %s", strings.Join(r.Nodes, ", "), roles.Abbreviate(r.Program, r.Spec).DescribeOn(r.Nodes))
	if r.Unseen.Nothing() && !r.OnlyClaims { // otherwise a note or the headline has this
		s.add("%s", verify.DescribeJudged(r.Program, r.Spec.EOT))
	}
	s.vacuity(r)
	s.boundedLimits(r.Program, r.Spec, r.Nodes, r.Choice != nil && r.Choice.Settled)
}

// boundedLimits adds the assumptions and exclusions of a bounded pass. settled means that Molly, not
// the user, has set the last time of a crash.
func (s *Scope) boundedLimits(program *datalog.Program, spec failure.Spec, nodes []string, settled bool) {
	for _, tuples := range tolerance.LateTuples(program, spec) {
		s.warn(notCovered, "%s; see molly prove", tuples)
	}
	s.networkAssumptions(program, spec)
	given := spec
	if settled {
		s.assume("", "no crash after time %d, so the protocol has time to react.", spec.CrashUntil)
		given.CrashUntil = 0
	}
	s.exclude(program, given, tolerance.NotCovered(program, spec, nodes))
	s.Cutoffs = tolerance.Cutoffs(program, spec) // JSON lists the last crash time whoever has set it
}

// vacuity states whether the invariant is vacuous under faults, and the transient violations that
// the check may miss.
func (s *Scope) vacuity(r Pass) {
	with := "with faults"
	if r.Spec.Inputs.HasOptional() {
		with = "with faults or inputs"
	}
	switch {
	case !r.Spec.AllowsFaults(len(r.Nodes)) && !r.Spec.Inputs.HasOptional():
		s.add(noFaults)
	case r.Unchecked != "", r.Doubt != "", len(r.PropertiesWith(verify.StatusVacuous)) > 0, r.Vacuous:
	case len(r.Program.Claims()) > 0: // their witnesses are stronger evidence
	case r.Owed.Separately:
		s.add("Non-vacuous: each premise of a never rule holds in some execution, but no execution has them all.")
	case r.Owed.OnlyUnderFaults():
		s.add("%s", r.Outcomes.DescribeOnlyUnderFaults(r.Program, r.Owed))
		if r.Replay != nil {
			s.add("Example: %s", r.Replay(r.Owed.First))
		}
	case r.Owed.UnderFaults && r.Program.Transients != nil:
		s.add("Non-vacuous: a progress property is exercised in at least one execution %s.", with)
	case r.Program.Transients != nil:
		s.warn(note, "no progress property is exercised in an execution %s.", with)
	case r.Owed.UnderFaults && r.Program.HasInvariant():
		s.add("Non-vacuous: pre holds in at least one execution %s.", with)
	case r.Owed.UnderFaults && !r.Program.JudgesPersistence():
		s.add("Non-vacuous: a never rule is exercised in at least one execution %s.", with)
	case r.Owed.UnderFaults:
		s.add("Non-vacuous: the persistent relations have tuples that must survive faults.")
	case !r.Vacuous && !r.Program.HasInvariant() && !r.Program.JudgesPersistence():
		s.warn(note, "every execution %s is vacuous: no never rule is exercised.", with)
	case !r.Vacuous:
		s.warn(note, "every execution %s is vacuous: pre is empty.", with)
	}
	if r.Vacuous || r.Unseen.Nothing() {
		return
	}
	for _, sentence := range r.Unseen.Describe(r.Program, r.Spec.EOT) {
		s.warn(note, "%s", sentence)
	}
	s.add("%s", everyTimeHint)
}
