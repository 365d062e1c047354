package search

import (
	"context"
	"strings"

	"molly/internal/code/live"
)

// stallReplays is the number of replays of a stall in each mode, and the number of all replays that
// must stall too.
const stallReplays = 2

// ConfirmStall decides whether an inconclusive run is a violation of progress, in real and in virtual
// time. It returns a failing trace if the control run passes and the stall recurs, or if another
// violation occurs. Otherwise, also after an error, it returns an inconclusive trace.
func (e *Engine) ConfirmStall(ctx context.Context, t *live.Trace) (*live.Trace, error) {
	if t.Stall == nil { // a file has none
		m, err := e.measure(ctx, t, stallReplays)
		if m.Other != nil {
			return m.Other, nil
		}
		if m.stalled == nil || err != nil {
			return t, err
		}
		t = m.stalled
	}
	e.say("run without faults")
	control, err := e.replay(ctx, t.Stall.Control, t.Stall.Inputs, nil)
	switch {
	case err != nil:
		return t, err
	case control.Violation != nil && !control.Violation.Transient: // it may not have reached the final reads
		return control, nil
	case control.Gap != "":
		reason, _, _ := strings.Cut(control.Gap, "\n")
		t.Gap += "\na run without faults is inconclusive too: " + reason
		return t, nil
	}
	// Most stalls do not depend on the wait at the end of a last run, which slows every replay.
	confirmed, err := e.repeatStall(ctx, t, false)
	if err == nil && confirmed.Violation == nil && t.Stall.Violation.Late {
		confirmed, err = e.repeatStall(ctx, t, true)
	}
	if confirmed.Violation == nil && control.Violation != nil {
		return control, nil
	}
	return confirmed, err
}

// repeatStall is ConfirmStall after the control run.
func (e *Engine) repeatStall(ctx context.Context, t *live.Trace, linger bool) (*live.Trace, error) {
	suspect := *t
	suspect.Gap, suspect.Stall, suspect.Violation = "", nil, new(*t.Stall.Violation)
	suspect.Config.Stalls, suspect.Config.Linger, suspect.Violation.Late = true, linger, linger
	patient := suspect
	if c := &patient.Config; !c.Exact() { // a system that load has only slowed recovers in these replays
		c.Patience = max(c.Patience, 2*c.Settle, live.MinSilence)
	}
	m, err := e.measure(ctx, &patient, stallReplays)
	stalls := 0
	for _, rate := range m.Rates {
		stalls += rate.Reproduced
	}
	switch {
	case stalls > 0 && t.Config.Exact():
		return m.Same, nil
	case stalls >= stallReplays:
		return &suspect, nil
	case m.Other != nil:
		return m.Other, nil
	case t.Config.Exact() && m.Gap != "": // the simulator blames one of its limits
		t.Gap = m.Gap
	}
	return t, err
}
