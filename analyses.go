package molly

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"molly/dedalus/rewrite"
	"molly/eval"
	"molly/internal/code/dedalus"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/decide/tolerance"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/internal/explain/waits"
	"molly/internal/legacy"
	"molly/internal/output/asp"
	"molly/internal/output/souffle"
	"molly/internal/output/text"
	"molly/internal/proof/trusted/certify"
	"molly/node"
	"molly/node/trace"
	"molly/provenance"
	"molly/sweep"
	"molly/verify"
	"molly/verify/coverage"
	"molly/verify/prove"
	"molly/verify/repair"
)

// Verify searches for counterexamples. It uses the options Strategy, All, Group, Width,
// IgnoreNegation, Seed, MaxExecutions, Effort and Progress. The zero Search checks all
// executions with one SAT query. If a timeout or a size limit ends the strategy Auto, random runs may still
// find a counterexample. After [Program.Choose] has chosen the bounds, only All needs another search.
//
// A certified verdict is a pass only if its Grade says so: a doubt, or chosen bounds without a proof, make it
// inconclusive.
//
// A *verify.ProgramError or *verify.InternalError comes without a verdict. If a resource limit ends
// the search, or the error is verify.ErrNegationIgnored, the verdict is partial.
func (q *Question) Verify(ctx context.Context, o Search) (*Verdict, error) {
	v, err := q.verdict(ctx, o)
	if v == nil {
		return nil, err
	}
	if q.Choice == nil {
		q.settle(ctx, v, o)
	}
	if len(v.Findings) > 0 {
		v.Warnings = append(v.Warnings, q.ScenarioWarnings(ctx, v.Findings[0].Scenario)...)
	}
	return v, err
}

func (q *Question) verdict(ctx context.Context, o Search) (*Verdict, error) {
	if q.Choice != nil && (!o.All || q.Choice.Verdict.Kind != verify.Counterexample) {
		return q.chosenVerdict(ctx), nil
	}
	v, err := q.decide(ctx, o)
	lost := ctx.Err() != nil || decide.TooLarge(err)
	if v != nil {
		lost = v.Kind == verify.Unknown || v.Simulated != nil
	}
	if q.Choice != nil && err != nil && lost { // a limit has ended the search for all counterexamples before the first
		v = q.chosenVerdict(ctx)
		v.Complete, v.Salvaged = false, true
		v.Reason = decide.DescribeLimit(err)
	}
	return v, err
}

// decide searches under the bounds of q, and keeps the evaluation for explanations.
func (q *Question) decide(ctx context.Context, o Search) (*Verdict, error) {
	// Random runs stand in for a listing that fails, unless they have nothing to add to the Choice.
	if q.Choice != nil || !q.Datalog().Unlisted() {
		if _, err := q.searchAll(ctx); err != nil {
			return nil, err
		}
	}
	problem := q.allRuns()
	o.Spec, o.Nodes = problem.Spec, problem.Nodes
	o.Outcomes, o.Solver, o.MaxFacts = problem.Outcomes, problem.Solver, problem.MaxFacts
	o.Properties = true
	o.Prover = problem.Prover
	problem.Options, problem.Effort, problem.Observer = o, q.effort, q.observer
	return decide.Search(ctx, q.stored.Supply(problem))
}

// Run executes one scenario and checks the invariant. It fails with a *verify.ProgramError, an
// *eval.LimitError or the context's error, or if the scenario is not admissible.
func (q *Question) Run(ctx context.Context, sc Scenario) (*Execution, error) {
	return q.judge(ctx, sc, (*verify.World).Judge)
}

// RunCompact is like Run, but records no derivations, so that unchanged state costs nothing. Its
// run has tuples and messages only; see [eval.Evaluator.RunCompact].
func (q *Question) RunCompact(ctx context.Context, sc Scenario) (*Execution, error) {
	return q.judge(ctx, sc, (*verify.World).JudgeCompact)
}

func (q *Question) judge(
	ctx context.Context, sc Scenario, judge func(*verify.World, context.Context, Scenario) (*Execution, error),
) (*Execution, error) {
	q, sc, err := q.admitting(sc)
	if err != nil {
		return nil, err
	}
	w, err := q.show(ctx)
	if err != nil {
		return nil, err
	}
	return judge(w, ctx, sc)
}

// RunAtEOT is like Run, but computes the relations that only the invariant reads just at EOT. That
// is enough to explain a counterexample.
func (q *Question) RunAtEOT(ctx context.Context, sc Scenario) (*eval.Run, error) {
	q, sc, err := q.admitting(sc)
	if err != nil {
		return nil, err
	}
	w, err := q.search(ctx)
	if err != nil {
		return nil, err
	}
	return w.Run(ctx, sc)
}

// Goal parses a tuple to explain, such as log("b", _)@4. The time defaults to EOT.
func (q *Question) Goal(text string) (provenance.Goal, error) {
	return provenance.ParseGoal(q.Datalog(), q.Spec.EOT, text)
}

// Explain explains why the goals hold or do not hold in the run of a scenario. Without goals, it
// explains the run's violations. It fails like Run.
func (q *Question) Explain(ctx context.Context, sc Scenario, goals ...provenance.Goal) (*Explanation, error) {
	x, err := q.Run(ctx, sc)
	if err != nil {
		return nil, err
	}
	var space *eval.Space
	if len(goals) > 0 || len(x.Violated) > 0 {
		if space, err = q.cheapSpace(ctx); err != nil {
			return nil, err
		}
	}
	return q.explain(ctx, x, space, goals)
}

// ExplainKnown is like Explain but never starts a symbolic evaluation. If none is cached, the
// explanation uses only this run, not the tuples that other executions could derive.
func (q *Question) ExplainKnown(ctx context.Context, sc Scenario, goals ...provenance.Goal) (*Explanation, error) {
	x, err := q.Run(ctx, sc)
	if err != nil {
		return nil, err
	}
	if q.shown == nil { // another Question has run the scenario
		return q.explain(ctx, x, nil, goals)
	}
	return q.explain(ctx, x, q.shown.Known(), goals)
}

func (q *Question) explain(ctx context.Context, x *Execution, space *eval.Space, goals []provenance.Goal) (*Explanation, error) {
	if len(goals) > 0 {
		return cause.WithoutCause(provenance.Explain(ctx, x.Run, space, goals...))
	}
	graph, err := cause.Explain(ctx, x.Run, space, focus.Goals(x.Run.Program(), x.Violated), waits.DefaultWork)
	if err == nil {
		q.label(ctx, graph.Cause)
	}
	return graph, err
}

// HazardOptions configure [Question.Hazard].
type HazardOptions struct {
	Negation      provenance.Negation // how the formula treats negated premises
	Limit         int                 // maximum number of hypotheses; 0 means no limit
	MaxExecutions int                 // 0 means no limit
	Progress      func(verify.Event)
}

// Hazard derives candidate fault sets from the lineage of the failure-free run and runs them: one
// backward step of LDFI. It also reports the role of each rule and message in all admissible
// executions.
//
// It fails like Verify. If a resource limit ends the search, the report is partial.
func (q *Question) Hazard(ctx context.Context, o HazardOptions) (*verify.HazardReport, error) {
	w, err := q.searchAll(ctx)
	if err != nil {
		return nil, err
	}
	return w.Hypotheses(ctx, Search{MaxExecutions: o.MaxExecutions, Progress: o.Progress}, o.Negation, o.Limit)
}

// CountOptions configure [Question.Count].
type CountOptions struct {
	MaxNodes int // maximum BDD size; 0 means bdd.DefaultMaxNodes
	Progress func(verify.Event)
}

// Count counts the admissible scenarios that violate the invariant, by number of faults. It fails
// with a *verify.ProgramError, a *verify.InternalError, an *eval.LimitError, a *bdd.TooLargeError
// or the context's error.
func (q *Question) Count(ctx context.Context, o CountOptions) (*verify.Tally, error) {
	w, err := q.searchAll(ctx)
	if err != nil {
		return nil, err
	}
	return w.Count(ctx, Search{Progress: o.Progress}, o.MaxNodes)
}

// Sweep prepares to verify a range of failure models whose upper bound is q.Spec. It uses the
// options MinCrashes, Known and Asked. Shifts move the facts of some relations to other times.
func (q *Question) Sweep(o sweep.Options, shifts ...sweep.Shifted) (*sweep.Sweep, error) {
	p, err := sweep.Variant(shifts).Shift(q.Datalog())
	if err != nil {
		return nil, err
	}
	if o.Source, err = sweep.Variant(shifts).Shift(q.Source().Datalog()); err != nil {
		return nil, err
	}
	o.MaxEOT, o.MaxCrashes, o.Verify = q.Spec.EOT, q.Spec.Crashes, q.options()
	return sweep.New(p, o)
}

// SweepAll runs a sweep plan whose upper bound is q.Spec and reports progress to tell. Of the
// plan's options it uses MinCrashes. An exceeded resource limit is recorded in the result. It fails
// with a *verify.InternalError or a *sweep.WriteError, or if a shifted relation has no facts.
func (q *Question) SweepAll(ctx context.Context, plan sweep.Plan, tell func(sweep.Event)) (*sweep.Result, error) {
	plan.MaxEOT, plan.MaxCrashes, plan.Verify = q.Spec.EOT, q.Spec.Crashes, q.options()
	plan.Source = q.Source().Datalog()
	return sweep.Run(ctx, q.Datalog(), plan, tell)
}

// OpenJournal opens or creates the file that records a sweep of q so that it can be resumed. It fails
// with a *sweep.JournalError, a *sweep.WriteError or a file system error.
func (q *Question) OpenJournal(name string) (*sweep.Journal, error) {
	if len(q.Program.Selected()) > 0 {
		return nil, errors.New("a journal cannot record a selection of invariants")
	}
	var constants strings.Builder
	ctx, p := context.Background(), q.Program.Program
	_, overridden := certify.Constants(p) // the source digest does not cover these
	for _, k := range overridden {
		constants.WriteString(" " + k)
	}
	about := sweep.Subject{
		Program: certify.Identity(p) + constants.String(), Nodes: q.Nodes, Outcomes: q.Outcomes,
		LanguageChanged: legacy.Language1.Affects(ctx, p, q.Spec), Revision: legacy.JournalRevision(ctx, p),
		CellRevision: func(s Spec) int { return legacy.CellRevision(ctx, p, s) },
	}
	for _, digest := range legacy.Digests(p) {
		about.Aliases = append(about.Aliases, digest+constants.String())
	}
	if old := legacy.Archived(ctx, p); old != nil {
		about.Superseded = certify.Identity(old) + constants.String()
	}
	j, err := sweep.OpenJournal(name, about)
	var wrong *sweep.JournalError
	switch {
	case errors.As(err, &wrong) && wrong.Line > 0:
		err = fmt.Errorf("%s:%d: %w", text.Quote(name), wrong.Line, err)
	case errors.As(err, &wrong):
		err = fmt.Errorf("%s %w", text.Quote(name), err)
	}
	return j, err
}

// Rewritten returns the program as plain Datalog with a time column in every relation, as in §4.1
// of the LDFI paper.
func (p *Program) Rewritten() *rewrite.Program { return rewrite.New(p.Datalog()) }

// ASP returns the verification problem as an answer-set program that is satisfiable if and only if
// there is a counterexample. It fails like Verify, or with a *verify.NarrowError if an integer
// needs more than 32 bits.
func (q *Question) ASP(ctx context.Context) (string, error) {
	if err := q.Outcomes.Check(q.Datalog()); err != nil {
		return "", err
	}
	all, err := decide.Listed(ctx, q.allRuns())
	if err != nil {
		return "", err
	}
	if err := verify.Fit32(ctx, all.Program, all.Options); err != nil {
		return "", err
	}
	return asp.Question{
		Program: all.Program, Nodes: q.Nodes, Spec: all.Spec, FailureFree: q.Outcomes == verify.FailureFree,
	}.Text(), nil
}

// Answer parses clingo's output for the ASP program, as text or from --outf=2, into a scenario.
func (q *Question) Answer(output []byte) (Scenario, error) {
	sc, err := asp.ReadScenario(output)
	if err != nil {
		return nil, err
	}
	return q.Scenario(sc...)
}

// Souffle returns a Soufflé program that computes the run of one scenario. It fails like Run, or
// with a *verify.NarrowError if an integer needs more than 32 bits.
func (q *Question) Souffle(ctx context.Context, sc Scenario) (string, error) {
	q, sc, err := q.admitting(sc)
	if err != nil {
		return "", err
	}
	if err := verify.Fit32Run(ctx, q.Datalog(), q.options(), sc); err != nil {
		return "", err
	}
	return souffle.Execution{Program: q.Datalog(), Nodes: q.Nodes, Spec: q.Spec, Scenario: sc}.Text(), nil
}

// Prove decides the program's invariant for every EOT and EFF, ignoring those bounds in o. Of the
// parameter how, it uses Settle, Caps, MaxValues, SearchLonger, Progress and the bounds for a bounded
// search, which default to those of the directive. It fails like [Program.Question] and [prove.Prove].
//
// A proof is a pass only if its Grade says so. To minimize and explain a counterexample, verify a Question under the result's Witness.Spec.
func (p *Program) Prove(ctx context.Context, o Options, how prove.Options) (*prove.Result, error) {
	o.EOT, o.EFF = new(1), new(0)
	q, err := p.QuestionContext(ctx, o)
	if err != nil {
		return nil, err
	}
	how.Spec, how.Nodes, how.Outcomes, how.MaxFacts = q.Spec, q.Nodes, o.Outcomes, o.MaxFacts
	if how.SearchEOT == 0 {
		how.SearchEOT, how.SearchEFF = p.Settings().Bounds()
	}
	source := q.Source().Program
	a, err := doubt.Decide(ctx, source, decide.ProofProblem(p.Datalog(), source, how), decide.Options{Proof: &how, OnlyAsWritten: true})
	return a.Attempt, err
}

// Coverage deletes each rule, premise and declaration of the protocol in turn and verifies the
// mutants, to show that every invariant can fail. After [Program.Choose], the mutants have the same open bounds.
// The errors are those of [Question.Verify]. If a limit ends the analysis, the result is partial.
func (q *Question) Coverage(ctx context.Context, o coverage.Options) (*coverage.Result, error) {
	if v, err := q.failedSearch(ctx); v != nil {
		return &coverage.Result{Verdict: v, Complete: err == nil}, err
	}
	if q.Choice != nil {
		doubt.Settle(ctx, q.Source().Program, q.Choice)
		written := *q.Choice
		written.Asked.Source = q.Source().Program // it has the given settings, which the doubts depend on
		return coverage.AnalyzeOpen(ctx, &written, q.options(), o)
	}
	return coverage.Analyze(ctx, q.Program.Program, q.options(), o)
}

// Repair searches for small edits of the protocol after which it is certified. It changes no file.
// The errors are those of [Question.Verify]. If a limit ends the search, the result is partial.
func (q *Question) Repair(ctx context.Context, o repair.Options) (*repair.Result, error) {
	if q.Choice.IsLarge(ctx) {
		v := q.chosenVerdict(ctx)
		fails := v.Kind == verify.Counterexample
		return &repair.Result{Verdict: v, TooLarge: fails, Complete: v.Kind == verify.Certified}, nil
	}
	if q.open != nil {
		o.OpenEOT = o.OpenEOT || q.open.OpenEOT
		o.OpenEFF = o.OpenEFF || q.open.OpenEFF
	}
	o.OpenCrashUntil = o.OpenCrashUntil || (q.Choice != nil && q.Choice.Settled)
	v, err := q.failedSearch(ctx)
	if v != nil && v.Kind != verify.Counterexample {
		return &repair.Result{Verdict: v}, err
	}
	o.Counterexample = cmp.Or(o.Counterexample, v)
	r, err := repair.Search(ctx, q.Program.Program, q.options(), o)
	if r != nil {
		q.shareDoubts(ctx, r.Verdict)
		r.Verdict.Unproved = q.Choice != nil && q.Choice.Verdict.Unproved
	}
	return r, err
}

// failedSearch returns the verdict of [Program.Choose] if that is a counterexample, or if its given bounds are too
// large for an exact search. Otherwise it returns nil.
func (q *Question) failedSearch(ctx context.Context) (v *Verdict, err error) {
	switch {
	case q.Choice != nil && q.Choice.Verdict.Kind == verify.Counterexample:
		v = q.chosenVerdict(ctx)
	case decide.OnlySampled(q.allRuns()):
		v, err = decide.Verify(ctx, q.allRuns())
	}
	return v, err
}

// The options and results of [Program.Tolerance].
type (
	// ToleranceOptions has the fields RowTime, the time after which a row is undecided (by default,
	// only its work is limited); Effort, a factor for the work of each row; and Progress, a callback.
	ToleranceOptions = tolerance.Options
	// Tolerance is a table with one row per assumption. Its method Row finds a row by name.
	Tolerance = tolerance.Result
	// ToleranceRow has the Verdict for one assumption, and the outcomes for Safety and Progress.
	ToleranceRow = tolerance.Row
	// ToleranceOutcome has a Verdict with its bounds (Spec) and, for a break, its Scenario.
	ToleranceOutcome = tolerance.Outcome
	// ToleranceVerdict is the answer for one assumption.
	ToleranceVerdict = tolerance.Verdict
)

// The verdicts of a tolerance table.
const (
	ToleranceProved        = tolerance.Proved
	ToleranceCertified     = tolerance.Certified
	ToleranceBreaks        = tolerance.Breaks
	ToleranceNotApplicable = tolerance.NotApplicable
	ToleranceUndecided     = tolerance.Undecided
)

// Tolerance adds one kind of fault at a time to the failure model in o, and decides for each whether
// the program stays safe and makes progress. It uses all cores.
//
// It fails like [Program.Choose] and [Question.Verify], or if the program has no invariant or no bounds
// can be chosen. If the context ends, it returns the table so far with the context's error.
func (p *Program) Tolerance(ctx context.Context, o Options, how ToleranceOptions) (*Tolerance, error) {
	q, err := p.Choose(ctx, o, tolerance.Choosing(how))
	if err == nil && q.Choice.NoBounds() != nil && !q.Choice.SkippedDeepening() {
		err = cmp.Or(context.Cause(ctx), q.Choice.NoBounds())
	}
	if err != nil {
		return nil, err
	}
	return q.Tolerance(ctx, how)
}

// Tolerance is [Program.Tolerance] for the failure model of q.
func (q *Question) Tolerance(ctx context.Context, how ToleranceOptions) (*Tolerance, error) {
	o := q.options()
	if q.Choice != nil && q.Choice.Settled {
		o.Spec.CrashUntil = 0 // the table leaves time to react itself, and its proofs cover later crashes
	}
	if q.Choice.SkippedDeepening() || (q.Choice != nil && q.chosenVerdict(ctx).UnderItsBounds().Grade().Passes()) {
		v := q.chosenVerdict(ctx)
		pass := *q.Choice
		pass.Verdict = v
		how = tolerance.After(pass, how)
	} else if q.Choice != nil && q.Choice.Verdict.Kind == verify.Counterexample {
		how = tolerance.AfterBreak(how)
	}
	return tolerance.Analyze(ctx, q.Source().Program, o, tolerance.Asked(q.open, how))
}

// System returns the program as asynchronous nodes, each of which steps its own clock up to EOT. It
// fails with an *eval.RemoteRuleError if a rule spans several nodes.
func (q *Question) System(order node.Order) (*node.System, error) {
	return dedalus.System(strings.Join(q.Program.Files, " "), q.Datalog(), q.Nodes, dedalus.Options{
		Until: q.Spec.EOT, Order: order, MaxFacts: q.MaxFacts,
		Unchecked: doubt.OfSteps(q.Source().Program, q.Nodes, q.Spec.EOT).Describe(),
	})
}

// Trace converts the run of a scenario to a trace of node steps, which a debugger can open and
// branch from. It replays on [Question.System], and the node states are the same as in the run. The
// violations can differ, because nodes step one at a time and have no default invariant.
func (q *Question) Trace(ctx context.Context, sc Scenario) (*trace.Trace, error) {
	s, err := q.System(node.Any)
	if err != nil {
		return nil, err
	}
	w, err := node.Begin(s)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	if err := dedalus.Lockstep(w, q.Datalog(), q.Spec, sc); err != nil {
		return nil, err
	}
	return trace.Of(w, trace.Header{About: "under " + q.Spec.String() + ": " + sc.String()}), context.Cause(ctx)
}
