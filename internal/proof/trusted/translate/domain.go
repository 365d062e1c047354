package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/obstacle"
)

// The state is finite because each column whose values could grow belongs to a timer, which
// saturates, or a counter, whose values or ranks are enumerated. An execution "escapes" if it leaves these
// domains. A proof also shows that none does, so the domains can be guessed and widened on demand.

// Counter is a set of columns whose stored values are enumerated.
type Counter struct {
	Columns []Column
	Values  []int64       // sorted
	Held    map[Cell]bool // the values that each column may hold
	Ranks   *Ranks        // if set, the values are renumbered after each round
}

// Cell is a value in a column.
type Cell struct {
	Column
	value int64
}

// Escape is the condition that a round leaves the assumed finite domains: it needs a new counter
// value, a higher timer bound, a larger capacity, or a tuple that was dropped as dead.
type Escape struct {
	Lit     circuit.Lit
	Counter *Counter
	Timer   *Timer
	Channel *ChannelStamps
	Alive   string // the column of [Ranking.Dead] whose old tuples a rule looks up
	Crowded string // the relation that fills the channel, once the escape is reached
	Value   int64  // the new value, or the largest one with which the timer is compared
}

// classify assigns each column that can grow to a saturating timer or an enumerated counter.
func (m *Model) classify() error {
	p := m.Program
	all := Cycles(p)
	if err := m.resolveCaps(slices.Concat(all...)); err != nil || m.OnlyCaps {
		return err
	}
	for _, k := range m.Ranked {
		m.Counters = append(m.Counters, &Counter{Columns: k.Columns, Held: map[Cell]bool{}, Ranks: k})
		all = slices.DeleteFunc(all, func(cycle []Column) bool { return slices.ContainsFunc(cycle, k.Has) })
	}
	for _, c := range []Column{{p.Now, 1}, {p.Crash, 2}, {p.Outage, 2}, {p.Outage, 3}} {
		if c.Relation == datalog.NoRelation {
			continue
		}
		if c.Relation == p.Now && m.RelativeTimes {
			t := newDeadlines(p)
			if t == nil || m.NeedsTwin() {
				return obstacle.NoDeadlines.New()
			}
			m.Timers = append(m.Timers, t)
			all = slices.DeleteFunc(all, func(cycle []Column) bool { return slices.ContainsFunc(cycle, t.Has) })
			continue
		}
		t, r := newTimer(p, []Column{c})
		if t == nil {
			name := p.Relations[c.Relation].Name
			return &obstacle.Obstacle{Kind: obstacle.ExactTimes, Relations: []string{name}, Pos: r.Pos}
		}
		m.addTimer(t)
	}
	for _, cycle := range all {
		if t, _ := newTimer(p, cycle); t != nil && !slices.ContainsFunc(t.Columns, m.Capped) {
			m.addTimer(t)
		}
	}
	for _, cycle := range all {
		if m.TimerOf(cycle[0]) == nil {
			m.Counters = append(m.Counters, &Counter{Columns: cycle, Held: map[Cell]bool{}})
		}
	}
	for _, t := range m.Timers {
		if slices.ContainsFunc(t.Columns, m.Capped) {
			return obstacle.CappedTime.New()
		}
		for _, c := range t.Columns { // the invariant compares tuples too
			if t.Relative != nil {
				break
			} else if c.Relation == p.Pre || c.Relation == p.Post {
				t.compare(Column{p.Pre, c.Index}, Column{p.Post, c.Index})
			} else if p.JudgesPersistence() && slices.Contains(p.Persistent, c.Relation) {
				t.compare(c, c)
			}
		}
	}
	return nil
}

// addTimer adds a timer, merged with those that share a column with it.
func (m *Model) addTimer(t *Timer) {
	m.Timers = slices.DeleteFunc(m.Timers, func(other *Timer) bool {
		shared := slices.ContainsFunc(other.Columns, t.Has)
		if shared {
			t, _ = newTimer(m.Program, slices.Concat(other.Columns, slices.DeleteFunc(t.Columns, other.Has)))
		}
		return shared
	})
	m.Timers = append(m.Timers, t)
}

// Clock returns the column of the time in now.
func (m *Model) Clock() Column { return Column{m.Program.Now, 1} }

// TimerOf returns the timer of a column, or nil.
func (m *Model) TimerOf(c Column) *Timer {
	for _, t := range m.Timers {
		if t.Has(c) {
			return t
		}
	}
	return nil
}

// lastTime returns the value at which a built-in time saturates; 1 if the program lacks it.
func (m *Model) lastTime(relation datalog.RelID, index int) int {
	if relation == datalog.NoRelation {
		return 1
	}
	return int(m.TimerOf(Column{relation, index}).Bound)
}

// sourceNames returns the relations that some columns belong to or serve, each once.
func (m *Model) sourceNames(columns []Column) (names []string) {
	for _, c := range columns {
		if name := m.Program.SourceName(c.Relation); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// StoredNames is sourceNames for the columns whose values reach a later round.
func (m *Model) StoredNames(columns []Column) []string {
	return m.sourceNames(slices.DeleteFunc(slices.Clone(columns), func(c Column) bool {
		return !stored(m.Program, c.Relation)
	}))
}

// endBeyondHeldCaps leaves a round without a successor if an overwritable column exceeds its cap.
func (s *System) endBeyondHeldCaps(round *eval.Round) {
	for _, c := range s.HeldCaps {
		for _, f := range round.Tuples(c.Relation) {
			if f.Args[c.Index].Number() > s.CappedColumns[c] {
				s.Enabled = s.Circuit.And(s.Enabled, s.Circuit.Or(f.Lit.Not(), s.capsLifted()))
			}
		}
	}
}

// confine saturates the timers of a next state, and removes the tuples that exceed a cap or have a
// counter value outside its assumed domain.
func (s *System) confine(next []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for i, f := range next {
		for j, v := range f.Args {
			if limit, capped := s.CappedColumns[Column{f.Relation, j}]; capped && v.Number() > limit {
				s.Enabled = c.And(s.Enabled, c.Or(f.Lit.Not(), s.capsLifted()))
				next[i].Lit = c.And(f.Lit, s.capsLifted())
			}
		}
	}
	for i, f := range next {
		for j, v := range f.Args {
			at, n := Column{f.Relation, j}, v.Number()
			if t := s.TimerOf(at); t != nil && t.Relative == nil && n > t.Bound {
				f.Args[j] = datalog.Int(t.Bound)
				if n > maxSaturated {
					s.Escapes = append(s.Escapes, Escape{Lit: f.Lit, Timer: t, Value: n})
				}
			}
			for _, k := range s.Counters {
				if !slices.Contains(k.Columns, at) {
					continue
				}
				k.Held[Cell{at, n}] = true
				if !slices.Contains(k.Values, n) {
					s.Escapes = append(s.Escapes, Escape{Lit: c.And(f.Lit, s.Enabled), Counter: k, Value: n})
					next[i].Lit = circuit.False
				}
			}
		}
	}
	if s.RelativeTimes {
		next = s.age(s.TimerOf(s.Clock()), next)
	}
	return eval.Unite(c, next)
}

// guardComparisons treats each comparison that saturation could change as leaving the domains.
func (s *System) guardComparisons(rounds ...*eval.Round) {
	for _, t := range s.Timers {
		for _, pair := range t.Compared {
			e := Escape{Lit: circuit.True, Timer: t}
			for _, side := range pair {
				var large []circuit.Lit
				for _, f := range s.readable(side.Relation, rounds) {
					if n := f.Args[side.Index].Number(); n >= t.Bound {
						large = append(large, f.Lit)
						if s.TimerOf(side) == nil && s.Program.Relations[side.Relation].Choice == nil {
							e.Value = max(e.Value, n)
						}
					}
				}
				e.Lit = s.Circuit.And(e.Lit, s.Circuit.Or(large...))
			}
			s.Escapes = append(s.Escapes, e)
		}
	}
}

// readable returns a relation's current tuples and those saved for atoms with an absolute time.
func (s *System) readable(relation datalog.RelID, rounds []*eval.Round) (list []eval.Conditional) {
	for _, r := range rounds {
		list = append(list, r.Tuples(relation)...)
	}
	for _, v := range s.Variables {
		if v.Tuple != nil && v.Tuple.At > 0 && v.Tuple.Relation == relation {
			list = append(list, eval.Conditional{Args: v.Tuple.Args, Lit: s.Get(v.Name)})
		}
	}
	return list
}
