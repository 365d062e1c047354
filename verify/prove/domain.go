package prove

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
)

// The state is finite because each column whose values could grow belongs to a timer, which
// saturates, or a counter, whose values or ranks are enumerated. An execution "escapes" if it leaves these
// domains. A proof also shows that none does, so the domains can be guessed and widened on demand.

// counter is a set of columns whose stored values are enumerated.
type counter struct {
	columns []column
	values  []int64       // sorted
	held    map[cell]bool // the values that each column may hold
	ranks   *ranks        // if set, the values are renumbered after each round
}

type cell struct {
	column
	value int64
}

// spread returns the columns that may hold at least half of the values. A guard can limit the others.
func (k *counter) spread() []column {
	count := map[column]int{}
	for c := range k.held {
		count[c.column]++
	}
	wide := slices.DeleteFunc(slices.Clone(k.columns), func(c column) bool { return 2*count[c] < len(k.values) })
	if len(wide) == 0 {
		return k.columns
	}
	return wide
}

// escape is the condition that a round leaves the assumed finite domains: it needs a new counter
// value, a higher timer bound, a larger capacity, or a tuple that was dropped as dead.
type escape struct {
	lit     circuit.Lit
	counter *counter
	timer   *timer
	channel *channelStamps
	alive   string // the column of [Ranking.Dead] whose old tuples a rule looks up
	crowded string // the relation that fills the channel, once the escape is reached
	value   int64  // the new value, or the largest one with which the timer is compared
}

// UnsupportedError reports that a program has no exact finite model.
type UnsupportedError struct {
	Reason  string
	Growing []string // relations whose values kept growing
	Cap     string   // a relation whose cap would limit them, or ""

	falling bool // the values decrease
	times   bool // the growing values derive from the clock
	// counter is one of the growing columns if it is not a time, and model has found that it grows.
	counter *column
	model   *model
}

func (e *UnsupportedError) Error() string { return e.Reason }

func unsupported(format string, args ...any) *UnsupportedError {
	return &UnsupportedError{Reason: fmt.Sprintf(format, args...)}
}

var errNoDeadlines = unsupported("the program's times cannot be made relative to now")

// classify assigns each column that can grow to a saturating timer or an enumerated counter.
func (m *model) classify() error {
	p := m.program
	all := cycles(p)
	if err := m.resolveCaps(slices.Concat(all...)); err != nil {
		return err
	}
	for _, k := range m.ranked {
		m.counters = append(m.counters, &counter{columns: k.columns, held: map[cell]bool{}, ranks: k})
		all = slices.DeleteFunc(all, func(cycle []column) bool { return slices.ContainsFunc(cycle, k.has) })
	}
	for _, c := range []column{{p.Now, 1}, {p.Crash, 2}, {p.Outage, 2}, {p.Outage, 3}} {
		if c.relation == datalog.NoRelation {
			continue
		}
		if c.relation == p.Now && m.relativeTimes {
			t := newDeadlines(p)
			if t == nil || m.needsTwin() {
				return errNoDeadlines
			}
			m.timers = append(m.timers, t)
			all = slices.DeleteFunc(all, func(cycle []column) bool { return slices.ContainsFunc(cycle, t.has) })
			continue
		}
		t, r := newTimer(p, []column{c})
		if t == nil {
			name := p.Relations[c.relation].Name
			err := unsupported("the times in %s grow without bound, and the rule at %s depends on their exact values", name, r.Pos.Short())
			err.Growing, err.times = []string{name}, c.relation == p.Now
			return err
		}
		m.addTimer(t)
	}
	for _, cycle := range all {
		if t, _ := newTimer(p, cycle); t != nil && !slices.ContainsFunc(t.columns, m.capped) {
			m.addTimer(t)
		}
	}
	for _, cycle := range all {
		if m.timerOf(cycle[0]) == nil {
			m.counters = append(m.counters, &counter{columns: cycle, held: map[cell]bool{}})
		}
	}
	for _, t := range m.timers {
		if slices.ContainsFunc(t.columns, m.capped) {
			return unsupported("a cap cannot limit a value that comes from now, crash or outage")
		}
		for _, c := range t.columns { // the invariant compares tuples too
			if t.relative != nil {
				break
			} else if c.relation == p.Pre || c.relation == p.Post {
				t.compare(column{p.Pre, c.index}, column{p.Post, c.index})
			} else if p.JudgesPersistence() && slices.Contains(p.Persistent, c.relation) {
				t.compare(c, c)
			}
		}
	}
	return nil
}

// addTimer adds a timer, merged with those that share a column with it.
func (m *model) addTimer(t *timer) {
	m.timers = slices.DeleteFunc(m.timers, func(other *timer) bool {
		shared := slices.ContainsFunc(other.columns, t.has)
		if shared {
			t, _ = newTimer(m.program, slices.Concat(other.columns, slices.DeleteFunc(t.columns, other.has)))
		}
		return shared
	})
	m.timers = append(m.timers, t)
}

func (m *model) timerOf(c column) *timer {
	for _, t := range m.timers {
		if t.has(c) {
			return t
		}
	}
	return nil
}

// lastTime returns the value at which a built-in time saturates; 1 if the program lacks it.
func (m *model) lastTime(relation datalog.RelID, index int) int {
	if relation == datalog.NoRelation {
		return 1
	}
	return int(m.timerOf(column{relation, index}).bound)
}

// sourceNames returns the relations that some columns belong to or serve, each once.
func (m *model) sourceNames(columns []column) (names []string) {
	for _, c := range columns {
		if name := m.program.SourceName(c.relation); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// storedNames is sourceNames for the columns whose values reach a later round.
func (m *model) storedNames(columns []column) []string {
	return m.sourceNames(slices.DeleteFunc(slices.Clone(columns), func(c column) bool {
		return !stored(m.program, c.relation)
	}))
}

// endBeyondHeldCaps leaves a round without a successor if an overwritable column exceeds its cap.
func (s *system) endBeyondHeldCaps(round *eval.Round) {
	for _, c := range s.heldCaps {
		for _, f := range round.Tuples(c.relation) {
			if f.Args[c.index].Number() > s.caps[c] {
				s.Enabled = s.Circuit.And(s.Enabled, s.Circuit.Or(f.Lit.Not(), s.capsLifted()))
			}
		}
	}
}

// confine saturates the timers of a next state, and removes the tuples that exceed a cap or have a
// counter value outside its assumed domain.
func (s *system) confine(next []eval.Conditional) []eval.Conditional {
	c := s.Circuit
	for i, f := range next {
		for j, v := range f.Args {
			if limit, capped := s.caps[column{f.Relation, j}]; capped && v.Number() > limit {
				s.Enabled = c.And(s.Enabled, c.Or(f.Lit.Not(), s.capsLifted()))
				next[i].Lit = c.And(f.Lit, s.capsLifted())
			}
		}
	}
	for i, f := range next {
		for j, v := range f.Args {
			at, n := column{f.Relation, j}, v.Number()
			if t := s.timerOf(at); t != nil && t.relative == nil && n > t.bound {
				f.Args[j] = datalog.Int(t.bound)
				if n > maxSaturated {
					s.escapes = append(s.escapes, escape{lit: f.Lit, timer: t, value: n})
				}
			}
			for _, k := range s.counters {
				if !slices.Contains(k.columns, at) {
					continue
				}
				k.held[cell{at, n}] = true
				if !slices.Contains(k.values, n) {
					s.escapes = append(s.escapes, escape{lit: c.And(f.Lit, s.Enabled), counter: k, value: n})
					next[i].Lit = circuit.False
				}
			}
		}
	}
	if s.relativeTimes {
		next = s.age(s.timerOf(column{s.program.Now, 1}), next)
	}
	return eval.Unite(c, next)
}

// guardComparisons treats each comparison that saturation could change as leaving the domains.
func (s *system) guardComparisons(rounds ...*eval.Round) {
	for _, t := range s.timers {
		for _, pair := range t.compared {
			e := escape{lit: circuit.True, timer: t}
			for _, side := range pair {
				var large []circuit.Lit
				for _, f := range s.readable(side.relation, rounds) {
					if n := f.Args[side.index].Number(); n >= t.bound {
						large = append(large, f.Lit)
						if s.timerOf(side) == nil && s.program.Relations[side.relation].Choice == nil {
							e.value = max(e.value, n)
						}
					}
				}
				e.lit = s.Circuit.And(e.lit, s.Circuit.Or(large...))
			}
			s.escapes = append(s.escapes, e)
		}
	}
}

// readable returns a relation's current tuples and those saved for atoms with an absolute time.
func (s *system) readable(relation datalog.RelID, rounds []*eval.Round) (list []eval.Conditional) {
	for _, r := range rounds {
		list = append(list, r.Tuples(relation)...)
	}
	for _, v := range s.variables {
		if v.tuple != nil && v.tuple.At > 0 && v.tuple.Relation == relation {
			list = append(list, eval.Conditional{Args: v.tuple.Args, Lit: s.get(v.name)})
		}
	}
	return list
}

// room returns the number of values after which a counter counts as unbounded.
func (m *model) room() int64 { return int64(min(cmp.Or(m.MaxValues, DefaultMaxValues), math.MaxInt32)) }

// widen extends the domains of timers and counters to cover the values that an execution reached.
func (m *model) widen(escapes []escape) error {
	limit := m.room()
	raised := map[*timer]bool{}
	for _, e := range escapes {
		if e.alive != "" {
			return &aliveError{e.alive}
		}
		if t := e.timer; t != nil && !raised[t] {
			raised[t] = true
			if e.value >= maxTime || t.bound >= maxTime || t.bound-max(t.least, e.value, int64(m.lastNamed)) > limit {
				if t.relative != nil {
					return m.growing(t.columns, "hold too many different past times")
				}
				return m.growing(t.columns, fmt.Sprintf("reach %d", max(t.bound, e.value)))
			}
			t.bound = min(max(t.bound+t.bound/8, e.value)+1, maxTime)
		}
		if k := e.counter; k != nil && !slices.Contains(k.values, e.value) {
			if int64(len(k.values)) >= m.mostValues(k, limit) {
				err := m.growing(k.spread(), fmt.Sprintf("take more than %d values", len(k.values)))
				if e.value < k.values[0] { // a cap is an upper limit
					err.Cap, err.falling, err.Reason = "", true, strings.Replace(err.Reason, "may grow", "may fall", 1)
				}
				return err
			}
			k.values = append(k.values, e.value)
			slices.Sort(k.values)
		}
	}
	if i := slices.IndexFunc(escapes, func(e escape) bool { return e.crowded != "" }); i >= 0 {
		return m.widenChannels(escapes[i].crowded)
	}
	return nil
}

// mostValues returns the size at which the domain of a counter has room for some values beyond its cap.
func (m *model) mostValues(k *counter, room int64) int64 {
	if k.ranks != nil {
		return min(k.ranks.floor, room) + room*k.ranks.Gap
	}
	var underCap int64
	for _, c := range k.columns {
		underCap = max(underCap, m.caps[c])
	}
	return min(underCap, math.MaxInt64-room) + room
}

func (m *model) growing(columns []column, how string) *UnsupportedError {
	err := &UnsupportedError{Growing: m.storedNames(columns), times: slices.Contains(columns, column{m.program.Now, 1})}
	if i := slices.IndexFunc(columns, func(c column) bool { return m.program.BuiltIn(c.relation) }); i >= 0 {
		err.Growing = append(err.Growing, m.program.SourceName(columns[i].relation))
	} else {
		err.Cap, err.counter, err.model = m.missingCap(columns), &columns[0], m
	}
	if len(err.Growing) == 0 {
		err.Growing = []string{m.program.SourceName(columns[0].relation)}
	}
	err.Reason = fmt.Sprintf("the integers in %s %s and may grow without bound", strings.Join(err.Growing, ", "), how)
	return err
}
