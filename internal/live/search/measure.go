package search

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"molly/internal/live"
)

// Measurement is the outcome of repeated replays.
type Measurement struct {
	passing live.Stats // of the replays without a violation

	Rates []live.Rate // best first
	Same  *live.Trace // a replay with the recorded kind of violation
	Other *live.Trace // a replay with another violation
	Gap   string      // of an inconclusive replay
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

func reproduces(original, replay *live.Trace) bool {
	return original.Violation != nil && replay.Violation != nil &&
		original.Violation.Kind == replay.Violation.Kind
}

// Measure replays a trace in each mode.
func (e *Engine) Measure(ctx context.Context, t *live.Trace) (Measurement, error) {
	return e.measure(ctx, t, e.Replays)
}

// Retest is Measure for a program that may have been fixed. A fix may refuse operations during a
// fault, but one that also refuses them without faults has only hidden the violation.
func (e *Engine) Retest(ctx context.Context, t *live.Trace) (Measurement, error) {
	m, err := e.Measure(ctx, t)
	if err != nil || m.Same != nil || m.Other != nil || m.Gap != "" || unexercised(m.passing) == "" {
		return m, err
	}
	ops := slices.DeleteFunc(slices.Clone(t.Inputs), func(in live.Input) bool { return in.Op == nil })
	control, err := live.Run(ctx, e.Open, t.Config, ops, nil)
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

func (e *Engine) measure(ctx context.Context, t *live.Trace, replays int) (Measurement, error) {
	var (
		m       Measurement
		failure error
		mu      sync.Mutex
		wait    sync.WaitGroup
	)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	modes, slots := e.modes(t.Config), make(chan struct{}, max(1, e.Jobs))
	m.Rates = make([]live.Rate, len(modes))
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
				replay, err := live.Run(ctx, e.Open, config, t.Inputs, script)
				mu.Lock()
				defer mu.Unlock()
				switch {
				case err != nil:
					failure = cmp.Or(failure, err)
					cancel()
				case reproduces(t, replay):
					m.Rates[i].Reproduced++
					m.Same = replay
				case replay.Violation != nil:
					m.Other = replay
				default:
					m.Gap = cmp.Or(m.Gap, replay.Gap)
					m.passing.Add(replay.Stats)
				}
			})
			<-starting.Done()
		}
	}
	wait.Wait()
	slices.SortStableFunc(m.Rates, func(a, b live.Rate) int { return b.Reproduced - a.Reproduced })
	return m, failure
}
