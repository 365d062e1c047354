package prove

import (
	"context"
	"fmt"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/translate"
)

// execution summarizes the run of a trace. Times count from 1, and 0 means none.
type execution struct {
	eff     int
	last    int                // the last time at which the condition passed to replay holds
	loop    Loop               // the first repetition of a state after EFF
	partial bool               // only the part of the state that sustains the condition repeats
	escapes []translate.Escape // the domain violations that ended the run
	trace   ic3.Trace
}

// recurs reports whether the condition holds after a loop, and so arbitrarily long after EFF.
func (x execution) recurs() bool { return x.loop.To > 0 && x.last >= x.loop.To }

// recovery returns the least recovery time that is consistent with a violation at time last.
func (x execution) recovery() int {
	if x.last == 0 {
		return 0
	}
	return x.last - x.eff + 1
}

// replay runs a trace until it ends, leaves the domains or exceeds a cap. If idle is set, it then
// continues without faults and inputs until it has gone twice around a loop.
func (s *system) replay(trace ic3.Trace, condition circuit.Lit, idle bool) (x execution) {
	sim, seen, state := s.machine.Simulate(), map[string]int{}, make([]byte, s.Base)
	end := len(trace)
	var idling [][]byte // the states after the trace
	var values realValues
	if s.concrete {
		values = s.model.initialValues()
	}
	if idle {
		end += translate.MaxRefinements
	}
	for time := 1; time <= end; time++ {
		for i := range state {
			state[i] = byte(sim.State[i])
		}
		key := string(state)
		if s.concrete {
			key += fmt.Sprint(values)
		}
		before := seen[key]
		seen[key] = time
		if before > len(trace) {
			end = min(end, 2*time-before-1)
		}
		var step []int
		if time <= len(trace) {
			step = trace[time-1]
		}
		if s.concrete {
			step = s.withRealGaps(step, values)
		}
		sim.Apply(step)
		if s.concrete {
			values = s.nextValues(sim, values)
		}
		x.trace = append(x.trace, step)
		if sim.Holds(s.Escaped) {
			x.escapes = reachedEscapes(s.System, sim.Lanes)
			break
		}
		if x.eff == 0 && sim.Holds(s.Calm[0]) {
			x.eff = time
		}
		if x.loop.To == 0 && before > 0 && sim.Holds(s.Calm[1]) {
			x.loop, x.partial = Loop{before, time}, s.concrete // ranks omit the tuples that cannot matter
		}
		if sim.Holds(condition) {
			x.last = time
		}
		if time > len(trace) && x.loop.To == 0 && !s.concrete {
			idling = append(idling, slices.Clone(state))
			if loop := s.partialLoop(idling, len(trace), x.last, condition); loop.To > 0 {
				x.loop, x.partial, x.last = loop, true, loop.To
				break
			}
		}
		if sim.Advance() == 0 {
			break
		}
	}
	return x
}

// maxPartialPeriod limits the loops that involve only a part of the state.
const maxPartialPeriod = 24

// partialLoop returns a loop that sustains a condition although the whole state has not repeated, or
// the zero Loop. idling has the states that follow the time start, and the condition held last at last.
func (s *system) partialLoop(idling [][]byte, start, last int, condition circuit.Lit) Loop {
	// Most runs repeat exactly and soon, so this is tried late, and only at powers of two.
	n := len(idling)
	if n < 2*maxPartialPeriod || n&(n-1) != 0 || last < start+n {
		return Loop{}
	}
	for from := 1; from <= n/2; from *= 2 {
		for period := 1; period <= maxPartialPeriod; period++ {
			if s.machine.Cycles(idling[from-1], period, condition, s.Escaped) {
				return Loop{start + from, start + from + period}
			}
		}
	}
	return Loop{}
}

// reachedEscapes returns the escapes of a round, given the lanes in which each condition holds.
func reachedEscapes(s *translate.System, lanes func(circuit.Lit) uint64) (reached []translate.Escape) {
	for _, e := range s.Escapes {
		reaching := lanes(e.Lit)
		if reaching == 0 {
			continue
		}
		if e.Channel != nil {
			first := reaching & -reaching
			e.Crowded = fullestOf(e.Channel, func(l circuit.Lit) bool { return lanes(l)&first != 0 })
		}
		reached = append(reached, e)
	}
	return reached
}

// prolong tries to make a violation recur, by waiting at the end of the trace or before a crash.
// It returns the execution with the latest violation.
func (s *system) prolong(trace ic3.Trace) execution {
	best := s.replay(trace, s.Violation, true)
	for _, crash := range s.faults(trace) {
		if crash.Kind != failure.Crash || crash.Time <= best.eff || best.recurs() {
			continue
		}
		wait := s.replay(trace[:crash.Time-1], s.Violation, true).trace
		if x := s.replay(append(wait, trace[crash.Time-1:]...), s.Violation, true); x.recurs() || x.last > best.last {
			best = x
		}
	}
	return best
}

// shrink greedily removes rounds and inputs from a trace and lowers its EFF, as long as it stays
// acceptable. It stops early if the context ends.
func (s *system) shrink(ctx context.Context, trace ic3.Trace, acceptable func(ic3.Trace) bool) ic3.Trace {
	work := 1 << 25 // gate evaluations
	replace := func(from, to int, steps ...[]int) bool {
		work -= len(trace) * s.Circuit.Len()
		if work < 0 || ctx.Err() != nil {
			return false
		}
		meter.Charge(ctx, meter.Work(len(trace)*s.Circuit.Len()/16))
		candidate := slices.Concat(trace[:from], steps, trace[to:])
		ok := acceptable(candidate)
		if ok {
			trace = candidate
		}
		return ok
	}
	if len(s.Exists) > 0 {
		replace(0, len(trace), s.withoutIdleFaults(trace)...)
	}
	for size := len(trace) / 2; size > 0; size /= 2 {
		for i := len(trace) - size; i >= 0; i -= size {
			replace(i, i+size)
		}
	}
	for i := len(trace) - 1; i >= 0; i-- {
		if len(trace[i]) > 1 {
			replace(i, i+1, nil)
		}
		for j := len(trace[i]) - 1; j >= 0; j-- {
			replace(i, i+1, slices.Delete(slices.Clone(trace[i]), j, j+1))
		}
	}
	for i := range trace {
		if replace(i, i+1, append(slices.Clip(trace[i]), s.InputIndex["EFF"])) {
			break
		}
	}
	for i := len(trace) - 1; i >= 0; i-- {
		replace(i, i+1)
	}
	return trace
}

// withoutIdleFaults removes the faults of messages that do not exist, which are most of a random run's.
func (s *system) withoutIdleFaults(trace ic3.Trace) (pruned ic3.Trace) {
	sim := s.machine.Simulate()
	for _, step := range trace {
		sim.Apply(step)
		pruned = append(pruned, slices.DeleteFunc(slices.Clone(step), func(input int) bool {
			exists, ofMessage := s.Exists[input]
			return ofMessage && !sim.Holds(exists)
		}))
		sim.Advance()
	}
	return pruned
}

// faults returns the faults and inputs of a trace. Inputs have only their names, not their indexes.
func (s *system) faults(trace ic3.Trace) (list []failure.Fault) {
	sim, downSince := s.machine.Simulate(), make([]int, len(s.Nodes))
	for i, step := range trace {
		sim.Apply(step)
		for _, e := range s.Events {
			if sim.Holds(e.Lit) {
				list = append(list, e.Fault.At(i+1))
			}
		}
		for _, e := range s.Prolonged {
			for j, f := range list {
				if f.Kind == e.Fault.Kind && f.Node == e.Fault.Node && f.Until == i+1 && sim.Holds(e.Lit) {
					list[j].Until++
				}
			}
		}
		for node, since := range downSince {
			if down := sim.Holds(s.Down[node]); down && since == 0 {
				downSince[node] = i + 1
			} else if !down && since > 0 {
				list, downSince[node] = append(list, failure.OutageOf(s.Nodes[node], since, i+1)), 0
			}
		}
		sim.Advance()
	}
	return list
}

// constantLane evaluates a condition of a round whose state and inputs are fixed.
func constantLane(l circuit.Lit) uint64 {
	if l == circuit.True {
		return 1
	}
	return 0
}
