package waits

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/facts"
)

// lookupWork is the work of finding one derivation or attempt.
const lookupWork = 100

// route returns the facts, from some round on, by which a run ends the wait. It returns nil if the
// wait never begins.
func (q *inquiry) route(h *facts.History, since int) []datalog.Fact {
	t := &tracer{history: h, since: since, held: map[eval.FactID]bool{}, ended: map[eval.FactID]bool{}}
	goal := facts.At(q.Goal, q.endOfWait(h.Run))
	if q.Transient != nil {
		t.whyAbsent(goal)
	} else {
		t.whyHeld(h.Find(goal))
	}
	meter.Charge(q.ctx, lookupWork*meter.Work(len(t.held)+len(t.ended)))
	return t.route
}

// tracer follows one derivation of each fact, and the removals that its negations need.
type tracer struct {
	history     *facts.History
	since       int
	held, ended map[eval.FactID]bool
	route       []datalog.Fact
}

// visit returns the bindings that derive a fact, unless it is known or too early.
func (t *tracer) visit(f eval.FactID, known map[eval.FactID]bool, since int) []facts.Binding {
	h := t.history
	if known[f] || h.Run.Time(f) < since || h.Constant[h.Run.Relation(f)] {
		return nil
	}
	known[f] = true
	if d := h.Derive(f); d != nil {
		return d.Winners
	}
	return nil
}

func (t *tracer) whyHeld(list []eval.FactID) {
	h := t.history
	for _, f := range list {
		for _, b := range t.visit(f, t.held, t.since) {
			if !b.Rule.Keeps() {
				t.route = append(t.route, h.Run.Fact(f))
			}
			t.whyHeld(b.Premises)
			for _, pattern := range b.Negated() {
				if h.IsSource(pattern.Relation) && !h.IsMomentary(pattern.Relation) {
					t.whyAbsent(pattern)
				}
			}
		}
	}
}

// whyAbsent follows the premises that change in the round after a pattern last held.
func (t *tracer) whyAbsent(pattern datalog.Fact) {
	h := t.history
	f, held := h.LastHeld(pattern)
	if !held || h.Has(pattern) {
		return
	}
	for _, b := range t.visit(f, t.ended, t.since-1) {
		for _, p := range b.Premises {
			t.whyAbsent(facts.At(h.Run.Fact(p), h.Run.Time(p)+1))
		}
		b.Time++
		for _, negated := range b.Negated() {
			t.whyHeld(h.Find(negated))
		}
		if b.Rule.Aggregates() {
			t.whyHeld(h.Find(b.Group()))
		}
	}
}
