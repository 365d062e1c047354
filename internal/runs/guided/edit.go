package guided

import (
	"math/rand/v2"
	"slices"

	"molly/failure"
)

// edit returns a random variation of a finding. Its faults need not be sorted or admissible, because the
// engine ignores those that cannot occur.
func edit(r *rand.Rand, f Finding) Finding {
	if len(f.Faults) == 0 {
		return f
	}
	f.Faults = slices.Clone(f.Faults)
	i := r.IntN(len(f.Faults))
	chosen, amount := f.Faults[i], 1+r.IntN(1<<r.IntN(4))
	following := f.Faults[i:min(i+1+r.IntN(1<<r.IntN(5)), len(f.Faults))]
	switch r.IntN(8) {
	case 0, 1: // delete some consecutive faults
		f.Faults = slices.Delete(f.Faults, i, i+len(following))
	case 2: // delete the faults of one link or message, such as a loss and its late arrival
		f.Faults = slices.DeleteFunc(f.Faults, func(g failure.Fault) bool {
			return g.Node == chosen.Node && g.To == chosen.To && g.Time >= chosen.Time
		})
	case 3, 4:
		f = withoutRounds(f, 1+r.IntN(max(f.EFF, lastTime(f.Faults), 1)), amount)
	case 5: // move some steps, mostly earlier
		shift := oneOf(r, -amount, -amount, amount)
		for k, g := range following {
			following[k] = g.At(max(g.Time+shift, 1))
		}
	case 6: // shorten a delay, or lengthen it so that it can replace the next one
		f.Faults[i] = endingAt(chosen, endOf(chosen)+oneOf(r, -amount, amount))
	case 7: // delete a phase: a step, the rounds that follow it, and their faults
		f.Faults = slices.DeleteFunc(f.Faults, func(g failure.Fault) bool {
			during := chosen.Time <= g.Time && g.Time < chosen.Time+amount
			return g == chosen || (during && g.Kind.IsFault())
		})
		f = withoutRounds(f, chosen.Time, amount)
	}
	return f
}

// withoutRounds removes some rounds. Their faults and inputs move to the next round that remains.
func withoutRounds(f Finding, first, count int) Finding {
	moved := func(time int) int { return max(time-count, min(time, first)) }
	for i, g := range f.Faults {
		f.Faults[i] = endingAt(g.At(moved(g.Time)), moved(endOf(g)))
	}
	f.EFF = moved(f.EFF)
	return f
}

func delays(f failure.Fault) bool {
	return f.Kind == failure.Late || f.Kind == failure.Twice || f.Kind == failure.Hold
}

// endOf returns the end of a fault that has a duration.
func endOf(f failure.Fault) int {
	if delays(f) {
		return f.Time + f.D
	}
	return f.Until
}

// endingAt changes the duration of a fault, if it has one, but leaves at least a round.
func endingAt(f failure.Fault, end int) failure.Fault {
	if delays(f) {
		f.D = max(end-f.Time, 1)
	} else if f.Until > 0 {
		f.Until = max(end, f.Time+1)
	}
	return f
}
