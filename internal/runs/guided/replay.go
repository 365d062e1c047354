package guided

import (
	"molly/failure"
	"molly/internal/runs/random"
	"molly/internal/runs/rounds"
)

// candidate is a finding that the engine has replayed. It has only the faults that had an effect.
type candidate struct {
	*Finding
	rounds int // until the violation, or until EFF if the run waits
	cost   int // see [costOf]
	// length is the effort of reading the run: its rounds, its faults, and above all its inputs.
	length int
	// needsCrashedNode means that a node takes part in the violation after its crash. The semantics
	// allow that, but it looks like an error.
	needsCrashedNode bool
}

// replay returns nil unless the faults of a finding give a violation of its kind, for never within some
// rounds. visit, unless it is nil, is called after each round that precedes the violation.
func (s *Search) replay(f Finding, last int, l leeway, visit func() int) *candidate {
	state := &s.state
	state.Set(&s.start.state)
	if visit != nil {
		s.archive.resume(&s.start)
	}
	if f.Waits {
		if s.options.OpenEFF {
			state.EFF = min(state.EFF, max(f.EFF, random.NeedsEFF(f.Faults), 1))
		}
		last = max(state.EFF, lastTime(f.Faults))
	}
	s.work += scriptWork * int64(len(f.Faults))
	script := s.newLenient(failure.NewScenario(f.Faults...), l)
	for state.Time < min(last, s.engine.Spec.EOT) && !state.Unsafe {
		if s.engine.Advance(state, script) != nil || s.overdue() {
			return nil
		}
		// The script announces failures in advance, which a saved state must not inherit.
		announced := len(state.Failures) > 0 && state.Failures[len(state.Failures)-1].From > state.Time
		if visit != nil && !state.Unsafe && !announced && !f.Waits {
			visit()
		}
	}
	c := &candidate{rounds: state.Time, cost: costOf(state)}
	if state.Unsafe {
		c.Finding = s.unsafe(nil)
	} else if f.Waits {
		c.Finding = s.awaitRecovery()
	}
	if c.Finding == nil || c.Waits != f.Waits {
		return nil
	}
	c.length = c.cost + c.rounds + len(c.Faults) + state.Size/2
	if s.options.OpenEFF { // an outage or a pause can outlast the violation
		c.length += max(c.EFF-c.rounds, 0)
	}
	c.needsCrashedNode = !c.Waits && s.needsCrashedNode(c)
	if c.needsCrashedNode {
		c.length *= 2
	}
	return c
}

// needsCrashedNode reports whether a violation of never disappears if crashed nodes stop.
func (s *Search) needsCrashedNode(c *candidate) bool {
	if len(c.Faults.Of(failure.Crash)) == 0 {
		return false
	}
	state, script := &s.state, rounds.NewScript(s.engine, c.Faults)
	state.Set(&s.start.state)
	state.CrashesHalt = true
	for state.Time < c.rounds && !state.Unsafe {
		if s.engine.Advance(state, script) != nil || s.overdue() {
			return false
		}
	}
	return !state.Unsafe
}
