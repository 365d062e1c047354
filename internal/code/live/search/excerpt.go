package search

import (
	"cmp"
	"math"
	"slices"
	"time"

	"molly/internal/base/within"
	"molly/internal/code/live"
)

// tryExcerpts adopts short parts of the best trace, without their idle time, until none fails. An
// excerpt costs little more than a start of the nodes, whereas a subsequence at the planned times
// takes as long as the original run.
func (r *reducer) tryExcerpts() {
	if !r.maySpeculate(r.best, live.WallClock) {
		return
	}
	for reduced := true; reduced && r.err == nil; {
		best := r.best
		var candidates [][]live.Input
		candidates, r.err = within.Context(r.ctx, func() [][]live.Input { return excerpts(best) })
		// A data race is likeliest in a burst, which is also cheap enough to repeat. Once the crash has
		// proved flaky, excerpts with gaps would only cost time.
		racy := mayBeDataRace(best)
		reduced = racy && slices.ContainsFunc(candidates, func(c []live.Input) bool {
			return duration(c) == 0 && r.tryExcerpt(c, confirmations)
		})
		if !reduced && !(racy && r.flaky) {
			reduced = slices.ContainsFunc(candidates, func(c []live.Input) bool { return r.tryExcerpt(c, 1) })
		}
	}
}

func (r *reducer) tryExcerpt(inputs []live.Input, runs int) bool {
	return !r.broken && r.attempt(inputs, live.WallClock, runs)
}

// maySpeculate reports whether speculative replays in a mode are worthwhile. A deterministic backend
// has variants instead, and each replay of a late violation takes all of Settle.
func (e *Engine) maySpeculate(t *live.Trace, mode live.Mode) bool {
	c := t.Config
	return !c.Exact() && !c.OpenFlow() && !t.Violation.Late && slices.Contains(e.modes(c), mode)
}

// excerpts returns candidates with fewer inputs than a trace: growing parts of its slice, and then
// the slice with operations that resemble the witnesses.
func excerpts(t *live.Trace) (candidates [][]live.Input) {
	slice, inputs, growth := t.Slice(), t.ActualInputs(), 2
	if t.Config.Cluster != "" {
		growth = 4 // servers start slowly
	}
	add := func(selected map[int]bool) {
		excerpt := slices.DeleteFunc(slices.Clone(inputs), func(in live.Input) bool { return !selected[in.ID] })
		candidates = append(candidates, timings(excerpt, t.Config)...)
	}
	for size := 0; ; size = max(1, growth*size) {
		part := slice.Nearest(size)
		add(part.InputIDs())
		if len(part.Operations) == len(slice.Operations) {
			break
		}
	}
	for _, selected := range similarToWitnesses(t, slice) {
		add(selected)
	}
	// Spacing thousands of operations evenly takes longer than the run that they come from.
	longest := max(duration(inputs), affordable)
	return slices.DeleteFunc(candidates, func(c []live.Input) bool {
		return len(c) >= len(t.Inputs) || duration(c) > longest
	})
}

// affordable is the duration up to which an excerpt may be slower than its trace.
const affordable = 5 * time.Second

// duration returns the time of the last beginning or end among inputs.
func duration(inputs []live.Input) (last time.Duration) {
	for _, in := range inputs {
		last = max(last, in.At, in.Until)
	}
	return last
}

// longTrace is the number of inputs from which delta debugging alone takes many minutes.
const longTrace = 500

// similarToWitnesses returns two sets of input IDs for a long trace. Both have the slice and the
// earlier operations of the witnesses' types, first only at their nodes. A bug that shows late often
// needs state that operations on other keys have built up, such as a full cache or a long log.
func similarToWitnesses(t *live.Trace, slice live.Slice) []map[int]bool {
	leading := t.Leading()
	if len(leading) < longTrace || len(t.Violation.Inputs) == 0 {
		return nil
	}
	types, nodes := map[string]bool{}, map[int]bool{}
	for _, in := range leading {
		if isOperation(in) && slices.Contains(t.Violation.Inputs, in.ID) {
			types[in.Op.F], nodes[in.Node] = true, true
		}
	}
	atNodes, anywhere := slice.InputIDs(), slice.InputIDs()
	for _, in := range leading {
		if isOperation(in) && types[in.Op.F] {
			anywhere[in.ID] = true
			atNodes[in.ID] = atNodes[in.ID] || nodes[in.Node]
		}
	}
	return []map[int]bool{atNodes, anywhere}
}

// timings returns the ways to run an excerpt, first without its faults.
func timings(excerpt []live.Input, c live.Config) [][]live.Input {
	ops := slices.DeleteFunc(slices.Clone(excerpt), isFault)
	if len(ops) == 0 {
		return nil
	}
	maxIdle := spreadTime(c)
	withFaults := slices.DeleteFunc(excerpt, func(in live.Input) bool {
		before := ends(in) && in.Until < ops[0].At
		after := in.At > ops[len(ops)-1].At+maxIdle
		losesState := in.Restarts() || in.Fault == live.Crash
		return before || (after && !losesState)
	})
	if c.Cluster != "" { // servers may need the full time to detect a fault
		return [][]live.Input{
			compact(ops, 0, maxIdle), compact(withFaults, 0, maxIdle), compact(withFaults, 0, math.MaxInt64),
		}
	}
	candidates := [][]live.Input{
		compact(ops, 0, maxIdle),
		compact(ops, 0, 0), // the operations may only have overlapped because of load or a pause
		compact(withFaults, 0, maxIdle),
	}
	if len(ops) > maxRacing {
		return slices.Insert(candidates, 0, serialize(ops, 10*time.Millisecond+4*c.Latency))
	}
	return candidates
}

// spreadTime is the idle time that lets the effects of an input spread.
func spreadTime(c live.Config) time.Duration { return 100*time.Millisecond + 4*c.Latency }

// maxRacing is the number of operations that suffices for most races. A longer excerpt more likely
// depends on the order of its operations.
const maxRacing = 4

// serialize spaces operations evenly. If only their order matters, each subsequence of the result is
// quick to run and has the same outcome every time.
func serialize(ops []live.Input, gap time.Duration) []live.Input {
	ops = slices.Clone(ops)
	for i := range ops {
		ops[i].At = time.Duration(i) * gap
	}
	return ops
}

func ends(in live.Input) bool { return isFault(in) && in.Fault != live.Crash }

// compact moves the first input to a start time, and limits the time between consecutive beginnings
// and ends. It keeps their order.
func compact(inputs []live.Input, start, maxIdle time.Duration) []live.Input {
	inputs = slices.Clone(inputs)
	for i, in := range inputs {
		if ends(in) {
			inputs[i].Until = max(in.Until, in.At+1) // a late fault may have begun after its planned end
		}
	}
	times := moments(inputs)
	previous, now := *times[0], start
	for _, at := range times {
		now += min(*at-previous, maxIdle)
		previous, *at = *at, now
	}
	live.SortInputs(inputs)
	return inputs
}

// moments returns the beginnings and ends of inputs, in order.
func moments(inputs []live.Input) (times []*time.Duration) {
	for i := range inputs {
		in := &inputs[i]
		times = append(times, &in.At)
		if ends(*in) {
			times = append(times, &in.Until)
		}
	}
	slices.SortStableFunc(times, func(a, b *time.Duration) int { return cmp.Compare(*a, *b) })
	return times
}
