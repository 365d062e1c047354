package prove

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/internal/spec/shortcut"
)

// Ranks make a counter finite although it grows forever. If rules only shift and compare its values (shifts.go),
// a round cannot tell apart two states whose values differ only in the lengths of their long gaps. So a state
// shortens each gap to at most Gap, and each round first restores the gaps of that length to any length that
// matters. With a Gap of 1, the floor 0, and rules that add 1:
//
//	the real state    term(a, 17), term(b, 18), term(c, 40)
//	is stored as      term(a, 1),  term(b, 2),  term(c, 3)
//	and is read as    term(a, 2),  term(b, 3),  term(c, 5), among other choices
//
// Every run therefore has an image with the same violations. The converse is false, because the lengths of a gap
// in two rounds are unrelated. That is necessary: a follower that closes a gap by 1 in each round can need
// any number of rounds.

// Ranking describes how a proof renumbers the values of a counter that grows forever.
type Ranking struct {
	// Counter is one of its columns, such as "term/2". The others follow from the rules.
	Counter string `json:"counter"`
	// Gap is the difference between neighboring values that stands for all larger ones too.
	Gap int64 `json:"gap"`
	// Dead has the columns whose tuples are dropped once their node has only larger values in Marks.
	Dead  []string `json:"dead,omitempty"`
	Marks []string `json:"marks,omitempty"`
}

// ranks is a [Ranking] with the analysis of its counter.
type ranks struct {
	Ranking
	columns []column
	floor   int64 // the values up to it are never renumbered
	// Each value that a round computes or compares is at most up above, or down below, a stored value or the floor.
	up, down int64
}

// maxReach limits up plus down, because each gap needs that many inputs.
const maxReach = 16

// longest returns the length from which on all gaps have the same effect. No two values from the opposite ends of
// such a gap are equal in a round, and the distance between them is still a long gap.
func (k *ranks) longest() int64 { return k.Gap + k.up + k.down }

func (k *ranks) has(c column) bool { return slices.Contains(k.columns, c) }

// noRanks is the reason why a counter cannot have ranks.
type noRanks struct{ error }

// resolveRanks applies the rankings of the options.
func (m *model) resolveRanks() error {
	if m.rankings == nil {
		return nil
	}
	if err := m.admitRanks(); err != nil {
		return noRanks{err}
	}
	for _, ranking := range m.rankings {
		k, err := newRanks(m.program, ranking)
		if err != nil {
			return noRanks{err}
		}
		if slices.ContainsFunc(k.columns, m.isRanked) {
			return noRanks{errors.New("two counters share a column")}
		}
		m.ranked = append(m.ranked, k)
	}
	m.relevant = m.relevantRelations()
	return m.resolveDead()
}

// admitRanks refuses the problems in which something other than a rule reads the stored values.
func (m *model) admitRanks() error {
	switch {
	case m.needsTwin():
		return errors.New("the invariant refers to the failure-free run")
	case len(m.Caps) > 0:
		return errors.New("there is a cap")
	case m.relativeTimes && m.Spec.Restarts > 0 && m.source.HasUnsynced():
		return errors.New("the program has both deadlines and relations with synced by") // see forgetVersions
	}
	return shortcut.Ranks.Supports(m.source, m.Spec)
}

func newRanks(p *datalog.Program, ranking Ranking) (*ranks, error) {
	first, known := parseColumn(p, ranking.Counter)
	if !known || ranking.Gap < 1 || ranking.Gap > maxTime {
		return nil, fmt.Errorf("%s with the gap %d is not a ranking of a counter", ranking.Counter, ranking.Gap)
	}
	a := analyzeShifts(p, first)
	a.checkColumn(first)
	k := &ranks{Ranking: ranking, columns: a.columns, floor: a.floor}
	k.up, k.down = a.farthestInRound(1), a.farthestInRound(-1)
	switch {
	case a.obstacle != nil:
		return nil, a.obstacle
	case a.floor >= maxTime || a.lowest <= -maxTime:
		return nil, fmt.Errorf("they meet a constant beyond %d", maxTime)
	case k.up+k.down > maxReach:
		return nil, fmt.Errorf("one round can shift them by more than %d", maxReach)
	}
	return k, nil
}

// farthestInRound returns the largest total that one round can add to (direction 1) or subtract from (-1) a
// stored value, or any total above maxReach.
func (a *shiftAnalysis) farthestInRound(direction int64) (longest int64) {
	distance := map[column]int64{}
	for changed := true; changed && longest <= maxReach; {
		changed = false
		for _, s := range a.shifts {
			d := distance[s.from] + direction*s.by
			longest = max(longest, d)
			if s.to != nil && s.deductive && d > distance[*s.to] {
				distance[*s.to], changed = d, true
			}
		}
	}
	return longest
}

// ranksOf returns the ranks of a column, or nil.
func (m *model) ranksOf(c column) *ranks {
	if i := slices.IndexFunc(m.ranked, func(k *ranks) bool { return k.has(c) }); i >= 0 {
		return m.ranked[i]
	}
	return nil
}

func (m *model) isRanked(c column) bool { return m.ranksOf(c) != nil }

// occupancy has, for each value above a floor, the condition that some tuple has it.
type occupancy struct {
	floor  int64
	values []int64 // sorted
	lits   map[int64]circuit.Lit
}

func (k *ranks) occupancy(c *circuit.Circuit, tuples []eval.Conditional) occupancy {
	holders := map[int64][]circuit.Lit{}
	for _, f := range tuples {
		for _, v := range k.valuesOf(f) {
			holders[v] = append(holders[v], f.Lit)
		}
	}
	o := occupancy{floor: k.floor, values: slices.Sorted(maps.Keys(holders)), lits: map[int64]circuit.Lit{}}
	for _, v := range o.values {
		o.lits[v] = c.Or(holders[v]...)
	}
	return o
}

// valuesOf returns a tuple's distinct values above the floor, in order.
func (k *ranks) valuesOf(f eval.Conditional) (list []int64) {
	for i, v := range f.Args {
		if k.has(column{f.Relation, i}) && v.Number() > k.floor {
			list = append(list, v.Number())
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// between returns the condition that the floor or a stored value is at least from, and less than to.
func (o occupancy) between(c *circuit.Circuit, from, to int64) circuit.Lit {
	if from <= o.floor {
		return circuit.True
	}
	var lits []circuit.Lit
	for v := from; v < to; v++ {
		if lit, possible := o.lits[v]; possible {
			lits = append(lits, lit)
		}
	}
	return c.Or(lits...)
}

// gapInputName names one of the inputs that each make the long gap below a stored value 1 shorter than the longest.
func (k *ranks) gapInputName(value, index int64) string {
	return fmt.Sprintf("the gap below %d in %s shrinks %d", value, k.Counter, index+1)
}

// spread gives each long gap of a state any length from the gap to the longest.
func (s *system) spread(state []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for _, k := range s.ranked {
		stored := k.occupancy(c, state)
		offset, offsets := unary{0: circuit.True}, map[int64]unary{}
		for _, v := range stored.values {
			long := c.And(stored.lits[v], stored.between(c, v-k.Gap+1, v).Not())
			for i := int64(0); i < k.up+k.down && long != circuit.False; i++ {
				offset = offset.add(c, 1, c.And(long, s.input(gapInput, k.gapInputName(v, i)).Not()))
			}
			offsets[v] = offset
		}
		state = k.move(c, state, offsets)
	}
	return state
}

// compress shortens the long gaps of a next state.
func (s *system) compress(next []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for _, k := range s.ranked {
		stored := k.occupancy(c, next)
		s.occupied = append(s.occupied, stored)
		offset, offsets := unary{0: circuit.True}, map[int64]unary{}
		for v := k.floor + 1; len(stored.values) > 0 && v <= stored.values[len(stored.values)-1]; v++ {
			offset = offset.add(c, -1, stored.between(c, v-k.Gap, v).Not())
			offsets[v] = offset
		}
		next = k.move(c, next, offsets)
	}
	return next
}

// unary is a number that has a condition for each of its possible values.
type unary map[int64]circuit.Lit

// add returns the number plus a step if a condition holds, and the same number otherwise.
func (u unary) add(c *circuit.Circuit, step int64, when circuit.Lit) unary {
	sum := unary{}
	include := func(n int64, lit circuit.Lit) {
		if earlier, known := sum[n]; known {
			lit = c.Or(earlier, lit)
		}
		if lit != circuit.False {
			sum[n] = lit
		}
	}
	for _, n := range slices.Sorted(maps.Keys(u)) {
		include(n, c.And(u[n], when.Not()))
		include(n+step, c.And(u[n], when))
	}
	return sum
}

// move adds its offset to each value above the floor. The offsets must preserve the order of the values that hold.
func (k *ranks) move(c *circuit.Circuit, tuples []eval.Conditional, offsets map[int64]unary) (moved []eval.Conditional) {
	for _, f := range tuples {
		// place has moved the values before the given ones, the largest of them to below.
		var place func(image eval.Conditional, values []int64, below int64)
		place = func(image eval.Conditional, values []int64, below int64) {
			if len(values) == 0 {
				moved = append(moved, image)
				return
			}
			v := values[0]
			for _, offset := range slices.Sorted(maps.Keys(offsets[v])) {
				if v+offset <= below {
					continue
				}
				next := image
				next.Args, next.Lit = slices.Clone(image.Args), c.And(image.Lit, offsets[v][offset])
				for i, arg := range f.Args {
					if k.has(column{f.Relation, i}) && arg.Number() == v {
						next.Args[i] = datalog.Int(v + offset)
					}
				}
				if next.Lit != circuit.False {
					place(next, values[1:], v+offset)
				}
			}
		}
		place(f, k.valuesOf(f), k.floor)
	}
	return eval.Unite(c, moved)
}
