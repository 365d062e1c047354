package search

import (
	"math/bits"

	"molly/internal/base/ddmin"
	"molly/internal/code/live"
)

// reduce removes faults before operations. They are fewer and explain more, so an interrupted
// reduction is already useful.
func (r *reducer) reduce(rate live.Rate) {
	r.rate = rate
	// Later inputs cannot have caused the violation. Removing them leaves the schedule before it
	// alone, whereas removing an earlier input often changes the schedule and hides the violation.
	r.fails(r.best.Leading())
	r.trySlice()
	r.narrow(isFault)
	r.removeSingly(isFault)
	r.fails(r.best.Leading()) // the violation may have moved
	r.trySlice()
	r.narrow(isOperation)
	for size := 0; size != len(r.best.Inputs); {
		size = len(r.best.Inputs)
		r.removeSingly(isFault)
		r.removeSingly(isOperation)
	}
}

// trySlice keeps the faults and the witnesses, which often suffice, or else the whole slice.
func (r *reducer) trySlice() {
	slice := r.best.Slice()
	for _, part := range []live.Slice{slice.Nearest(0), slice} {
		selected := part.InputIDs()
		if r.fails(r.keep(func(_ int, in live.Input) bool { return isFault(in) || selected[in.ID] })) {
			return
		}
	}
}

func isFault(in live.Input) bool     { return in.Op == nil }
func isOperation(in live.Input) bool { return in.Op != nil }

// narrow applies delta debugging to one class of inputs, and keeps the others.
func (r *reducer) narrow(class func(live.Input) bool) {
	members := r.keep(func(_ int, in live.Input) bool { return class(in) })
	fails := func(indices []int) bool {
		kept := map[int]bool{}
		for _, i := range indices {
			kept[members[i].ID] = true
		}
		return r.fails(r.keep(func(_ int, in live.Input) bool { return kept[in.ID] || !class(in) }))
	}
	ddmin.Search{Fails: fails, Stopped: func() bool { return r.err != nil }}.Narrow(len(members))
}

// removeSingly tries the best trace without each input of a class.
func (r *reducer) removeSingly(class func(live.Input) bool) {
	for _, removed := range r.best.Inputs {
		if class(removed) && r.err == nil {
			r.fails(r.keep(func(_ int, in live.Input) bool { return in.ID != removed.ID }))
		}
	}
}

// exhaust tries all proper subsequences, shortest first.
func (r *reducer) exhaust() {
	n := len(r.best.Inputs)
	for size := range n {
		for set := range uint(1) << n {
			member := func(i int, _ live.Input) bool { return set>>i&1 == 1 }
			if bits.OnesCount(set) == size && r.fails(r.keep(member)) {
				return
			}
		}
	}
}

func (r *reducer) keep(wanted func(int, live.Input) bool) (inputs []live.Input) {
	for i, in := range r.best.Inputs {
		if wanted(i, in) {
			inputs = append(inputs, in)
		}
	}
	return inputs
}

// fails tests a subsequence of the best trace in the current mode, and adopts it if it fails.
// Otherwise variants get a turn, so the best trace may have lost other inputs when it returns false.
func (r *reducer) fails(inputs []live.Input) bool {
	before := r.work
	if len(inputs) == len(r.best.Inputs) || r.attempt(inputs, r.rate.Mode, repeats(r.rate)) {
		return true
	}
	r.tryVariants(r.work - before)
	return false
}
