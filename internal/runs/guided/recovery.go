package guided

import (
	"molly/dedalus/datalog"
	"molly/internal/runs/random"
	"molly/internal/runs/rounds"
)

// recovery has the settings for the invariants that are checked after the faults have stopped. It is zero
// if the search checks only never.
type recovery struct {
	patience int // the rounds after which a run that still waits is a finding
	within   int // the largest bound of a transient relation
}

const (
	firstPatience = 48
	// recoveryShare is the share of the runs that are continued without faults.
	recoveryShare = 0.25
	// A run has recovered if it meets its obligations for this many rounds beyond the bounds of transients.
	calmRounds = 6
)

func newRecovery(p *datalog.Program) recovery {
	r := recovery{patience: firstPatience}
	for _, t := range p.Transients {
		r.within = max(r.within, t.Within)
	}
	return r
}

// WaitLonger tells the search that a finding was only slow, and needed some more rounds.
func (s *Search) WaitLonger(rounds int) { s.recovery.patience += rounds + s.recovery.patience/2 }

// sampleRecovery sometimes stops the faults of the current run, and returns a finding unless it recovers.
func (s *Search) sampleRecovery() *Finding {
	if s.recovery.patience == 0 || !s.adversary.chance(recoveryShare) {
		return nil
	}
	state := &s.state
	if s.options.OpenEFF {
		// A transient tuple counts only if it holds at EFF, and it may appear well after the last fault.
		eff := max(state.Time+oneOf(s.random, 1, s.adversary.duration()), random.NeedsEFF(state.Faults()))
		state.EFF = min(state.EFF, eff)
		s.work += runWork + 4*int64(state.Size)
	}
	// Inputs and crashes after EFF can make a tuple exceed its bound.
	for left := s.random.IntN(2*s.recovery.within + 1); left > 0 && state.Time < s.engine.Spec.EOT; left-- {
		if err := s.adversary.advance(state); err != nil || state.Unsafe {
			return s.unsafe(err)
		}
	}
	return s.awaitRecovery()
}

// awaitRecovery continues the current run without faults or inputs.
func (s *Search) awaitRecovery() *Finding {
	state, quiet := &s.state, &rounds.Script{}
	unmet := max(state.Time, state.EFF) // the latest round with an unmet obligation
	end := s.options.Spec.EOT
	if s.options.OpenEOT {
		end = unmet + s.recovery.within + s.recovery.patience
	}
	for state.Time < end {
		if err := s.engine.Advance(state, quiet); err != nil || state.Unsafe {
			return s.unsafe(err)
		}
		if state.Unmet {
			unmet = max(unmet, state.Time)
		}
		if state.Time > unmet+s.recovery.within+calmRounds || s.overdue() {
			return nil
		}
	}
	if !state.Unmet || state.Starves {
		return nil
	}
	return &Finding{Faults: state.Faults(), EOT: end, EFF: state.EFF, Waits: true}
}
