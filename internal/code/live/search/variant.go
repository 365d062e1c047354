package search

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/code/live"
)

// tryVariants spends work on random variants of the best trace, and adopts those that fail.
//
// A deterministic failure may still depend on chance, such as the winner of an election. Removing
// any input can change that winner, so delta debugging keeps inputs that are no causes, and pays a
// full run for each. A variant has only the likely causes, is short, and gets a new chance. Work
// that a turn leaves or overdraws carries over, so neither search starves the other.
func (r *reducer) tryVariants(work uint64) {
	r.credit += int64(work)
	for r.credit > 0 && len(r.best.Inputs) > maxExhaustive {
		r.variants++
		inputs := drawVariant(r.best, rand.New(rand.NewPCG(r.best.Config.Seed, r.variants)))
		before := r.work
		if len(inputs) < len(r.best.Inputs) {
			r.attempt(inputs, live.Exact, 1)
		}
		if r.work == before { // nothing has run, so the credit might never end
			return
		}
		r.credit -= int64(r.work - before)
	}
}

// drawVariant returns some likely causes of a violation, with less idle time and perhaps at other
// nodes. The seed stays the same. Other times change the nodes' random numbers and the latencies,
// and other nodes make up for the roles that the removed inputs had assigned.
func drawVariant(t *live.Trace, random *rand.Rand) (variant []live.Input) {
	actual, planned := t.ActualInputs(), live.ByID(t.Inputs)
	causes := drawCauses(t.Slice(), actual, random)
	var latest live.Input // operation
	for _, in := range actual {
		if isOperation(in) {
			latest = in
		}
		if in.Aim != nil {
			in = reaim(in, *planned[in.ID], latest.At, causes[latest.ID], random)
		}
		if causes[in.ID] {
			variant = append(variant, in)
		}
	}
	if len(variant) == 0 {
		return nil
	}
	limit := drawIdleLimit(variant, spreadTime(t.Config), random)
	variant = compact(variant, limit, limit) // servers need idle time after their start, too
	if random.IntN(2) == 0 {
		renameNodes(variant, random.Perm(t.Config.Nodes))
	}
	return variant
}

// drawCauses returns the IDs of the witnesses, of the faults among them, and of some nearby inputs.
// The inputs have the times at which they occurred.
func drawCauses(slice live.Slice, inputs []live.Input, random *rand.Rand) map[int]bool {
	causes := slice.Nearest(drawCount(random)).InputIDs()
	first := slices.IndexFunc(inputs, func(in live.Input) bool { return isOperation(in) && causes[in.ID] })

	// The faults that have ended before the first operation count only if they are among the latest.
	earlierFaults := drawCount(random)
	for _, in := range slices.Backward(inputs) {
		earlier := first < 0 || (ends(in) && in.Until < inputs[first].At)
		if causes[in.ID] && earlier {
			causes[in.ID] = earlierFaults > 0
			earlierFaults--
		}
	}

	// A fault may have interrupted the operations just before it, whatever their keys.
	perFault, wanted := drawCount(random), 0
	for _, in := range slices.Backward(inputs) {
		if isFault(in) && causes[in.ID] {
			wanted = perFault
		} else if isOperation(in) && wanted > 0 {
			causes[in.ID] = true
			wanted--
		}
	}
	return causes
}

// drawCount returns 0, 1, 3, 7, …, each half as often as the previous one.
func drawCount(random *rand.Rand) int {
	return 1<<bits.TrailingZeros16(uint16(random.Uint32())) - 1
}

// reaim adapts an aimed fault to a variant, given the time of the latest operation before it and
// whether the variant keeps that operation. If the fault would wait in vain, it loses its aim and
// begins when it actually did.
func reaim(actual, planned live.Input, latest time.Duration, kept bool, random *rand.Rand) live.Input {
	missed := actual.At >= planned.AimDeadline()
	lostTarget := latest >= planned.At && !kept
	if missed || lostTarget {
		actual.Aim = nil
		return actual
	}
	actual.At = max(planned.At, latest)
	// The original count may include disk operations of earlier requests.
	actual.Aim = &live.Aim{Class: planned.Aim.Class, Skip: random.IntN(planned.Aim.Skip + 1)}
	return actual
}

// drawIdleLimit returns a time from a minimum to about the longest gap of the inputs. The timeouts
// of the servers are unknown, so each power of two is equally likely.
func drawIdleLimit(inputs []live.Input, least time.Duration, random *rand.Rand) time.Duration {
	longest, previous := least, time.Duration(0)
	for _, at := range moments(inputs) {
		longest = max(longest, *at-previous)
		previous = *at
	}
	limit := least << random.IntN(bits.Len64(uint64(longest/least)))
	return limit + time.Duration(random.Int64N(int64(limit)))
}

// renameNodes moves the inputs of each node n to names[n].
func renameNodes(inputs []live.Input, names []int) {
	renameAll := func(nodes []int) (renamed []int) {
		for _, node := range nodes {
			renamed = append(renamed, names[node])
		}
		slices.Sort(renamed)
		return renamed
	}
	for i := range inputs {
		in := &inputs[i]
		if in.AffectsNetwork() {
			in.From, in.To = renameAll(in.From), renameAll(in.To)
		} else {
			in.Node = names[in.Node]
		}
	}
}
