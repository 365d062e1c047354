package summary

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/verify"
)

// givenBounds records a search under the user's bounds. err is what has ended it early.
func (s *Summary) givenBounds(v *verify.Verdict, err error) {
	if v.Kind == verify.Certified {
		s.certified(v)
		s.vacuousPass(v)
		return
	}
	s.Add(ObstacleRow, "the search stopped: %s", v.Reason)
	if errors.Is(err, solver.ErrFailed) { // the size of the spec is not to blame
		s.sampled(v.Simulated, decide.Coverage{})
		s.advise("fix the command of --solver, or omit that flag to use the built-in solver", "")
		return
	}
	s.partial(v)
	s.sampled(v.Simulated, decide.Coverage{})
	s.largestRelation(err, v.Simulated)
	sampled := v.Simulated != nil && v.Simulated.Runs > 0 // Owed does not cover those runs
	if v.Executions > 0 && v.Owed.Nothing() && !sampled {
		s.Add(NoteRow, "%s had no violation, but all of these executions were vacuous",
			numeral.Count(v.Executions, "execution"))
	}
	if errors.Is(err, context.DeadlineExceeded) {
		s.advise("raise --timeout, or check shorter runs (--eot)", "")
	}
	if errors.Is(err, solver.ErrUnknown) {
		s.advise("raise the solver's own limit, or check shorter runs (--eot)", "")
	}
	s.advise("check shorter runs (--eot) or fewer nodes; see molly help troubleshooting", "")
}

// chosenBounds records the searches under bounds that Molly has chosen, and its proofs of parts.
func (s *Summary) chosenBounds(v *verify.Verdict, a *decide.Answer) {
	coverage := a.Coverage()
	if v.Kind == verify.Certified {
		s.certified(v)
	} else {
		s.Add(ObstacleRow, "the exact search has no result: %s", v.Reason)
		s.partial(v)
	}
	s.shallow(a)
	for i, q := range a.Asked.Program.Invariants()[:len(coverage.Results)] {
		s.row(q).raise(coverage.Results[i], v)
		s.noteOn(coverage.Results[i].Exact)
	}
	for _, q := range s.subject.Program.Claims() {
		if w := a.WitnessOf(q.Name); w != nil {
			s.row(q).set(Reached, " at time %d, in a random run", w.Time)
			s.reachedIn(q.Name, s.subject.Run(w.Spec, w.Scenario))
		}
	}
	s.partlyProved(a.Theorems)
	isSampled := func(q decide.Result) bool { return q.Strength == decide.Sampled }
	cited := coverage.Witnesses != nil || slices.ContainsFunc(coverage.Results, isSampled)
	if coverage.Rules > 0 || v.Simulated != nil || cited { // otherwise the runs add nothing to the exact search
		s.sampled(&a.Simulated, coverage)
	}
	if a.Beyond != nil {
		s.AddCommand(NoteRow, "the invariant is violated beyond the given bound:", s.witness(a.Beyond))
	}
	s.searchObstacle(v, a)
}

// certified records the properties of a certified verdict.
func (s *Summary) certified(v *verify.Verdict) {
	for _, q := range slices.Concat(s.unlisted(v), v.Properties) {
		row := s.row(q.Property)
		switch {
		case q.Status == verify.StatusReached:
			row.set(Reached, " at time %d", q.Time)
			s.reachedIn(q.Name, s.subject.Run(v.Spec, q.Scenario))
		case q.Status == verify.StatusUnreached:
			row.set(Unreached, " in %s", rounds(v.Spec, v))
			row.explain(q.Reason, q.ReasonPos)
		case q.Kind != datalog.SometimesProperty:
			row.raise(decide.Result{Bounds: v.Spec, Exact: &q}, v)
			s.noteOn(&q)
		}
	}
}

// unlisted returns the verdict on the only invariant, if a certified verdict does not list it.
func (s *Summary) unlisted(v *verify.Verdict) []verify.PropertyVerdict {
	isInvariant := func(q verify.PropertyVerdict) bool { return q.Kind != datalog.SometimesProperty }
	all := invariantsOf(s.subject.Program)
	if len(all) != 1 || slices.ContainsFunc(v.Properties, isInvariant) {
		return nil
	}
	q := verify.PropertyVerdict{Property: all[0], Status: verify.StatusHolds}
	if v.Vacuous {
		q.Status = verify.StatusVacuous
	} else if v.Owed.Separately {
		q.Note = verify.NeverTogether
	}
	return []verify.PropertyVerdict{q}
}

// raise records what is known of an invariant. v is the verdict whose bounds the summary states.
func (p *Property) raise(r decide.Result, v *verify.Verdict) {
	exact := r.Exact
	vacuous := exact != nil && exact.Status == verify.StatusVacuous
	switch {
	case r.Strength == decide.Proved:
		p.set(Proved, ": no violation")
	case exact != nil && exact.Status == verify.StatusHolds:
		p.set(NoViolation, " in %s", rounds(r.Bounds, v))
		if exact.Kind == datalog.PostProperty && exact.Transient == nil {
			p.set(NoViolation, " at the end of %s", rounds(r.Bounds, v))
		}
	case vacuous && r.Strength == decide.Sampled:
		p.set(Undecided, ": only random runs exercise it, and those have no violation")
	case vacuous:
		p.set(Vacuous, "")
		p.explain(exact.Reason, exact.ReasonPos)
	case r.Bounds.EOT > 0:
		p.set(Undecided, ": no violation in %s, which may be too short to exercise it", rounds(r.Bounds, v))
	case r.Strength == decide.Sampled:
		p.set(Undecided, ": no violation in random runs")
	case r.Strength == decide.Unexercised:
		p.set(Undecided, ": no random run exercises it")
	default:
		p.set(Undecided, "")
	}
}

// noteOn adds the note of an invariant that holds. q may be nil.
func (s *Summary) noteOn(q *verify.PropertyVerdict) {
	if q != nil && q.Status == verify.StatusHolds && q.Note != "" {
		s.separately(q.Name, q.Note)
	}
}

// rounds spells out some bounds. It omits the end of the faults if the summary already states that.
func rounds(spec failure.Spec, stated *verify.Verdict) string {
	throughout := spec.EFF >= spec.EOT
	sameFaults := spec.EFF == stated.Spec.EFF || (throughout && stated.Spec.EFF >= stated.Spec.EOT)
	if stated.Kind == verify.Certified && sameFaults {
		return numeral.Count(spec.EOT, "round")
	}
	return roundsAndFaults(spec)
}

// roundsAndFaults spells out the length of some runs, and the end of their faults.
func roundsAndFaults(spec failure.Spec) string {
	length := numeral.Count(spec.EOT, "round")
	switch {
	case spec.EFF >= spec.EOT:
		return length + ", with faults throughout"
	case spec.EFF <= 1:
		return length + ", without message faults"
	}
	return fmt.Sprintf("%s, if faults stop by round %d", length, spec.EFF)
}

// vacuousPass warns of a pass under given bounds that says nothing about the protocol.
func (s *Summary) vacuousPass(v *verify.Verdict) {
	if !v.Vacuous {
		return
	}
	why := s.subject.Outcomes.DescribeVacuous(s.subject.Program)
	trivial, all := s.subject.Program.TrivialInvariants()
	if !all {
		s.Add(VacuousRow, "%s, so the invariant holds trivially", why)
		s.advise("lengthen the run (--eot), allow more faults (--eff, --crashes), or inspect the run:",
			s.subject.Run(v.Spec, nil))
		return
	}
	untested := "the protocol, under any bounds"
	if slices.ContainsFunc(trivial, func(q datalog.TrivialInvariant) bool { return q.Reason.Simultaneous }) {
		untested = "values that are written in different rounds"
	}
	s.Add(VacuousRow, "%s. The result says nothing about %s.", why, untested)
	fix := "fix the rule at " + trivial[0].Reason.Pos.Short()
	if hint := trivial[0].Reason.Hint(); hint != "" {
		fix += ": " + hint
	}
	s.advise(fix, "")
}

// partial records how far an unfinished symbolic search has come.
func (s *Summary) partial(v *verify.Verdict) {
	if v.Partial == nil {
		return
	}
	so := v.Partial
	s.safeFor(so.SafeUntil)
	s.Add(DetailsRow, "Evaluated %d of %d rounds in %.1f s; the final SAT query ran for %.1f s.",
		so.Evaluated, v.Spec.EOT, so.Evaluation.Seconds(), so.Solving.Seconds())
	var growing []string
	for _, g := range so.Growing {
		growing = append(growing, fmt.Sprintf("%s %d → %d", g.Relation, g.Before, g.After))
	}
	if growing != nil {
		s.Add(ObstacleRow, "possible tuples grew from time %d to %d: %s",
			so.Evaluated/2, so.Evaluated, strings.Join(growing, ", "))
	}
}

func (s *Summary) negationIgnored() {
	s.headline(inconclusive, "negation ignored: no candidate faults from the lineage of %s violate its invariant",
		s.subject.Name)
	s.Add(ObstacleRow, "premises under notin were assumed to hold, "+
		"so faults that make a negated tuple appear may have been missed")
	s.advise("for a complete search, use --negation exact", "")
}

// sampled describes the random runs, which may be nil.
func (s *Summary) sampled(runs *verify.Simulated, coverage decide.Coverage) {
	if runs == nil || runs.Runs == 0 {
		return
	}
	text := numeral.CountBig(big.NewInt(int64(runs.Runs)), "random run")
	text += " of up to " + numeral.Count(runs.Rounds, "round")
	if coverage.Rules > 0 {
		text += fmt.Sprintf(" fired %d of %s", coverage.Fired, numeral.Count(coverage.Rules, "rule"))
	}
	s.Add(SampledRow, "%s; they can miss rare bugs", text)
	if coverage.Unguided != nil {
		s.Add(SampledRow, "guided runs, which find deeper bugs, do not apply: %v", coverage.Unguided)
	}
}
