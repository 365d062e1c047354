package waits

import (
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
	"molly/internal/spec/counter"
)

// Limit is a guard that stops a counter in a stuck run. With a higher limit, the wait ends.
type Limit struct {
	counter.Stop
	Guard    string // as in the source
	Position datalog.Position
	Raised   int64 // the limit of the rerun
}

// headroom is added to a limit, so that a counter is unlikely to reach it again during a rerun.
const headroom = 100

// blockingLimit returns the first limit that alone keeps the run stuck, or nil.
//
// A confirmed waiver would not show that. If two candidates outbid each other until their terms end,
// one more term at one of them ends the wait, but a higher limit only prolongs the duel.
func (q *inquiry) blockingLimit() *Limit {
	for _, stop := range counter.Stops(q.History.Program) {
		if limit := q.reached(stop); limit != nil && q.recoversWith(limit) {
			return limit
		}
	}
	return nil
}

// reached returns the first guard of a stop that alone keeps a rule from firing in the loop, or nil.
// It looks at the longer run, because the counter may reach its limit only after EOT.
func (q *inquiry) reached(stop counter.Stop) *Limit {
	var longer *facts.History
	p, turn := q.History.Program, lastRounds(q.stuck.run.EOT(), q.Period)
	for i := range p.Rules {
		rule := &p.Rules[i]
		for _, l := range rule.Body {
			if !stop.IsGuard(l) || q.History.Constant[rule.Head.Relation] { // a table always ends at its limit
				continue
			}
			if longer == nil {
				longer = q.historyOf(q.stuck.run)
			}
			if q.refusals(longer, rule, waiver.PremiseOf(l), turn) != nil {
				guard := stop.Format(p, *rule, l)
				return &Limit{Stop: stop, Guard: guard, Position: l.Pos, Raised: stop.Limit + headroom}
			}
		}
	}
	return nil
}

// recoversWith runs the scenario from its start with the raised limit, and reports whether the wait ends.
func (q *inquiry) recoversWith(limit *Limit) bool {
	ctx, cancel := meter.WithLimit(q.ctx, floodFactor*q.stuck.work+meter.Quantum)
	defer cancel()
	r := q.evaluate(ctx, limit.Move(q.History.Run.Program(), limit.Raised), q.stuck.deadline)
	return r != nil && q.stuck.recovers(r.run)
}
