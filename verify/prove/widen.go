package prove

import (
	"cmp"
	"math"
	"slices"

	"molly/eval/circuit"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// A proof also shows that no run leaves the domains of its timers, counters and channels. So this file can guess
// them: it widens a domain whenever a run escapes, until the values seem to grow forever.

// room returns the number of values after which a counter counts as unbounded.
func (m *model) room() int64 { return int64(min(cmp.Or(m.MaxValues, DefaultMaxValues), math.MaxInt32)) }

// widen extends the domains of timers and counters to cover the values that an execution reached.
func (m *model) widen(escapes []translate.Escape) error {
	limit := m.room()
	raised := map[*translate.Timer]bool{}
	for _, e := range escapes {
		if e.Alive != "" {
			return &aliveError{e.Alive}
		}
		if t := e.Timer; t != nil && !raised[t] {
			raised[t] = true
			tooLate := max(e.Value, t.Bound) >= translate.MaxTime
			lacksRoom := t.Bound-max(t.Least, e.Value, int64(m.LastNamed)) > limit
			if tooLate || lacksRoom {
				if t.Relative != nil {
					return m.growing(t.Columns, obstacle.ManyPastTimes.New())
				}
				return m.growing(t.Columns, &obstacle.Obstacle{Kind: obstacle.LargeValues, Count: max(t.Bound, e.Value)})
			}
			t.Bound = min(max(t.Bound+t.Bound/8, e.Value)+1, translate.MaxTime)
		}
		if k := e.Counter; k != nil && !slices.Contains(k.Values, e.Value) {
			if int64(len(k.Values)) >= m.mostValues(k, limit) {
				return m.outgrown(k, e.Value)
			}
			k.Values = append(k.Values, e.Value)
			slices.Sort(k.Values)
		}
	}
	if i := slices.IndexFunc(escapes, func(e translate.Escape) bool { return e.Crowded != "" }); i >= 0 {
		return m.widenChannels(escapes[i].Crowded)
	}
	return nil
}

// outgrown returns the error for a counter whose domain has no room for another value.
func (m *model) outgrown(k *translate.Counter, value int64) error {
	if value >= k.Values[0] {
		return m.growing(mostSpread(k), obstacle.ManyValues.Above(len(k.Values)))
	}
	err := m.growing(mostSpread(k), obstacle.FallingValues.Above(len(k.Values)))
	err.Cap = "" // a cap is an upper limit
	return err
}

// mostValues returns the size at which the domain of a counter has room for some values beyond its cap.
func (m *model) mostValues(k *translate.Counter, room int64) int64 {
	if k.Ranks != nil {
		return min(k.Ranks.Floor, room) + room*k.Ranks.Gap
	}
	var underCap int64
	for _, c := range k.Columns {
		underCap = max(underCap, m.CappedColumns[c])
	}
	return min(underCap, math.MaxInt64-room) + room
}

// growing completes an obstacle with the relations of some growing columns.
func (m *model) growing(columns []translate.Column, how *obstacle.Obstacle) *UnsupportedError {
	err := &UnsupportedError{Growing: m.StoredNames(columns), times: slices.Contains(columns, m.Clock())}
	if i := slices.IndexFunc(columns, func(c translate.Column) bool { return m.Program.BuiltIn(c.Relation) }); i >= 0 {
		err.Growing = append(err.Growing, m.Program.SourceName(columns[i].Relation))
	} else {
		err.Cap, err.counter, err.model = m.missingCap(columns), &columns[0], m
	}
	if len(err.Growing) == 0 {
		err.Growing = []string{m.Program.SourceName(columns[0].Relation)}
	}
	how.Relations = err.Growing
	err.Reason, err.obstacle = how.Error(), how
	return err
}

// mostSpread returns the columns that may hold at least half of the values. A guard can limit the others.
func mostSpread(k *translate.Counter) []translate.Column {
	count := map[translate.Column]int{}
	for c := range k.Held {
		count[c.Column]++
	}
	wide := slices.DeleteFunc(slices.Clone(k.Columns), func(c translate.Column) bool { return 2*count[c] < len(k.Values) })
	if len(wide) == 0 {
		return k.Columns
	}
	return wide
}

// missingCap returns a relation whose cap would limit some growing columns, or "".
func (m *model) missingCap(columns []translate.Column) string {
	growing := slices.DeleteFunc(slices.Concat(translate.Cycles(m.Program)...), func(c translate.Column) bool {
		return !slices.Contains(columns, c) || m.Capped(c)
	})
	if list := translate.CappableColumns(m.Program, growing).All(); len(list) > 0 {
		return m.Program.SourceName(list[0].Relation)
	}
	return ""
}

// aliveError reports that a rule can look up an old tuple that follows from a column of [translate.Ranking.Dead].
type aliveError struct{ origin string }

func (e *aliveError) Error() string { return "a rule looks up old tuples of " + e.origin }

// widenChannels raises the capacity, because the messages of a relation have exceeded it.
func (m *model) widenChannels(relation string) error {
	// A place in a channel can hold any message, so it costs far more than a value of a counter.
	limit := (cmp.Or(m.MaxValues, DefaultMaxValues) + 1) / 2
	if m.Capacity < max(limit, int(m.Caps[InFlight])) {
		m.Capacity++
		return nil
	}
	crowded := obstacle.ManyInFlight.Above(m.Capacity)
	crowded.Relations = []string{relation}
	err := unsupported(crowded)
	err.Growing, err.Cap = []string{relation}, InFlight
	for _, k := range m.Counters {
		// A counter that has grown with the messages would need a cap anyway, and that often limits them too.
		if len(k.Values) > m.Capacity && !slices.ContainsFunc(k.Columns, m.Capped) {
			err.Cap = cmp.Or(m.growing(mostSpread(k), obstacle.ManyValues.New()).Cap, InFlight)
			break
		}
	}
	return err
}

// fullestOf returns the relation whose messages have the most stamps in a state, and so have piled up.
func fullestOf(k *translate.ChannelStamps, holds func(circuit.Lit) bool) string {
	stamps := map[string][]int64{}
	fullest := k.Messages[0].Relation
	for _, m := range k.Messages {
		if holds(m.Lit) && !slices.Contains(stamps[m.Relation], m.Stamp) {
			stamps[m.Relation] = append(stamps[m.Relation], m.Stamp)
		}
		if len(stamps[m.Relation]) > len(stamps[fullest]) {
			fullest = m.Relation
		}
	}
	return fullest
}
