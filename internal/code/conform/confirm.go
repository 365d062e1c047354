package conform

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"molly/internal/runs/machine"
)

// Limits on the steps of the searches for one event. They count steps, not time, so that results are
// the same on every machine.
const (
	localSteps    = 1000    // from the current explanation
	stepsPerTuple = 10      // more, for each tuple of the event
	shortSteps    = 2500    // of the first attempt to revise it
	sliceSteps    = 30_000  // within each slice, and of a second search from the current explanation
	totalSteps    = 150_000 // of all attempts to revise it
)

// confirm handles an event that a short search from the current explanation cannot explain. It
// either finds another explanation of the node's whole history, or shows that there is none, or gives
// up. The cheapest arguments come first.
func (h *history) confirm(local *search) *mismatch {
	// Replays, audits and minimization repeat histories.
	key := h.digest()
	if v, known := h.verdicts.Load(key); known {
		return &mismatch{local, v.(*verdict)}
	}
	v := h.revise(local)
	if v == nil {
		return nil
	}
	if h.ctx.Err() == nil { // otherwise the searches may have stopped early
		h.verdicts.Store(key, v)
	}
	return &mismatch{local, v}
}

// digest identifies a history by its tuples, which determine the result of every search.
func (h *history) digest() (key [sha256.Size]byte) {
	var text []byte
	for _, o := range h.events {
		text = fmt.Append(text, h.node, o.restarts(), o.event.Lost, len(o.fresh), len(o.sends), o.state.body, "\n")
		text = fmt.Appendln(text, h.m.Tuples(o.time.Now), h.m.Tuples(o.time.Local))
		for _, p := range slices.Concat(o.fresh, o.sends) {
			text = fmt.Appendln(text, p.Relation, h.m.Format(p))
		}
	}
	return sha256.Sum256(text)
}

// revise returns nil if it finds an explanation.
func (h *history) revise(local *search) *verdict {
	if h.outOfBounds() {
		return &verdict{}
	}
	whole := h.searchHistory(nil)
	whole.prune = true
	if whole.run(shortSteps) == nil && !whole.exhausted() {
		if h.refutedInSlice(local) {
			return &verdict{}
		}
		// The whole search would give the last event only a small share of its steps.
		longer := h.searchLatest(local.levels[0].observation)
		if end := longer.run(sliceSteps); end != nil {
			h.follow(longer, end)
			return nil
		}
		whole.run(totalSteps)
	}
	switch {
	case whole.end != nil:
		h.said, h.revised = nil, true
		h.follow(whole, whole.end)
		return nil
	case whole.refuted():
		return &verdict{}
	case whole.err != nil:
		return &verdict{doubt: whole.err.Error()}
	}
	return &verdict{doubt: fmt.Sprintf("the search stopped after %d steps", totalSteps)}
}

// sets returns the tuples of some packets, and those of a view.
func sets(packets []*machine.Packet, view []*machine.Set) (list []*machine.Set) {
	for _, p := range packets {
		list = append(append(list, p.Tuple), p.Parts...)
	}
	return append(list, view...)
}

// outOfBounds reports whether bounds on all explanations exclude some event.
func (h *history) outOfBounds() bool {
	known := sets(h.heard, nil)
	for _, o := range h.events {
		known = append(known, o.state.view...)
		known = append(known, o.time.Now, o.time.Local)
		for _, p := range o.sends {
			known = append(known, p.Tuple)
		}
	}
	bounds, ok := h.m.Bound(h.m.Start(h.node), known)
	verdict := machine.Possible
	for i := 0; ok && i < len(h.events) && verdict == machine.Possible; i++ {
		o := &h.events[i]
		if o.restarts() {
			bounds = h.m.RestartBounds(bounds, o.event.Lost)
		}
		bounds = h.m.BoundsAt(bounds, o.time)
		// Skipping an event only widens the bounds, and hardly does so if the next one has the same view.
		if i+1 < len(h.events) && h.events[i+1].continues(o) && slices.Equal(o.state.view, h.events[i+1].state.view) {
			continue
		}
		goal := machine.Goal{Heard: h.heard[:o.heard], View: o.state.view, Loose: h.loose, Sends: o.sends}
		bounds, verdict = h.m.Advance(bounds, &goal)
	}
	return verdict == machine.Impossible
}

// refutedInSlice reports whether the history has no explanation even if only the state that one of
// the differing tuples depends on is compared.
func (h *history) refutedInSlice(local *search) bool {
	const maxSlices = 2
	list := local.differences(local.closest())
	for _, d := range list[:min(len(list), maxSlices)] {
		sliced := h.searchHistory(h.m.Slice(h.node, d.relation, d.tuple, d.verb == sends))
		sliced.run(sliceSteps)
		if sliced.refuted() {
			return true
		}
	}
	return false
}
