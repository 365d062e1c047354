package proofcheck

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/serial"
	"molly/internal/proof/trusted/serialcheck"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// checkInterleaved searches the states again, with the reference evaluator.
func (c *Proof) checkInterleaved(ctx context.Context, p *datalog.Program) error {
	// Reject each claim that the searches below would not confirm.
	progress := c.Recovery != 0 || !OnlySafety(p)
	switch {
	case OnlySafety(p) && c.Recovery != 0 && c.Recovery != UnknownRecovery:
		return invalid("interleaved steps prove a recovery time only for pre, post and transient relations")
	case c.Capacity != 0:
		return invalid("interleaved steps prove no capacity")
	}
	m, err := translate.New(p, c.translation())
	if err != nil {
		return invalid("%v", err)
	}
	// The system for progress assumes that no run has an error, which the one for safety shows.
	if err := c.checkSteps(ctx, m, false); err != nil || !progress {
		return err
	}
	return c.checkSteps(ctx, m, true)
}

// checkSteps checks safety or progress. It first checks the conditions of the reduction to steps,
// because the certificate is no evidence that they hold.
func (c *Proof) checkSteps(ctx context.Context, m *translate.Model, progress bool) error {
	system, err := Reduce(m, progress, 0)
	if err != nil {
		return invalid("interleaved steps do not apply, because %v", err)
	}
	switch {
	case !progress || c.Recovery == UnknownRecovery:
		_, err = serialcheck.Check(ctx, system)
	case system.CountsRounds():
		err = serialcheck.CheckRecovery(ctx, system, c.Recovery)
	default:
		return invalid("interleaved steps prove a recovery time only on a reliable network without loss, delay or crashes; " +
			"reissue the certificate with prove --certificate")
	}
	switch {
	case errors.Is(err, serialcheck.ErrViolated), errors.Is(err, serialcheck.ErrStuck), errors.Is(err, serialcheck.ErrSlow):
		return invalid("%v", err)
	case err != nil && ctx.Err() == nil:
		// A limit of the checker does not make the certificate invalid.
		return obstacle.Uncheckable.Because(err)
	}
	return err
}

// Reduce returns the serial system for the safety or the progress of a problem. Only tests waive a condition.
func Reduce(m *translate.Model, progress bool, waived serial.Condition) (*serial.System, error) {
	if _, capped := m.Caps[translate.InFlight]; capped {
		return nil, obstacle.CappedMessages.New()
	}
	if progress && m.NeedsTwin() {
		return nil, obstacle.FailureFreeRun.New()
	}
	caps := map[serial.Column]int64{}
	for c, limit := range m.CappedColumns {
		if int(c.Relation) < len(m.Source.Relations) {
			caps[serial.Column{Relation: c.Relation, Index: c.Index}] = limit
		}
	}
	return serial.Reduce(m.Source, serial.Options{
		Nodes: m.Nodes, Spec: m.Spec, Caps: caps, Progress: progress, Settle: m.Settle, Waived: waived,
	})
}
