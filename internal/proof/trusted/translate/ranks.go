package translate

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/obstacle"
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

// Ranks is a [Ranking] with the analysis of its counter.
type Ranks struct {
	Ranking
	Columns []Column
	Floor   int64 // the values up to it are never renumbered
	// Each value that a round computes or compares is at most up above, or down below, a stored value or the floor.
	Up, Down int64
}

// maxReach limits up plus down, because each gap needs that many inputs.
const maxReach = 16

// Longest returns the length from which on all gaps have the same effect. No two values from the opposite ends of
// such a gap are equal in a round, and the distance between them is still a long gap.
func (k *Ranks) Longest() int64 { return k.Gap + k.Up + k.Down }

// Has reports whether a column holds values of the counter.
func (k *Ranks) Has(c Column) bool { return slices.Contains(k.Columns, c) }

// resolveRanks applies the rankings of the options.
func (m *Model) resolveRanks() error {
	if m.Rankings == nil {
		return nil
	}
	if err := m.admitRanks(); err != nil {
		return err
	}
	for _, ranking := range m.Rankings {
		k, err := newRanks(m.Program, ranking)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(k.Columns, m.IsRanked) {
			return obstacle.SharedColumn.New()
		}
		m.Ranked = append(m.Ranked, k)
	}
	m.Relevant = m.relevantRelations()
	return m.resolveDead()
}

// admitRanks refuses the problems in which something other than a rule reads the stored values.
func (m *Model) admitRanks() error {
	switch {
	case m.NeedsTwin():
		return obstacle.FailureFreeRun.New()
	case len(m.Caps) > 0:
		return obstacle.RanksUnderCap.New()
	case m.RelativeTimes && m.Spec.Restarts > 0 && m.Source.HasUnsynced():
		return obstacle.SyncedDeadline.New() // see forgetVersions
	}
	return shortcut.Ranks.Supports(m.Source, m.Spec)
}

func newRanks(p *datalog.Program, ranking Ranking) (*Ranks, error) {
	first, known := ParseColumn(p, ranking.Counter)
	if !known || ranking.Gap < 1 || ranking.Gap > MaxTime {
		return nil, fmt.Errorf("%s with the gap %d is not a ranking of a counter", ranking.Counter, ranking.Gap)
	}
	a := analyzeShifts(p, first)
	a.checkColumn(first)
	k := &Ranks{Ranking: ranking, Columns: a.columns, Floor: a.floor}
	k.Up, k.Down = a.farthestInRound(1), a.farthestInRound(-1)
	switch {
	case a.obstacle != nil:
		return nil, a.obstacle
	case a.floor >= MaxTime || a.lowest <= -MaxTime:
		return nil, obstacle.MeetLarge.Above(MaxTime)
	case k.Up+k.Down > maxReach:
		return nil, a.whyTooFar()
	}
	return k, nil
}

// whyTooFar names a rule that exceeds maxReach alone, if there is one.
func (a *shiftAnalysis) whyTooFar() error {
	for _, s := range a.shifts {
		if distance := max(s.by, -s.by); distance > maxReach {
			relation := a.program.SourceName(s.from.Relation)
			return &obstacle.Obstacle{
				Kind: obstacle.LongShiftAt, Relations: []string{relation}, Pos: s.pos, Count: distance, Limit: maxReach,
			}
		}
	}
	return obstacle.LongShift.Above(maxReach)
}

// farthestInRound returns the largest total that one round can add to (direction 1) or subtract from (-1) a
// stored value, or any total above maxReach.
func (a *shiftAnalysis) farthestInRound(direction int64) (longest int64) {
	distance := map[Column]int64{}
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

// RanksOf returns the ranks of a column, or nil.
func (m *Model) RanksOf(c Column) *Ranks {
	if i := slices.IndexFunc(m.Ranked, func(k *Ranks) bool { return k.Has(c) }); i >= 0 {
		return m.Ranked[i]
	}
	return nil
}

// IsRanked reports whether the values of a column are renumbered.
func (m *Model) IsRanked(c Column) bool { return m.RanksOf(c) != nil }

// Occupancy has, for each value above a floor, the condition that some tuple has it.
type Occupancy struct {
	floor  int64
	Values []int64 // sorted
	Lits   map[int64]circuit.Lit
}

func (k *Ranks) occupancy(c *circuit.Circuit, tuples []eval.Conditional) Occupancy {
	holders := map[int64][]circuit.Lit{}
	for _, f := range tuples {
		for _, v := range k.ValuesOf(f) {
			holders[v] = append(holders[v], f.Lit)
		}
	}
	o := Occupancy{floor: k.Floor, Values: slices.Sorted(maps.Keys(holders)), Lits: map[int64]circuit.Lit{}}
	for _, v := range o.Values {
		o.Lits[v] = c.Or(holders[v]...)
	}
	return o
}

// ValuesOf returns a tuple's distinct values above the floor, in order.
func (k *Ranks) ValuesOf(f eval.Conditional) (list []int64) {
	for i, v := range f.Args {
		if k.Has(Column{f.Relation, i}) && v.Number() > k.Floor {
			list = append(list, v.Number())
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// between returns the condition that the floor or a stored value is at least from, and less than to.
func (o Occupancy) between(c *circuit.Circuit, from, to int64) circuit.Lit {
	if from <= o.floor {
		return circuit.True
	}
	var lits []circuit.Lit
	for v := from; v < to; v++ {
		if lit, possible := o.Lits[v]; possible {
			lits = append(lits, lit)
		}
	}
	return c.Or(lits...)
}

// GapInputName names one of the inputs that each make the long gap below a stored value 1 shorter than the longest.
func (k *Ranks) GapInputName(value, index int64) string {
	return fmt.Sprintf("the gap below %d in %s shrinks %d", value, k.Counter, index+1)
}

// spread gives each long gap of a state any length from the gap to the longest.
func (s *System) spread(state []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for _, k := range s.Ranked {
		stored := k.occupancy(c, state)
		offset, offsets := unary{0: circuit.True}, map[int64]unary{}
		for _, v := range stored.Values {
			long := c.And(stored.Lits[v], stored.between(c, v-k.Gap+1, v).Not())
			for i := int64(0); i < k.Up+k.Down && long != circuit.False; i++ {
				offset = offset.add(c, 1, c.And(long, s.input(GapInput, k.GapInputName(v, i)).Not()))
			}
			offsets[v] = offset
		}
		state = k.move(c, state, offsets)
	}
	return state
}

// compress shortens the long gaps of a next state.
func (s *System) compress(next []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for _, k := range s.Ranked {
		stored := k.occupancy(c, next)
		s.Occupied = append(s.Occupied, stored)
		offset, offsets := unary{0: circuit.True}, map[int64]unary{}
		for v := k.Floor + 1; len(stored.Values) > 0 && v <= stored.Values[len(stored.Values)-1]; v++ {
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
func (k *Ranks) move(c *circuit.Circuit, tuples []eval.Conditional, offsets map[int64]unary) (moved []eval.Conditional) {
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
					if k.Has(Column{f.Relation, i}) && arg.Number() == v {
						next.Args[i] = datalog.Int(v + offset)
					}
				}
				if next.Lit != circuit.False {
					place(next, values[1:], v+offset)
				}
			}
		}
		place(f, k.ValuesOf(f), k.Floor)
	}
	return eval.Unite(c, moved)
}
