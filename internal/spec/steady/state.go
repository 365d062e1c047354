package steady

import (
	"context"
	"fmt"
	"hash/fnv"
	"maps"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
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

// hasher hashes the states of one abstraction. If it gets them in the order of time, it reads only the
// tuples that a round appends to a relation.
type hasher struct {
	parts []relationHash
	time  int // of the latest state, or 0
}

// relationHash is the sum of the hashes of a relation's distinct abstracted tuples.
type relationHash struct {
	first    column
	ranked   bool // the abstraction of its tuples differs between rounds
	distinct map[uint64]bool
	sum      uint64
}

// newHasher returns a hasher for states whose abstraction is the same in all rounds, except for some stamps.
func (r Runs) newHasher(stamps clock.Stamps) *hasher {
	ranked := map[datalog.RelID]bool{}
	for c := range stamps.Columns {
		ranked[c.Relation] = true
	}
	h := &hasher{}
	for c := range r.relations {
		h.parts = append(h.parts, relationHash{first: c, ranked: ranked[c.relation], distinct: map[uint64]bool{}})
	}
	return h
}

func (h *hasher) of(ctx context.Context, s state) uint64 {
	sum, tuples := uint64(s.phase()), 0
	for i := range h.parts {
		part := &h.parts[i]
		run, id, kept := s.runs.List[part.first.run], part.first.relation, 0
		if h.time == s.time-1 && !part.ranked {
			kept = run.Kept(id, s.time)
		}
		if kept == 0 {
			clear(part.distinct)
			part.sum = 0
		}
		for _, f := range run.At(id, s.time)[kept:] {
			part.add(run.Args(f), s.abstract)
			tuples++
		}
		sum += part.sum
	}
	h.time = s.time
	meter.Charge(ctx, tupleWork*meter.Work(tuples))
	return sum
}

func (p *relationHash) add(tuple []datalog.Value, abstract abstraction) {
	c := p.first
	h := mix(uint64(c.run), datalog.Int(int64(c.relation)))
	for c.index = range tuple {
		h = mix(h, abstract(c, tuple[c.index]))
	}
	if !p.distinct[h] {
		p.distinct[h] = true
		p.sum += h
	}
}

// hashes returns the hashes of the states from Calm to some time, by time.
func (r Runs) hashes(ctx context.Context, abstract abstraction, last int) []uint64 {
	list, h := make([]uint64, last+1), r.newHasher(clock.Stamps{})
	for time := r.Calm; time <= last && ctx.Err() == nil; time++ {
		list[time] = h.of(ctx, r.stateAt(time, abstract))
	}
	return list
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
