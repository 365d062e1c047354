package obligation

import (
	"cmp"
	"context"
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
)

// Future describes a run that continues beyond its EOT.
type Future struct {
	Clears int // the time from which the invariants hold, or 0
	Lasts  int // otherwise, the latest time at which one was seen to be violated
	// Repeats means that the run has repeated a state, so that a longer one shows nothing new.
	Repeats bool
	// Steady is a time from which the run does nothing new, or 0 if it was not followed that far.
	Steady int
	// Period is the length of the loop that begins at Steady, if the run repeats a state.
	Period int
	// Unsafe is the time of a violation that no longer run clears, or 0. [Recovery] does not look for one.
	Unsafe int
	// Resumes, if not 0, is a length at which a run that had seemed stuck no longer does.
	Resumes int
	// Rounds is the length of the longest run.
	Rounds int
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
	// maxUnrolled replaces maxRounds if inputs repeat, because the scenario grows with the run.
	maxUnrolled = 5000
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

// Follow answers a question about the future of a run, for every command. It doubles the length of the
// run until that repeats a state or is steady. For [Recovery], a second half without violations suffices.
//
// If a limit ends the runs before they can tell, that is the error, and the result is that of the longest.
func Follow(ctx context.Context, s Subject) (Future, error) {
	later, err := s.untilSteady(ctx, Future{}, 2*s.Spec.EOT+spareRounds)
	guessed := err == nil && later.Lasts > 0 && !later.Repeats
	if !guessed || s.Further == 0 {
		return later, err
	}
	return FollowFurther(ctx, s, later)
}

// FollowFurther is the last part of [Follow]. It tests the guess that a growing run is stuck, which
// stands if the work [Subject.Further] ends.
func FollowFurther(ctx context.Context, s Subject, later Future) (_ Future, err error) {
	later, changed := s.further(ctx, later)
	if changed == 0 {
		return later, nil
	}
	later, err = s.untilSteady(ctx, later, changed)
	if err != nil || later.Lasts == 0 {
		later.Resumes = changed
	}
	return later, err
}

// untilSteady begins with a run of some length. later is the result of the shorter runs.
func (s Subject) untilSteady(ctx context.Context, later Future, until int) (Future, error) {
	runs, longest := s.state(), s.longest()
	// Until then, a timer can bring a cleared violation back.
	expired := min(2*max(s.Spec.EOT, clock.TimersEnd(s.Evaluator.Program()))+spareRounds, longest)
	recovered := func() bool { return s.Question == Recovery && later.Clears > 0 }
	for ; ; until = min(2*until, longest) {
		run, err := s.run(ctx, until)
		if err != nil && recovered() {
			return later, nil
		} else if err != nil {
			return later, cmp.Or(context.Cause(ctx), err)
		}
		if s.Question != Recovery {
			if time := run.firstUnsafe(); time > 0 {
				return Future{Unsafe: time, Rounds: until}, nil
			}
		}
		runs.List = run.runs
		if s.observe != nil {
			s.observe(runs)
		}
		// With repeated inputs, only a violation throughout the second half counts.
		if cycle := runs.Cycle(ctx); cycle.Period > 0 && (s.Period == 0 || cycle.From+cycle.Period <= until/2) {
			later = futureOf(run, run.Last < cycle.From)
			later.Repeats = true
			later.Steady, later.Period = cycle.From, cycle.Period
			return later, nil
		}
		later = futureOf(run, run.Clears() > 0)
		if recovered() && until >= expired {
			return later, nil
		}
		short := until < longRounds && run.Fired() < longFirings
		if (short || until < s.Patience) && until < longest {
			continue
		}
		switch steady, pending := runs.Steady(ctx); {
		case ctx.Err() != nil: // the next run reports it
		case steady:
			later.Steady = until / 2
			return later, nil
		case until >= longest && pending != nil:
			return later, &SlowError{Rule: pending.Pos}
		case until >= longest:
			return later, &SlowError{}
		}
	}
}

func futureOf(run Continuation, cleared bool) Future {
	if cleared {
		return Future{Clears: run.Last + 1, Rounds: run.EOT()}
	}
	return Future{Lasts: run.Last, Rounds: run.EOT()}
}

// further lengthens a run that seems stuck until a limit ends it. If the violation ends instead, it
// also returns that length.
func (s Subject) further(ctx context.Context, later Future) (_ Future, changed int) {
	const growth = 4 // each run starts over
	ctx, cancel := meter.WithLimit(ctx, s.Further)
	defer cancel()
	for later.Rounds < s.longest() {
		run, err := s.run(ctx, min(growth*later.Rounds, s.longest()))
		if err != nil || len(run.Overflows()) > 0 { // an overflow drops tuples, which is no recovery
			break
		}
		// The pauses of a violation that comes and goes can grow, as those of a backoff do.
		ended := run.Last < run.EOT() && run.Sustains(later.Steady, 2*later.Steady)
		if ended || run.Last <= run.EOT()/growth {
			return later, run.EOT()
		}
		later.Lasts = run.Last
		later.Rounds = run.EOT()
	}
	return later, 0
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
