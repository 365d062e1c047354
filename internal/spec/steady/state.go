package steady

import (
	"context"
	"fmt"
	"hash/fnv"
	"maps"

	"molly/datalog"
)

// state is the set of abstracted tuples of a round. Searches compare the hashes of states, and confirm a
// match with equals, because a false repetition would make a slow run look stuck.
type state struct {
	runs     Runs
	time     int
	abstract abstraction
}

func (r Runs) stateAt(time int, abstract abstraction) state { return state{r, time, abstract} }

// phase is the place of the round in the period of the inputs.
func (s state) phase() int { return s.time % max(s.runs.Period, 1) }

func (s state) equals(ctx context.Context, other state) bool {
	return s.phase() == other.phase() && maps.Equal(s.tuples(ctx), other.tuples(ctx))
}

func (s state) tuples(ctx context.Context) map[string]bool {
	set := map[string]bool{}
	s.runs.eachTuple(ctx, s.time, func(c column, tuple []datalog.Value) {
		key := fmt.Append(nil, c.run, c.relation)
		for c.index = range tuple {
			v := s.abstract(c, tuple[c.index])
			key = fmt.Appendf(key, " %d%q", v.Number(), v.Text())
		}
		set[string(key)] = true
	})
	return set
}

func (s state) hash(ctx context.Context) uint64 {
	sum := uint64(s.phase())
	distinct := map[uint64]bool{}
	s.runs.eachTuple(ctx, s.time, func(c column, tuple []datalog.Value) {
		h := mix(uint64(c.run), datalog.Int(int64(c.relation)))
		for c.index = range tuple {
			h = mix(h, s.abstract(c, tuple[c.index]))
		}
		if !distinct[h] {
			distinct[h] = true
			sum += h
		}
	})
	return sum
}

// mix adds a value to a hash.
func mix(h uint64, v datalog.Value) uint64 {
	const odd = 0x9E3779B97F4A7C15
	text := fnv.New64a()
	text.Write([]byte(v.Text()))
	h = h*odd + text.Sum64() + uint64(v.Number())
	h = (h ^ h>>32) * odd
	h = (h ^ h>>29) * odd
	return h ^ h>>32
}
