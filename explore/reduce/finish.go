package reduce

import (
	"cmp"
	"fmt"
	"slices"

	"molly/node"
	"molly/node/trace"
)

// checkMinimality puts the events in a canonical order and checks 1-minimality. If an event is redundant, it
// resumes the reduction.
func (r *reduction) checkMinimality() {
	for !r.stopped() {
		r.begin("check")
		r.order()
		left, ok := r.leaveOut()
		r.end()
		if ok {
			r.result.Left, r.result.Minimal = left, left != nil
			return
		}
		r.alternate()
	}
}

// leaveOut tries removing each event of the best execution. If the violation remains, it adopts
// that execution and returns false. The list is nil if the budget ran out.
func (r *reduction) leaveOut() (left []Left, ok bool) {
	for i := range r.best {
		if r.stopped() {
			return nil, true
		}
		r.countExecution()
		r.attempt.begin()
		rest := slices.Delete(slices.Clone(r.best), i, i+1)
		done := r.attempt.follow(rest, nil)
		if r.attempt.fails() {
			r.adopt(numbered(r.executed(done, rest)))
			return nil, false
		}
		left = append(left, Left{len(done), r.attempt.world.Violation()})
	}
	return left, true
}

// order sorts the best execution by logical time and then by node, if that preserves the violation.
// The last event stays last.
func (r *reduction) order() {
	ranks := r.ranks()
	at := upTo(len(r.best))
	slices.SortStableFunc(at, func(i, j int) int {
		a, b := &r.best[i], &r.best[j]
		return cmp.Or(cmp.Compare(ranks[i], ranks[j]), cmp.Compare(a.on(), b.on()), cmp.Compare(a.Action.Kind, b.Action.Kind), cmp.Compare(a.Type, b.Type))
	})
	if slices.IsSorted(at) {
		return
	}
	var sorted []step
	for _, i := range at {
		sorted = append(sorted, r.best[i])
	}
	r.countExecution()
	r.attempt.begin()
	if done := r.attempt.follow(sorted, nil); r.attempt.fails() {
		r.adopt(numbered(r.executed(done, sorted)))
	}
}

// on returns the node that a step affects.
func (s *step) on() int {
	if s.External() {
		return s.Action.Node
	}
	return s.To
}

// moves reports whether a node takes a step.
func (s *step) moves() bool {
	switch s.Action.Kind {
	case node.Drop, node.Duplicate, node.Change, node.Cut, node.Heal:
		return false
	}
	return true
}

// ranks returns logical times for the best execution: each step is later than those it depends on.
func (r *reduction) ranks() []int {
	events := r.replayed()
	ranks := make([]int, len(events))
	for j := range events {
		for i := range j {
			if i == events[j].Cause || r.ordered(i, j) {
				ranks[j] = max(ranks[j], ranks[i]+1)
			}
		}
	}
	if last := len(ranks) - 1; last >= 0 {
		ranks[last] = max(ranks[last], slices.Max(ranks)+1)
	}
	return ranks
}

// ordered reports whether two steps affect the same node, item or link.
func (r *reduction) ordered(i, j int) bool {
	a, b := &r.best[i], &r.best[j]
	if a.moves() && b.moves() {
		return a.on() == b.on()
	}
	if !a.External() && !b.External() && a.Action.Item == b.Action.Item {
		return true
	}
	link := func(s *step) (from, to int) {
		if s.Action.Kind == node.Cut || s.Action.Kind == node.Heal {
			return s.Action.Node, s.Action.To
		}
		return s.From, s.To
	}
	from, to := link(a)
	otherFrom, otherTo := link(b)
	return from == otherFrom && to == otherTo
}

// replayed replays the best execution exactly.
func (r *reduction) replayed() []*node.Event {
	r.attempt.begin()
	for i := range r.best {
		_, _ = r.attempt.world.Do(r.best[i].Action) // finish detects any divergence
	}
	return r.attempt.world.Events()
}

// finish records and replays the best execution. It skips the replay after an interrupt, because
// node processes may have exited.
func (r *reduction) finish(t *trace.Trace) error {
	best := r.checkpoint()
	if r.ctx.Err() != nil {
		r.result = *best.interrupted(t)
		return nil
	}
	r.result.Violation = r.violation()
	if r.stopped() {
		r.result.Ending = Spent
	}
	r.attempt.begin() // releases its processes
	w := node.NewWorld(r.system)
	defer w.Close()
	w.Digests = slices.ContainsFunc(t.Records, func(rec trace.Record) bool { return rec.Digest != 0 })
	for i := range r.best {
		if _, err := w.Do(r.best[i].Action); err != nil {
			return fmt.Errorf("the system is not deterministic: event %d: %w", i, err)
		}
	}
	if v := w.Violation(); v == nil || v.Fingerprint != r.violation().Fingerprint {
		return fmt.Errorf("the system is not deterministic: the same %d events no longer violate %q", len(r.best), r.violation().Fingerprint)
	}
	r.result.Trace = trace.Of(w, best.header(t))
	w.Close()
	again, err := trace.Replay(r.system, r.result.Trace)
	if again != nil {
		again.Close()
	}
	return err
}

// violation returns the best execution's violation.
func (r *reduction) violation() *node.Violation { return r.events[len(r.events)-1].Violation }
