package story

import "slices"

// Loop is the end of a run, in which the moments of Period rounds repeat from Start on.
type Loop struct {
	Start, Period int
	Varies        bool // some numbers change by a constant in each turn
}

// maxLoopComparisons ends the search for a loop, which is quadratic in the length of a run without one.
const maxLoopComparisons = 1_000_000

// foldLoop finds the loop that folds the most moments, from the shortest period on.
func (f *folder) foldLoop() {
	last, most := f.story.Violated.Time, 0
	moments := slices.DeleteFunc(slices.Clone(f.story.Slice), func(m *Moment) bool { return m.Time >= last })
	from := func(time int) []*Moment {
		i, _ := slices.BinarySearchFunc(moments, time, func(m *Moment, time int) int { return m.Time - time })
		return moments[i:]
	}
	// No loop folds its first turn, so a longer period soon cannot win.
	for period := 1; len(from(period+1)) > most && f.builder.ctx.Err() == nil; period++ {
		if f.loopComparisons > maxLoopComparisons {
			break
		}
		if turns := from(f.periodicSince(period)); len(turns) > 0 {
			loop := &Loop{Start: turns[0].Time, Period: period}
			if n := f.covered(loop, turns); n > most {
				f.story.Loop, most = loop, n
			}
		}
	}
	loop := f.story.Loop
	for _, m := range moments {
		if loop == nil || m.Time < loop.Start || m.Time >= loop.Start+loop.Period {
			continue
		}
		turns, varies := f.turnsOf(m, loop.Period)
		if end := f.byPlace[place{m.Node, last}]; end != nil &&
			(last-m.Time)%loop.Period == 0 && end.begins(m, varies) {
			turns = append(turns, end)
		}
		f.turns[m] = turns[1:]
		for _, later := range turns[1:] {
			f.folded[later] = !later.InConflict()
		}
	}
}

// periodicSince returns the first round from which every node repeats its moments with a period.
func (f *folder) periodicSince(period int) int {
	last := f.story.Violated.Time
	for time := last - period - 1; time >= 1; time-- {
		for _, node := range append([]string{""}, f.story.Run.Nodes()...) {
			var turns []*Moment
			for later := time; later < last && len(turns) < minSeries; later += period {
				turns = append(turns, f.byPlace[place{node, later}])
			}
			if turns[0] == nil && turns[1] == nil {
				continue
			}
			if slices.Contains(turns, nil) || f.patterns[turns[0]].disturbed {
				return time + 1
			}
			f.loopComparisons++
			if regular, _ := f.regular(turns...); !regular {
				return time + 1
			}
		}
	}
	return 1
}

// covered returns how many moments a loop folds, or 0 if the run does not end with it.
func (f *folder) covered(loop *Loop, moments []*Moment) (folded int) {
	total := 0
	for _, m := range moments {
		if m.Time < loop.Start+loop.Period {
			turns, varies := f.turnsOf(m, loop.Period)
			if turns == nil {
				return 0
			}
			total, folded, loop.Varies = total+len(turns), folded+len(turns)-1, loop.Varies || varies
		}
	}
	if total < len(moments) {
		return 0
	}
	return folded
}

// turnsOf returns the moments of a node at intervals of a period, from a moment up to the last round,
// which is incomplete. It returns nil unless they repeat without faults.
func (f *folder) turnsOf(first *Moment, period int) (turns []*Moment, varies bool) {
	for time := first.Time; time < f.story.Violated.Time; time += period {
		m := f.byPlace[place{first.Node, time}]
		if m == nil || f.patterns[m].disturbed {
			return nil, false
		}
		turns = append(turns, m)
	}
	regular, varies := f.regular(turns...)
	if !regular || len(turns) < 2 || (varies && len(turns) < minSeries) {
		return nil, false
	}
	return turns, varies
}

// begins reports whether the incomplete moment of the last round has only steps of an earlier one.
func (m *Moment) begins(earlier *Moment, varies bool) bool {
	return !slices.ContainsFunc(m.Steps, func(s *Step) bool { return s.Counterpart(earlier, varies) == nil })
}
