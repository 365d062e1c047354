package search

import (
	"cmp"
	"slices"
	"time"

	"molly/history"
	"molly/internal/live"
)

// tryExcerpts adopts short parts of the best trace, without their idle time, until none fails. An
// excerpt costs little more than a start of the nodes, whereas a subsequence at the planned times
// takes as long as the original run.
func (r *reducer) tryExcerpts() {
	if !r.replaysCheaply(r.best, live.WallClock) {
		return
	}
	fails := func(inputs []live.Input) bool { return !r.broken && r.attempt(inputs, live.WallClock, 1) }
	for reduced := true; reduced; {
		reduced = slices.ContainsFunc(excerpts(r.best), fails)
	}
}

// replaysCheaply reports whether speculative replays in a mode are worthwhile. Servers start slowly,
// and each replay of a late violation takes all of Settle.
func (e *Engine) replaysCheaply(t *live.Trace, mode live.Mode) bool {
	return t.Config.Processes() && !t.Violation.Late && slices.Contains(e.modes(t.Config), mode)
}

// excerpts returns candidates with fewer inputs than a trace, those with few operations first.
func excerpts(t *live.Trace) (candidates [][]live.Input) {
	leading := live.ByID(t.Leading())
	inputs := slices.DeleteFunc(t.ActualInputs(), func(in live.Input) bool { return leading[in.ID] == nil })
	ops := slices.DeleteFunc(slices.Clone(inputs), isFault)
	if t.Violation.Transient { // the final reads show it, so earlier reads would only fill the window
		ops = slices.DeleteFunc(ops, func(in live.Input) bool { return in.Op.F == history.Read })
	}
	maxIdle := 100*time.Millisecond + 4*t.Config.Latency // lets the effects of an input spread
	for size := 1; size < 2*len(ops); size *= 2 {
		excerpt := focus(ops, t.Violation.Inputs, min(size, len(ops)))
		faults := slices.DeleteFunc(slices.Clone(inputs), func(in live.Input) bool {
			before := ends(in) && in.Until < excerpt[0].At
			after := in.At > excerpt[len(excerpt)-1].At+maxIdle
			losesState := in.Restarts() || in.Fault == live.Crash
			return isOperation(in) || before || after && !losesState
		})
		candidates = append(candidates,
			compact(excerpt, maxIdle),
			compact(excerpt, 0), // the operations may only have overlapped because of load or a pause
			compact(slices.Concat(faults, excerpt), maxIdle))
	}
	return slices.DeleteFunc(candidates, func(c []live.Input) bool { return len(c) >= len(t.Inputs) })
}

// focus returns the witnesses and a window of operations that ends with the last witness. Without
// witnesses, it returns the densest window, in which a race is likeliest.
func focus(ops []live.Input, witnesses []int, size int) []live.Input {
	bystander := func(in live.Input) bool { return !slices.Contains(witnesses, in.ID) }
	span := func(first int) time.Duration { return ops[first+size-1].At - ops[first].At }
	first := 0
	for i := range len(ops) - size + 1 {
		denser := len(witnesses) == 0 && span(i) < span(first)
		if denser || !bystander(ops[i+size-1]) {
			first = i
		}
	}
	return append(slices.DeleteFunc(slices.Clone(ops[:first]), bystander), ops[first:first+size]...)
}

func ends(in live.Input) bool { return isFault(in) && in.Fault != live.Crash }

// compact moves inputs to the start of a run, and limits the time between consecutive beginnings
// and ends. It keeps their order.
func compact(inputs []live.Input, maxIdle time.Duration) []live.Input {
	inputs = slices.Clone(inputs)
	var times []*time.Duration
	for i := range inputs {
		in := &inputs[i]
		times = append(times, &in.At)
		if ends(*in) {
			in.Until = max(in.Until, in.At+1) // a late fault may have begun after its planned end
			times = append(times, &in.Until)
		}
	}
	slices.SortStableFunc(times, func(a, b *time.Duration) int { return cmp.Compare(*a, *b) })
	previous, now := *times[0], time.Duration(0)
	for _, at := range times {
		now += min(*at-previous, maxIdle)
		previous, *at = *at, now
	}
	live.SortInputs(inputs)
	return inputs
}
