package search

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"molly/internal/code/live"
)

// Measurement is the outcome of repeated replays.
type Measurement struct {
	passing live.Stats                  // of the replays without a violation
	exit    *live.Exit                  // the parts of the crash that all failing replays share
	failing map[live.Mode]*live.Trace   // the least stretched replay with the violation
	spent   map[live.Mode]time.Duration // by all replays
	stalled *live.Trace                 // a replay with a Stall

	Rates []live.Rate // best first
	Same  *live.Trace // a replay with the recorded kind of violation
	Other *live.Trace // a replay with another violation
	Gap   string      // of an inconclusive replay

	// Diverged reports that no replay had the recorded messages in the recorded order, so that a
	// pass says little about the violation.
	Diverged bool
	// Seeds counts the other seeds that Retest tried. If Same is set, the last one found it.
	Seeds int
}

// reliable reports whether every replay in some mode has failed.
func (m *Measurement) reliable() bool { return m.Rates[0].Reproduced == m.Rates[0].Replays }

// cheapestFirst returns the rates of the modes that have reproduced the violation, ordered by the
// time that they need to reject a candidate.
func (m *Measurement) cheapestFirst() []live.Rate {
	cost := func(rate live.Rate) time.Duration {
		spent := m.spent[rate.Mode]
		if rate.Mode == live.Ordered {
			spent *= 2 // unlike the whole trace, a candidate waits for absent events
		}
		return spent * time.Duration(repeats(rate))
	}
	rates := slices.DeleteFunc(slices.Clone(m.Rates), func(r live.Rate) bool { return r.Reproduced == 0 })
	slices.SortStableFunc(rates, func(a, b live.Rate) int { return cmp.Compare(cost(a), cost(b)) })
	return rates
}

func (e *Engine) modes(c live.Config) []live.Mode {
	switch {
	case e.Modes != nil:
		return e.Modes
	case c.Exact():
		return []live.Mode{live.Exact}
	}
	return []live.Mode{live.Ordered, live.WallClock}
}

// reproduces reports whether a replay has the violation of the original. The program may have been
// edited in between, so the source position of a crash may differ.
func reproduces(original, replay *live.Trace) bool {
	want, got := original.Violation, replay.Violation
	if want == nil || got == nil || want.Property != got.Property {
		return false
	}
	if want.Kind != got.Kind {
		return want.Kind == got.Symptom
	}
	if want.Exit == nil {
		return true
	}
	exit := live.Exit{Status: want.Exit.Status}
	if want.Exit.Trace || original.Config.Exact() { // otherwise the last line of a log may be chance
		exit.Message = want.Exit.Message
	}
	return exit.Matches(got.Exit)
}

// Measure replays a trace in each mode.
func (e *Engine) Measure(ctx context.Context, t *live.Trace) (Measurement, error) {
	return e.measure(ctx, t, e.Replays)
}

// Retest is Measure for a program that may have been fixed. No later error discards a violation, and
// a slow start is inconclusive.
func (e *Engine) Retest(ctx context.Context, t *live.Trace) (Measurement, error) {
	m, err := e.retest(ctx, t)
	switch {
	case m.Same != nil || m.Other != nil:
		return m, nil
	case IsSlowStart(err, t.Config):
		m.Gap = err.Error()
		return m, nil
	}
	return m, err
}

// retest also checks a fix. It may refuse operations during a fault, but one that also refuses them
// without faults has only hidden the violation.
func (e *Engine) retest(ctx context.Context, t *live.Trace) (Measurement, error) {
	m, err := e.Measure(ctx, t)
	if err == nil && m.stalled != nil && m.Same == nil && m.Other == nil {
		var confirmed *live.Trace
		confirmed, err = e.ConfirmStall(ctx, m.stalled)
		if confirmed.Violation != nil {
			m.Other = confirmed
		}
	}
	if err == nil && t.Violation != nil && (m.Diverged || t.Config.Exact()) {
		err = e.reseed(ctx, t, &m)
	}
	m.Gap = cmp.Or(m.Gap, e.Stale)
	if err != nil || m.Same != nil || m.Other != nil || m.Gap != "" || unexercised(m.passing) == "" {
		return m, err
	}
	ops := slices.DeleteFunc(slices.Clone(t.Inputs), func(in live.Input) bool { return in.Op == nil })
	control, err := e.replay(ctx, t.Config, ops, nil)
	if err != nil {
		return m, err
	}
	if control.Violation != nil {
		m.Other = control
	}
	m.passing.Add(control.Stats)
	m.Gap = unexercised(m.passing)
	return m, nil
}

// reseed runs the inputs of a trace under other seeds, until one fails. An unrelated edit can change
// a program's random numbers and goroutine schedule, and so move a bug to another seed. Every
// second run also imposes the recorded order and losses.
func (e *Engine) reseed(ctx context.Context, t *live.Trace, m *Measurement) error {
	seeds := e.Replays
	if t.Config.Exact() {
		seeds *= 4 // they take no real time
	}
	for c := t.Config; m.Seeds < seeds && m.Same == nil && m.Other == nil && m.Gap == ""; {
		m.Seeds++
		c.Seed++
		e.say("other seed %d of %d", m.Seeds, seeds)
		var script live.Script
		if m.Seeds%2 == 1 && !c.SimulatesServers() {
			script = t.Script(t.Inputs)
		}
		replay, err := e.replay(ctx, c, t.Inputs, script)
		if err != nil {
			return err
		}
		m.add(t, replay)
	}
	return nil
}

// commonExit returns the parts of a crash that are stable across runs. An exact replay is its own
// reference, because it differs from the recording only after an edit.
func commonExit(recorded, replayed *live.Exit, exact bool) *live.Exit {
	if recorded == nil || replayed == nil || exact {
		return replayed
	}
	return new(recorded.Common(*replayed))
}

func (m *Measurement) add(original, replay *live.Trace) {
	switch {
	case reproduces(original, replay):
		m.Same = replay
		m.exit = commonExit(cmp.Or(m.exit, original.Violation.Exit), replay.Violation.Exit, original.Config.Exact())
	case replay.Violation != nil:
		m.Other = replay
	default:
		m.Gap = cmp.Or(m.Gap, replay.Gap)
		m.passing.Add(replay.Stats)
		if replay.Stall != nil {
			m.stalled = replay
		}
	}
}

func (e *Engine) measure(ctx context.Context, t *live.Trace, replays int) (Measurement, error) {
	var (
		m        Measurement
		failure  error
		followed bool
		mu       sync.Mutex
		wait     sync.WaitGroup
	)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	modes, slots := e.modes(t.Config), make(chan struct{}, max(1, e.Jobs))
	m.failing = map[live.Mode]*live.Trace{}
	m.spent = map[live.Mode]time.Duration{}
	m.Rates = make([]live.Rate, len(modes))
	completed := make([]int, len(modes))
	for i, mode := range modes {
		var script live.Script
		if mode == live.Ordered {
			script = t.Script(t.Inputs)
		}
		m.Rates[i] = live.Rate{Mode: mode, Replays: replays}
		if mode == live.Exact {
			m.Rates[i].Replays = 1
		}
		for n := range m.Rates[i].Replays {
			slots <- struct{}{}
			e.say("%s replay %d: %d inputs", mode, n+1, len(t.Inputs))
			// Start one cluster at a time, because many processes that start at once miss deadlines.
			config := t.Config
			var starting context.Context
			starting, config.OnReady = context.WithCancel(ctx)
			wait.Go(func() {
				defer config.OnReady()
				defer func() { <-slots }()
				replay, err := e.replay(ctx, config, t.Inputs, script)
				mu.Lock()
				defer mu.Unlock()
				if err != nil {
					failure = cmp.Or(failure, err)
					cancel()
					return
				}
				m.add(t, replay)
				completed[i]++
				m.spent[mode] += replay.Stats.Duration
				if reproduces(t, replay) {
					m.Rates[i].Reproduced++
					if other := m.failing[mode]; other == nil || replay.Stretch() < other.Stretch() {
						m.failing[mode] = replay
					}
				} else if mode != live.WallClock && t.Follows(replay) {
					followed = true
				}
			})
			<-starting.Done()
		}
	}
	wait.Wait()
	if failure != nil {
		for i := range m.Rates {
			m.Rates[i].Replays = completed[i]
		}
		m.Rates = slices.DeleteFunc(m.Rates, func(r live.Rate) bool { return r.Replays == 0 })
	}
	m.Diverged = m.Same == nil && !followed
	slices.SortStableFunc(m.Rates, func(a, b live.Rate) int { return b.Reproduced - a.Reproduced })
	return m, failure
}
