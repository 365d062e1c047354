package molly

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/random"
	"molly/verify"
	"molly/verify/prove"
)

// This file finds the warnings about a verdict that need searches or runs of their own.

// PassWarnings returns the warnings that [Question.Verify] adds to a certified verdict, unless
// o.DeferWarnings is set. If a limit ends the search for some of them, a warning names those.
func (q *Question) PassWarnings(ctx context.Context, v *Verdict, o Search) []verify.Warning {
	if v.Kind != verify.Certified {
		return nil
	}
	checks := &passChecks{question: q, strategy: o.Strategy, effort: o.Effort}
	if v.Strategy == verify.Classes { // the symbolic search has lost the race
		checks.strategy = v.Strategy
	}
	if q.Choice != nil {
		checks.strategy, checks.effort, checks.proof = verify.Symbolic, q.Choice.Effort, decide.ProofOf(q.Choice)
	}
	return checks.run(ctx)
}

// ProofWarnings is [Question.PassWarnings] for a proof. It searches within the bounds of the directive
// or, by default, in short runs.
func (q *Question) ProofWarnings(ctx context.Context, proof *prove.Result) []verify.Warning {
	return (&passChecks{question: q, proof: proof}).run(ctx)
}

// ScenarioWarnings returns the warnings that put a counterexample in doubt, because its run shows a
// mistake in the model. [Question.Verify] adds them for its first finding.
func (q *Question) ScenarioWarnings(ctx context.Context, sc Scenario) (list []verify.Warning) {
	// The counterexample stands without the warnings, so errors do not matter.
	if slices.ContainsFunc(q.Datalog().Relations, func(r datalog.Relation) bool { return r.Key != nil }) {
		if run, err := q.RunAtEOT(ctx, sc); err == nil {
			list = verify.KeyConflictsIn(ctx, run)
		}
	}
	if p := q.Datalog(); p.Parts != nil && p.Queues != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, verify.SharedParts(run.Run)...)
		}
	}
	if q.Spec.Pauses > 0 && q.Datalog().Linearizables != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, verify.LateCalls(run.Run)...)
		}
	}
	return list
}

// passChecks are the searches for the warnings about one pass.
type passChecks struct {
	question *Question
	strategy verify.Strategy
	effort   int
	proof    *prove.Result // nil for a bounded verdict
	// expiring has the relation Timeout of each timer that expires in a run within the bounds.
	expiring map[datalog.RelID]bool
}

// passCheck is the search for one kind of warning.
type passCheck struct {
	code string
	// suspects returns the most warnings that the search can give about a proof, or uncounted.
	suspects func() int
	search   func(context.Context, *verify.World) ([]verify.Warning, error)
}

// uncounted means that only the search itself can tell whether it has found all of its warnings.
const uncounted = -1

func (c *passChecks) run(ctx context.Context) (list []verify.Warning) {
	ctx, end := worktrace.Begin(ctx, "warnings")
	defer end()
	effort := min(cmp.Or(c.effort, decide.DefaultEffort), decide.MaxEffort)
	work := decide.WarningsWork(c.question.Choice, effort)
	checks := c.checks()
	if c.proof != nil { // a proof has no evaluation yet, which can be expensive
		c.expiring = c.expiringTimers(ctx, work/samplingPart)
		checks = slices.DeleteFunc(checks, func(k passCheck) bool {
			return slices.Contains(c.proof.ExcludedWarnings, k.code) || k.suspects() == 0
		})
	}
	if len(checks) == 0 {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	list = c.search(ctx, checks, effort)
	return c.withoutFiniteWaits(ctx, list) // last, so that it takes no work from a search
}

func (c *passChecks) search(ctx context.Context, checks []passCheck, effort int) (list []verify.Warning) {
	if c.proof != nil {
		list, checks = c.withoutFaults(ctx, checks)
	}
	if len(checks) == 0 {
		return list
	}
	w, limit := c.world(ctx)
	var unfinished []string
	for _, k := range checks {
		err := limit
		if w != nil {
			var found []verify.Warning
			found, err = k.search(ctx, w)
			list = append(list, found...)
		}
		if err != nil {
			unfinished, limit = append(unfinished, k.code), cmp.Or(limit, err)
		}
	}
	if unfinished == nil {
		return list
	}
	if errors.Is(limit, meter.ErrExhausted) {
		worktrace.Report(ctx, worktrace.Exhausted)
	}
	return append(list, verify.Warning{
		Code: "unfinished",
		Text: fmt.Sprintf("the search for %s was cut short: %s", strings.Join(unfinished, ", "), decide.DescribeLimit(limit)),
		Hint: "the verdict stands; to search longer, " + decide.Remedy(limit, effort),
	})
}

// withoutFiniteWaits applies [verify.WithoutFiniteWaits] under all faults, even if a warning needed none.
func (c *passChecks) withoutFiniteWaits(ctx context.Context, list []verify.Warning) []verify.Warning {
	if !slices.ContainsFunc(list, func(w verify.Warning) bool { return w.Code == "hidden-wait" }) {
		return list
	}
	o := c.question.options()
	o.Outcomes = verify.AllRuns // the search has its own invariant
	if c.proof != nil {
		o.Spec = c.proofBounds(ctx)
	}
	return verify.WithoutFiniteWaits(ctx, c.question.Source().Datalog(), o, list)
}

// withoutFaults tries the checks of a proof on the runs without faults, which is far cheaper. It returns the
// warnings of those that have found all they can, and the other checks.
func (c *passChecks) withoutFaults(ctx context.Context, checks []passCheck) (list []verify.Warning, rest []passCheck) {
	if !slices.ContainsFunc(checks, func(k passCheck) bool { return k.suspects() > 0 }) {
		return nil, checks
	}
	spec := c.proofBounds(ctx)
	spec.EFF, spec.CrashUntil, spec.Crashes, spec.Restarts = 1, 0, 0, 0
	calm := *c
	w, err := calm.worldUnder(ctx, spec)
	if err != nil {
		return nil, checks
	}
	calmChecks := calm.checks()
	for _, k := range checks {
		var found []verify.Warning
		if k.suspects() > 0 {
			same := slices.IndexFunc(calmChecks, func(other passCheck) bool { return other.code == k.code })
			found, _ = calmChecks[same].search(ctx, w) // the search with faults reports an error
		}
		if len(found) == k.suspects() {
			list = append(list, found...)
		} else {
			rest = append(rest, k)
		}
	}
	return list, rest
}

// world returns the evaluator for the searches. For a proof, it also gives c bounds.
func (c *passChecks) world(ctx context.Context) (*verify.World, error) {
	if c.proof != nil {
		return c.worldUnder(ctx, c.proofBounds(ctx))
	}
	return c.question.searchAll(ctx)
}

func (c *passChecks) worldUnder(ctx context.Context, spec failure.Spec) (*verify.World, error) {
	bounded, err := c.question.under(spec, allInputs(ctx))
	if err != nil {
		return nil, err
	}
	c.question = bounded
	return c.question.searchAll(ctx)
}

// proofBounds returns those of the directive, or else short runs that leave time to recover.
func (c *passChecks) proofBounds(ctx context.Context) failure.Spec {
	spec := c.question.Spec
	spec.EOT, spec.EFF = c.question.Program.Settings().Bounds()
	if spec.EOT > 0 {
		return spec
	}
	spec.EFF = decide.ShortHorizon(ctx, c.question.problem())
	spec.EOT = 2 * spec.EFF
	if c.proof.Recovery != prove.UnknownRecovery {
		spec.EOT = spec.EFF + c.proof.Recovery + 1
	}
	return spec
}

func (c *passChecks) checks() []passCheck {
	return []passCheck{
		{"crashed-state", c.crashedStates, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.CrashedState(ctx, c.strategy)
		}},
		{"racing-updates", c.races, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.RacingUpdates(ctx, c.strategy, c.proverFor())
		}},
		{"hidden-wait", c.renewedWaits, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.HiddenWaits(ctx, c.strategy)
		}},
		{"key-conflict", c.doubtfulKeys, c.keyConflicts},
		{"no-return", c.histories, c.missingReturns},
		{"history", c.histories, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.ReusedIDs(ctx, c.strategy)
		}},
		{"timer-reset", c.resetTimers, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.TimerResets(ctx, c.strategy)
		}},
	}
}

func (c *passChecks) crashedStates() int {
	if c.question.Spec.Crashes == 0 {
		return 0
	}
	probe, _ := c.question.Datalog().WithSurvivorsOnly(c.question.Nodes, c.question.Spec.Crashable.Has)
	return uncountedIf(probe != nil)
}

func (c *passChecks) histories() int { return uncountedIf(c.question.Datalog().Linearizables != nil) }

func (c *passChecks) races() (n int) {
	for id := range datalog.RelID(len(c.question.Datalog().Relations)) {
		if c.question.Datalog().WithRacingUpdates(id) != nil {
			n++
		}
	}
	return n
}

func (c *passChecks) renewedWaits() (n int) {
	for _, t := range c.question.Datalog().Transients {
		if probe, _ := c.question.Datalog().WithRenewals(t); probe != nil {
			n++
		}
	}
	return n
}

func (c *passChecks) resetTimers() int {
	p := c.question.Datalog()
	stoppable := func(t datalog.Timer) bool { return c.question.Spec.Pauses > 0 && p.OnlyInvariantsRead(t) }
	return uncountedIf(c.restartableTimers() != nil || slices.ContainsFunc(p.Timers(), stoppable))
}

// restartableTimers lists the timers that a changing variable can restart, and that are not known to expire.
func (c *passChecks) restartableTimers() (list []datalog.Timer) {
	p := c.question.Datalog()
	for _, t := range p.Timers() {
		if probe, _ := p.WithRestarts(t); probe != nil && !c.expiring[t.Timeout] {
			list = append(list, t)
		}
	}
	return list
}

// The timers of a proof get at most timerRuns random runs, and one part in samplingPart of the work
// of the searches. That work is extra, so that it cannot cost a search its warning. Both timers of
// consensus/raft expire in the first run; the limits only bound the cost of a timer that never does.
const (
	timerRuns    = 64
	samplingPart = 20
)

// expiringTimers looks for random runs in which the restartable timers expire, within the bounds for
// a proof. One such run refutes the warning that a timer never expires. The exact search must list
// the inputs of all runs first, and cannot finish on a spec of the size of consensus/raft.
func (c *passChecks) expiringTimers(ctx context.Context, work meter.Work) map[datalog.RelID]bool {
	open := c.restartableTimers()
	if open == nil || slices.Contains(c.proof.ExcludedWarnings, "timer-reset") {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	o := c.question.options()
	o.Spec = c.proofBounds(ctx)
	// An error only leaves the timers to the exact search.
	simulator, err := random.New(ctx, c.question.Source().Datalog(), o, o.Spec.EOT)
	if err != nil || ctx.Err() != nil {
		return nil
	}
	expiring := map[datalog.RelID]bool{}
	for runs := 0; runs < timerRuns && len(expiring) < len(open); runs++ {
		run, err := simulator.Next(ctx)
		if err != nil {
			break
		}
		for _, t := range open {
			for time := 1; time <= run.Last; time++ {
				if len(run.Lineage.At(t.Timeout, time)) > 0 {
					expiring[t.Timeout] = true
				}
			}
		}
	}
	return expiring
}

func (c *passChecks) doubtfulKeys() (n int) {
	for _, keyed := range c.question.Datalog().DoubtfulKeys() {
		if !slices.Contains(c.proof.UniqueKeys, keyed) {
			n++
		}
	}
	return n
}

func uncountedIf(applies bool) int {
	if applies {
		return uncounted
	}
	return 0
}

// proverFor returns nil if the searched program is rewritten for its faults, which a prover does itself.
func (c *passChecks) proverFor() func(*datalog.Program) verify.Prover {
	if c.question.Source().Datalog().FaultsMissing(c.question.Spec) {
		return nil
	}
	return func(p *datalog.Program) verify.Prover { return prove.For(p, c.question.options()) }
}

func (c *passChecks) keyConflicts(ctx context.Context, w *verify.World) (list []verify.Warning, err error) {
	var unique []datalog.RelID
	if c.proof != nil {
		unique = c.proof.UniqueKeys
	}
	conflicts, err := w.KeyConflicts(ctx, c.strategy, c.proverFor(), unique...)
	for _, conflict := range conflicts {
		list = append(list, conflict.Warning)
	}
	return list, err
}

// missingReturns needs a proof for each warning about a proof, because it has no scenario.
func (c *passChecks) missingReturns(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
	if c.proof == nil {
		return w.MissingReturns(ctx, c.strategy, nil)
	}
	list, err := w.MissingReturns(ctx, c.strategy, func(l *datalog.Linearizable, name datalog.Value) bool {
		model := c.question.options()
		model.Spec.EFF = model.Spec.EOT // so that the proof covers message faults
		never, err := prove.For(c.question.Source().Datalog().WithOperation(l, name, true), model)(ctx)
		return err == nil && never.Holds
	})
	return list, cmp.Or(err, context.Cause(ctx))
}
