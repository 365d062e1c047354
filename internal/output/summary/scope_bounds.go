package summary

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/decide/tolerance"
	"molly/internal/spec/roles"
	"molly/verify"
	"molly/verify/prove"
)

// everyTimeHint follows the notes about transient violations that a check at EOT misses.
const everyTimeHint = "To check a property at every time, write a never rule (see molly help language)."

// Pass is a verdict without a counterexample, with its context.
type Pass struct {
	*verify.Verdict
	Program  *datalog.Program
	Choice   *decide.Answer // nil unless Molly chose the bounds
	Outcomes verify.Outcomes
	// Replay, if not nil, returns the command that runs a scenario under the verdict's bounds.
	Replay func(failure.Scenario) string
}

const longerRuns = "longer runs"

// ProveLongerRuns adds the theorem of a further search to the scope of a verdict under given bounds.
func (s *Scope) ProveLongerRuns(theorem string) {
	s.statements[ExcludedRow] = slices.DeleteFunc(s.statements[ExcludedRow], func(excluded phrase) bool {
		return excluded.Text == longerRuns
	})
	s.Add(ProvedRow, "%s", theorem)
}

// ScopeOf returns the scope of a verdict: that of its proof if it has one, or else that of its bounds.
func ScopeOf(r Pass) Scope {
	if whole := r.Choice.Whole(); whole != nil {
		s := ScopeOfProof(r.Program, whole)
		if !r.Unseen.Nothing() && whole.Proof.Recovery > 0 {
			s.Add(NoteRow, "pre and post can be violated until recovery. %s", everyTimeHint)
		}
		return s
	}
	if r.Choice != nil && r.Choice.Asked.OpenEFF && r.Kind != verify.Certified { // its bounds are arbitrary
		o := prove.Options{Spec: r.Choice.Asked.Spec, Nodes: r.Nodes, Outcomes: r.Outcomes, Settle: r.Choice.Settled}
		return ScopeOfProof(r.Program, decide.Conjecture(r.Program, o))
	}
	var s Scope
	spec := roles.Abbreviate(r.Program, r.Spec)
	s.model(r.Program, r.Nodes, &spec, r.Outcomes)
	s.addModel(FaultsRow, "%s", roles.RangesIn(spec.DescribeOn(r.Nodes), spec))
	if r.Choice != nil && r.Choice.Theorems != nil {
		s.Add(ExcludedRow, "longer runs, for all that is not proved")
	} else {
		s.Add(ExcludedRow, longerRuns)
	}
	s.boundedLimits(r.Program, r.Spec, r.Nodes, r.Choice != nil && r.Choice.Settled)
	if progress := r.Choice.Theorem(decide.Progress); progress == nil || progress.Smaller {
		s.lateTuples(r.Program, r.Spec) // a proof without caps covers them
	}
	s.Add(DetailsRow, "%s", r.DescribeSize())
	s.Add(DetailsRow, "%s", verify.DescribeJudged(r.Program, r.Spec.EOT))
	if r.Kind == verify.Certified {
		s.vacuity(r)
	}
	return s
}

// LimitsOf returns only the assumptions and exclusions of a pass under given bounds.
func LimitsOf(program *datalog.Program, spec failure.Spec, nodes []string) Scope {
	var s Scope
	s.boundedLimits(program, spec, nodes, false)
	s.lateTuples(program, spec)
	return s
}

// boundedLimits adds the assumptions and exclusions of a bounded pass. settled means that Molly, not
// the user, has set the last time of a crash.
func (s *Scope) boundedLimits(program *datalog.Program, spec failure.Spec, nodes []string, settled bool) {
	s.networkAssumptions(program, spec)
	given := spec
	if settled {
		s.assume("no crash after time %d, so the protocol has time to react.", spec.CrashUntil)
		given.CrashUntil = 0
	}
	s.exclude(program, given, tolerance.NotCovered(program, spec, nodes))
	s.Cutoffs = claim.Cutoffs(program, spec) // JSON lists the last crash time whoever has set it
}

func (s *Scope) lateTuples(program *datalog.Program, spec failure.Spec) {
	for _, tuples := range tolerance.LateTuples(program, spec) {
		s.Add(ExcludedRow, "%s", tuples)
	}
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
		s.Add(NoteRow, "No fault is admissible: only the failure-free run was checked.")
	case r.Doubts != nil, len(r.PropertiesWith(verify.StatusVacuous)) > 0, r.Vacuous:
	case len(r.Program.Claims()) > 0: // their witnesses are stronger evidence
	case r.Owed.Separately: // the row of the invariant has this note
	case r.Owed.OnlyUnderFaults():
		example := ""
		if r.Replay != nil {
			example = r.Replay(r.Owed.First)
		}
		s.AddCommand(DetailsRow, r.Outcomes.DescribeOnlyUnderFaults(r.Program, r.Owed), example)
	case r.Owed.UnderFaults:
		s.Add(DetailsRow, "Non-vacuous: at least one execution %s exercises an invariant.", with)
	case r.Program.Transients != nil:
		s.Add(NoteRow, "No progress property is exercised in an execution %s.", with)
	case !r.Program.HasInvariant() && !r.Program.JudgesPersistence():
		s.Add(NoteRow, "Every execution %s is vacuous: no never rule is exercised.", with)
	default:
		s.Add(NoteRow, "Every execution %s is vacuous: pre is empty.", with)
	}
	if r.Vacuous || r.Unseen.Nothing() {
		return
	}
	for _, sentence := range r.Unseen.Describe(r.Program, r.Spec.EOT) {
		s.Add(NoteRow, "%s", sentence)
	}
	s.Add(NoteRow, everyTimeHint)
}
