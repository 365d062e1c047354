package obligation

import (
	"cmp"
	"context"
	"fmt"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/clock"
	"molly/internal/spec/steady"
)

// Future describes a run that continues without further faults or inputs.
type Future struct {
	Clears int // the time from which the invariants hold, or 0
	Lasts  int // otherwise, the latest time at which one was seen to be violated
	// Repeats means that the run has repeated a state, so that a longer one shows nothing new.
	Repeats bool
	// Steady is a time from which the run does nothing new, or 0 if it was not followed that far.
	Steady int
}

const (
	// spareRounds lengthens the shortest runs.
	spareRounds = 32
	// A run that repeats no state is not called steady before this many rounds or rule firings.
	longRounds  = 1000
	longFirings = 200_000
	// No run is followed beyond this many rounds, or rounds times relations, which take memory.
	maxRounds = 100_000
	maxTables = 1 << 20
)

// SlowError reports a run that is still making progress when it has become too long to follow.
type SlowError struct {
	Rule datalog.Position // compares a value with a bound that it approaches, if it is valid
}

func (e *SlowError) Error() string {
	if e.Rule.IsValid() {
		return fmt.Sprintf("a timer or value still approaches its bound (%s)", e.Rule.Short())
	}
	return "the run has not begun to repeat itself"
}

// Follow decides whether a violation lasts, for every command. It doubles the length of the run until its
// second half is free of violations, or it is steady. Its arguments are those of [Continue].
//
// If a limit ends the runs before they can tell, that is the error, and Lasts is how far they got.
func Follow(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool,
) (Future, error) {
	// Until then, a timer can bring a cleared violation back.
	expired := 2*max(spec.EOT, clock.TimersEnd(ev.Program())) + spareRounds
	return follow(ctx, ev, spec, sc, onlyExpected, expired)
}

// FollowUntilSteady is like [Follow], but also continues a run that has cleared, to find Steady.
func FollowUntilSteady(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool,
) (Future, error) {
	return follow(ctx, ev, spec, sc, onlyExpected, maxRounds)
}

// follow ends a run that has cleared at the time enough.
func follow(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool, enough int,
) (later Future, err error) {
	p, ev := ev.Program(), Slice(ev, spec)
	runs := stateOf(p, spec)
	longest := min(maxRounds, maxTables/len(p.Relations))
	for until := 2*spec.EOT + spareRounds; ; until = min(2*until, longest) {
		run, err := Continue(ctx, ev, spec, sc, onlyExpected, until)
		if err != nil && later.Clears > 0 {
			return later, nil
		} else if err != nil {
			return later, cmp.Or(context.Cause(ctx), err)
		}
		runs.List = run.runs
		if cycle := runs.Cycle(ctx); cycle.Period > 0 {
			if run.Last < cycle.From {
				return Future{Clears: run.Last + 1, Repeats: true, Steady: cycle.From}, nil
			}
			return Future{Lasts: run.Last, Repeats: true, Steady: cycle.From}, nil
		}
		if later = (Future{Clears: run.Clears()}); later.Clears == 0 {
			later.Lasts = run.Last
		} else if until >= min(enough, longest) {
			return later, nil
		}
		if until < min(longRounds, longest) && run.Firings() < longFirings {
			continue
		}
		slow := stillProgresses(ctx, runs)
		switch {
		case ctx.Err() != nil: // the next run reports it
		case slow == nil:
			later.Steady = until / 2
			return later, nil
		case until >= longest:
			return later, slow
		}
	}
}

// stateOf selects the relations and rounds that decide the future of a run.
func stateOf(p *datalog.Program, spec failure.Spec) steady.Runs {
	runs := steady.Runs{
		Relevant: p.Cone(roots(p), nil),
		Calm:     max(spec.EOT, clock.LastFact(p)) + spec.Delay + spec.CopyDelay() + 1,
	}
	horizon := 0
	for i, r := range p.Rules {
		if runs.Relevant[r.Head.Relation] {
			horizon = max(horizon, clock.Horizon(p, &p.Rules[i]))
		}
	}
	// The time is no part of the state once it has passed every constant that it is compared with.
	if horizon > 0 && horizon < clock.Forever {
		runs.Relevant[p.Now] = false
		runs.Calm = max(runs.Calm, horizon)
	}
	return runs
}

// stillProgresses returns nil if runs that repeat no state are steady.
func stillProgresses(ctx context.Context, runs steady.Runs) *SlowError {
	if rule := runs.Approaching(ctx); rule != nil {
		return &SlowError{Rule: rule.Pos}
	}
	if 2*runs.Calm > runs.List[0].EOT() || !runs.OnlyGrows(ctx) {
		return &SlowError{}
	}
	return nil
}

// TimerSpan returns the number of rounds for which the timers of a run may still have something new to do.
// It allows several periods of the slowest timer, because one timeout can start the next.
func TimerSpan(run *eval.Run) int {
	const timeouts = 8
	return timeouts * LongestWait(run)
}

// LongestWait returns the greatest age of a timer in a run. For a timer that is still running, that is
// only a lower bound on its period.
func LongestWait(run *eval.Run) (longest int) {
	for _, id := range run.Program().TimerAges() {
		for time := 1; time <= run.EOT(); time++ {
			for _, f := range run.At(id, time) {
				args := run.Args(f)
				longest = max(longest, int(args[len(args)-1].Number()))
			}
		}
	}
	return longest
}
