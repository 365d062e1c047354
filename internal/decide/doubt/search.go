package doubt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// This file finds the warnings about a pass that need searches or runs of their own.

// passChecks are the searches for the warnings about one pass.
type passChecks struct {
	// runs is from [decide.Given]. For a proof, it has the bounds of [proofBounds].
	runs     decide.Problem
	written  *dedalus.Program // source, with its comments
	source   *datalog.Program
	program  *datalog.Program // source, rewritten for its faults
	answer   *decide.Answer   // nil under given bounds
	strategy verify.Strategy
	effort   int
	proof    *prove.Result // nil for a bounded verdict
	// expiring has the relation Timeout of each timer that expires in a run within the bounds, and the
	// relation Armed of each that a message keeps running.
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
	work := decide.WarningsWork(effort)
	if c.answer != nil {
		work = c.answer.WarningsWork()
	}
	checks := c.checks()
	if c.proof != nil { // a proof has no evaluation yet, which can be expensive
		c.expiring = c.expiringTimers(ctx, work/samplingPart)
		list = c.misdirected(ctx, work/samplingPart)
		checks = slices.DeleteFunc(checks, func(k passCheck) bool {
			return slices.Contains(c.proof.ExcludedWarnings, k.code) || k.suspects() == 0
		})
	}
	if len(checks) == 0 {
		return list
	}
	limited, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	list = append(list, c.search(limited, checks, effort)...)
	// This is last, so that it takes no work from a search.
	list = c.withoutFiniteWaits(limited, list, func(t datalog.Transient) bool {
		return c.sampledWaitsEnd(ctx, work/waitSamplingPart, t)
	})
	if c.proof != nil {
		list = c.withLateWarnings(ctx, list, work/samplingPart)
	}
	return list
}

func (c *passChecks) search(ctx context.Context, checks []passCheck, effort int) (list []verify.Warning) {
	if c.proof != nil {
		list, checks = c.withoutFaults(ctx, checks)
	}
	if len(checks) == 0 {
		return list
	}
	w, limit := decide.SearchWorld(ctx, c.runs)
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
		Hint: "only --strict rejects the result; to search longer, " + decide.Remedy(limit, effort),
	})
}

// withoutFaults tries the checks of a proof on the runs without faults, which is far cheaper. It returns the
// warnings of those that have found all they can, and the other checks.
func (c *passChecks) withoutFaults(ctx context.Context, checks []passCheck) (list []verify.Warning, rest []passCheck) {
	if !slices.ContainsFunc(checks, func(k passCheck) bool { return k.suspects() > 0 }) {
		return nil, checks
	}
	o := c.options()
	o.Spec.EFF, o.Spec.CrashUntil, o.Spec.Crashes, o.Spec.Restarts = 1, 0, 0, 0
	calm := *c
	calm.runs = decide.Given(c.source, o)
	w, err := decide.SearchWorld(ctx, calm.runs)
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

// options returns the problem without the options of its search.
func (c *passChecks) options() verify.Options {
	o := c.runs.Options
	return verify.Options{Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, Solver: o.Solver, MaxFacts: o.MaxFacts}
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
		{"negative-remainder", c.signedRemainders, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.NegativeRemainders(ctx, c.strategy)
		}},
		{"no-header", c.separableParts, func(ctx context.Context, w *verify.World) ([]verify.Warning, error) {
			return w.OrphanedParts(ctx, c.strategy)
		}},
	}
}

func (c *passChecks) signedRemainders() int { return len(c.source.SignedRemainders()) }

func (c *passChecks) separableParts() int { return len(c.source.SeparableParts(c.runs.Spec)) }

func (c *passChecks) crashedStates() int {
	if c.runs.Spec.Crashes == 0 {
		return 0
	}
	probe, _ := c.program.WithSurvivorsOnly(c.runs.Nodes, c.runs.Spec.Crashable.Has)
	return uncountedIf(probe != nil)
}

func (c *passChecks) histories() int { return uncountedIf(c.program.Linearizables != nil) }

func (c *passChecks) races() (n int) {
	for id := range datalog.RelID(len(c.program.Relations)) {
		if c.program.WithRacingUpdates(id) != nil {
			n++
		}
	}
	return n
}

func (c *passChecks) renewedWaits() (n int) {
	for _, t := range c.program.Transients {
		if probe, _ := c.program.WithRenewals(t); probe != nil {
			n++
		}
	}
	return n
}

func (c *passChecks) resetTimers() int {
	p := c.program
	stoppable := c.runs.Spec.Pauses > 0 && slices.ContainsFunc(p.Timers(), p.OnlyInvariantsRead())
	return uncountedIf(c.restartableTimers() != nil || c.interruptibleTimers() != nil || stoppable)
}

// restartableTimers lists the timers that a changing variable can restart, and that are not known to expire.
func (c *passChecks) restartableTimers() (list []datalog.Timer) {
	p := c.program
	for _, t := range p.Timers() {
		if probe, _ := p.WithRestarts(t); probe != nil && !c.expiring[t.Timeout] {
			list = append(list, t)
		}
	}
	return list
}

// interruptibleTimers lists the timers that need a message in every round, and that are not known to get it.
func (c *passChecks) interruptibleTimers() (list []datalog.TimedEvent) {
	for _, e := range c.program.WithoutFaults().TimedEvents() {
		if e.MayRecur && !c.expiring[e.Armed] {
			list = append(list, e)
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
	open, events := c.restartableTimers(), c.interruptibleTimers()
	if len(open)+len(events) == 0 || slices.Contains(c.proof.ExcludedWarnings, "timer-reset") {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	o := c.options()
	// An error only leaves the timers to the exact search.
	simulator, err := random.New(ctx, c.source, o, o.Spec.EOT)
	if err != nil || ctx.Err() != nil {
		return nil
	}
	expiring := map[datalog.RelID]bool{}
	for runs := 0; runs < timerRuns && len(expiring) < len(open)+len(events); runs++ {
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
		for _, e := range events {
			if lasts(run, e.Armed) {
				expiring[e.Armed] = true
			}
		}
	}
	return expiring
}

// lasts reports whether a tuple of a relation holds in two rounds in a row.
func lasts(run random.Run, id datalog.RelID) bool {
	for time := 1; time < run.Last; time++ {
		for _, f := range run.Lineage.At(id, time) {
			if _, found := run.Lineage.Find(id, time+1, run.Lineage.Args(f)); found {
				return true
			}
		}
	}
	return false
}

func (c *passChecks) doubtfulKeys() (n int) {
	for _, keyed := range c.program.DoubtfulKeys() {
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
	if c.source.FaultsMissing(c.runs.Spec) {
		return nil
	}
	return func(p *datalog.Program) verify.Prover { return prove.For(p, c.options()) }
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
		model := c.options()
		model.Spec.EFF = model.Spec.EOT // so that the proof covers message faults
		never, err := prove.For(c.source.WithOperation(l, name, true), model)(ctx)
		return err == nil && never.Holds
	})
	return list, cmp.Or(err, context.Cause(ctx))
}
