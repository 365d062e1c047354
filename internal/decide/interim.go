package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/within"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// An Observer receives each new state of a search, on the goroutine of that search. A front end
// keeps the latest, in case it cannot wait for the answer.
type Observer func(*Interim)

// Interim is what a search knows at some moment. The search does not change it afterwards.
type Interim struct {
	// Reported is the number of counterexamples that the problem's Progress has received.
	Reported int
	// Refutation is the result of [Refutation] for the counterexample so far, or "".
	Refutation string

	known    Answer     // its verdict is a counterexample of an exact search, or the strongest without a violation
	run      *violation // a violation that lacks a verdict, or nil
	strength runStatus  // of run
}

// runStatus is how much a violation without a verdict shows.
type runStatus int

const (
	predicted runStatus = iota // by the solver, but no concrete run has confirmed it
	mayClear                   // in a longer run
	lasting
)

// Refutes reports whether the search has a counterexample.
func (i *Interim) Refutes() bool {
	return len(i.known.Verdict.Findings) > 0 || (i.run != nil && i.strength == lasting)
}

// Open reports whether the search chooses a bound.
func (i *Interim) Open() bool { return i.known.Asked.IsOpen() }

// Answer returns the answer of a search that a limit has ended in this state. It is never a pass.
//
// The answer may need one concrete run, for which the context is the limit. A counterexample stands
// without that run, but then lacks its violated tuples.
func (i *Interim) Answer(ctx context.Context, limit error) *Answer {
	a := i.known
	a.Verdict, a.Limit = new(*a.Verdict), limit
	a.graded.interrupted = limit
	a.obstacles.Proof = cmp.Or(a.obstacles.Proof, obstacle.OfLimit(limit))
	a.NoProof = a.obstacles.Proof.Error()
	if i.run != nil {
		i.addRun(ctx, &a)
	}
	v := a.Verdict
	if v.Kind == verify.Certified {
		v.Insufficient = "the search ended early: " + DescribeLimit(limit)
	} else {
		v.Complete, v.Reason = false, DescribeLimit(limit)+v.Reason
		a.stop = obstacle.OfLimit(limit)
	}
	if v.Kind == verify.Counterexample {
		a.NoProof, a.obstacles, a.Theorems, a.coverage = "", obstacle.Set{}, nil, Coverage{}
		v.Salvaged = i.Reported == 0
	}
	if v.Combinations == nil {
		ended, cancel := context.WithCancel(ctx)
		cancel()
		v.Combinations = v.Spec.CombinationsForVerdict(ended, len(v.Nodes))
	}
	return &a
}

// addRun replaces the verdict of an answer by that of the violation.
func (i *Interim) addRun(ctx context.Context, a *Answer) {
	asked, run := a.Asked, i.run
	found := verify.Judged{Scenario: failure.NewScenario(run.faults...)}
	replayed, _ := within.Context(ctx, func() *verify.Judged {
		judged, _ := Replay(ctx, asked.Program, asked.options(run.spec), run.faults) // nil with an error
		return judged
	})
	confirmed := replayed != nil && len(replayed.Violated) > 0
	a.Bound, a.Verdict = asked.Program, asked.emptyVerdict(run.spec)
	if confirmed {
		a.Bound = replayed.Run.Program()
		a.Verdict.Spec.Inputs = a.Bound.Choices()
		found.Scenario, found.Violated = replayed.Scenario, replayed.Violated
	}
	switch {
	case i.strength == mayClear:
		a.Unresolved = &prove.Witness{Spec: run.spec, Scenario: found.Scenario, Violated: found.Violated}
		a.Lasts = max(run.later.Lasts, run.spec.EOT)
	case i.strength == lasting, confirmed:
		a.Verdict.Kind = verify.Counterexample
		a.Verdict.Findings = []verify.Finding{{Judged: found, Alike: 1}}
	default:
		a.Verdict.Reason = " before a run had confirmed the solver's counterexample"
	}
}

// emptyVerdict returns a verdict under some bounds that claims nothing.
func (p Problem) emptyVerdict(spec failure.Spec) *verify.Verdict {
	v := &verify.Verdict{Kind: verify.Unknown, Spec: spec, Nodes: p.Nodes, OnlyClaims: p.Program.OnlyClaims()}
	if p.Strategy != verify.Auto {
		v.Strategy = p.Strategy
	}
	return v
}

// givenProgress is what the events of the exact search under given bounds have shown.
type givenProgress struct {
	partial    verify.Partial
	executions int
	predicted  *violation       // the solver's latest counterexample, or nil
	confirmed  []verify.Finding // only appended to, so an [Interim] can share it
}

// observe records an event of the exact search under given bounds.
func (s *status) observe(e verify.Event) {
	if s.observer == nil {
		return
	}
	g := &s.given
	g.executions = max(g.executions, e.Executions)
	switch {
	case e.Kind == verify.Confirmed:
		g.confirmed = append(g.confirmed, e.Finding)
	case e.Kind == verify.Suspected:
		g.predicted = &violation{spec: s.known.problem.Spec, faults: slices.Clone(e.Scenario)}
	case e.Kind == verify.Grounding, e.SafeUntil > g.partial.SafeUntil:
		g.partial.Evaluated = max(g.partial.Evaluated, e.Growth.Time)
		g.partial.SafeUntil = max(g.partial.SafeUntil, e.SafeUntil)
	default:
		return
	}
	s.report()
}

// report sends the current state to the observer, if there is one.
func (s *status) report() {
	if s.observer != nil {
		s.observer(s.interim())
	}
}

// interim copies the strongest evidence. It runs often, so it leaves all costly steps to [Interim.Answer].
func (s *status) interim() *Interim {
	known, problem := s.known, s.known.problem
	i := &Interim{Reported: len(s.given.confirmed), Refutation: s.refutation()}
	a := &i.known
	a.Asked, a.Settled = problem.asked, problem.settled
	a.Theorems, a.Simulated = known.partTheorems(), known.sampled()
	a.Lasts, a.Repeats, a.Loops = known.lasts, known.repeats, known.loops
	a.Bound, a.Verdict = problem.Program, problem.emptyVerdict(problem.first)
	use := func(v *verify.Verdict) {
		a.Bound, a.Verdict = cmp.Or(problem.bound[v], problem.Program), new(*v)
		a.Verdict.Findings = slices.Clone(v.Findings)
		a.Verdict.Properties, a.Verdict.Warnings = slices.Clone(v.Properties), slices.Clone(v.Warnings)
		a.Verdict.Reason = ""
	}
	keep := func(v *violation, strength runStatus) { i.run, i.strength = new(*v), strength }
	certain := slices.IndexFunc(known.violations, (*violation).certain)
	switch {
	case s.final != nil:
		use(s.final)
	case known.bounded != nil && known.answered:
		use(known.bounded)
	case known.found != nil && s.shortest == nil:
		use(known.found)
		withoutGuesses(a.Verdict)
	case s.given.confirmed != nil:
		a.Verdict.Kind, a.Verdict.Findings = verify.Counterexample, slices.Clip(s.given.confirmed)
		a.Verdict.Spec.Inputs, a.Verdict.Executions = problem.Program.Choices(), s.given.executions
	case s.shortest != nil:
		keep(s.shortest, lasting)
	case known.simulated != nil && known.proof == nil:
		keep(known.simulated, lasting)
	case certain >= 0:
		keep(known.violations[certain], lasting)
	case s.given.predicted != nil:
		keep(s.given.predicted, predicted)
	case known.violations != nil && known.proof == nil && problem.IsOpen():
		keep(known.violations[0], mayClear)
	case known.passes():
		use(known.largest())
	case s.given.partial.Evaluated > 0:
		a.Verdict.Partial = new(s.given.partial)
	}
	if problem.IsOpen() {
		a.coverage.Results = known.interimResults()
		a.obstacles.Proof = known.unfinishedProof()
	}
	if a.Verdict.Kind == verify.Unknown && a.Simulated.Runs > 0 {
		a.Verdict.Simulated = new(a.Simulated)
	}
	return i
}

// interimResults is [conclusion.results] without the analysis of the random runs.
func (f *findings) interimResults() (list []Result) {
	for _, q := range f.problem.Program.Invariants() {
		r := Result{Name: q.Name, Strength: Undecided}
		isNever := q.Kind == datalog.NeverProperty
		doubted := !isNever && (f.violations != nil || f.refuted)
		if f.passes() && !doubted {
			r.raise(f.largest())
		}
		if isNever {
			r.raise(f.safeVerdict)
		}
		if isNever && reachesFurther(f.safeBounds, r.Bounds) {
			r.Bounds = f.safeBounds
		}
		if r.Exact != nil {
			r.Exact = new(*r.Exact)
		}
		if f.safe.Covers(q.Name) {
			r.Strength = Proved
		} else if r.holds() {
			r.Strength = Certified
		}
		list = append(list, r)
	}
	return list
}

// unfinishedProof describes a proof that cannot be presented yet, or else why there is none.
func (f *findings) unfinishedProof() *obstacle.Obstacle {
	switch {
	case f.proof != nil || f.recovers:
		return obstacle.UncheckedProof.New()
	case f.safeSoFar && f.safe == nil:
		return obstacle.UncheckedSafety.New()
	}
	return f.noProof
}
