package main

import (
	"cmp"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/eval"
	"molly/internal/spec/clock"
)

const (
	// timerExpiries is how often each timer can expire after the faults: to detect one, and to retry twice.
	timerExpiries = 3
	// maxTimerRounds limits the rounds for those timers, because each rerun of a figure pays for them.
	maxTimerRounds = 60
)

// withRoomForRetries sets the open bounds for a goal that a run reaches in some round, and that counts in any
// later one too. Faults can hit each step up to it. The run then has time to take those steps again.
func withRoomForRetries(p *molly.Program, o molly.Options, run *eval.Run, reached int) molly.Options {
	stated := p.Settings()
	if cmp.Or(o.EOT, stated.EOT) != nil {
		return o
	}
	last := reached
	for _, f := range run.Scenario {
		last = max(last, f.Time+1, f.Until)
	}
	o.EFF = cmp.Or(o.EFF, stated.EFF, &last)
	last = max(last, *o.EFF)
	if run.Spec.Crashes > 0 {
		o.CrashUntil = cmp.Or(o.CrashUntil, stated.CrashUntil, new(last))
	}
	longest := slices.Max(append(clock.Timeouts(p.Datalog()), 1))
	o.EOT = new(min(last+reached+min(timerExpiries*longest, maxTimerRounds), dedalus.LargestEOT))
	return o
}
