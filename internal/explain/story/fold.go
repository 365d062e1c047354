package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
)

// Loop is the end of a run, in which the moments of Period rounds repeat from Start on.
type Loop struct {
	Start, Period int
	Varies        bool // some numbers change by a constant in each turn
}

// Line is a part of a moment that the cause prints, with the later ones for which it stands. Most moments
// are one line. A handler that repeats, such as that of a heartbeat, has its own.
type Line struct {
	*Moment
	Again  []*Moment
	Turns  []*Moment // the whole moments in the later turns of the loop
	Varies bool      // some numbers change in Again or, without it, in Turns
}

// minSeries is the fewest moments that show a counter to change by a constant.
const minSeries = 3

// folder finds the repetition in a run.
type folder struct {
	teller       *teller
	story        *Story
	patterns     map[*Moment]pattern
	byPlace      map[place]*Moment
	folded       map[*Moment]bool
	again, turns map[*Moment][]*Moment
}

// fold makes the lines of the run. Repetition is all that they leave out.
func (t *teller) fold() {
	f := &folder{
		teller: t, story: t.story,
		patterns: map[*Moment]pattern{}, byPlace: map[place]*Moment{}, folded: map[*Moment]bool{},
		again: map[*Moment][]*Moment{}, turns: map[*Moment][]*Moment{},
	}
	for _, m := range t.story.Moments {
		f.patterns[m], f.byPlace[place{m.Node, m.Time}] = t.patternOf(m), m
	}
	if t.progress() { // a run without a violation counts too
		f.foldLoop()
	}
	handlers := map[*Moment][]*Moment{}
	series := map[place][]*Moment{} // by node, before and in the loop
	for _, m := range t.story.Moments {
		key := place{node: m.Node}
		if loop := t.story.Loop; loop != nil && m.Time >= loop.Start {
			key.time = loop.Start
		}
		if !f.folded[m] {
			handlers[m] = t.handlersOf(m)
			series[key] = append(series[key], handlers[m]...)
		}
	}
	for _, list := range series {
		for _, h := range list {
			f.patterns[h] = t.patternOf(h)
		}
		f.foldSeries(list)
	}
	for _, m := range t.story.Moments {
		f.addLines(m, handlers[m])
	}
	f.foldSteps()
}

// handlersOf splits a moment into its independent parts. An event is with all steps that read it, and a
// step with those of the same rule or of the same fault.
func (t *teller) handlersOf(m *Moment) []*Moment {
	faulty := func(s *Step) bool { return s.Kind == Fault }
	if m.Restarts || slices.ContainsFunc(m.Steps, faulty) {
		whole := *m
		return []*Moment{&whole}
	}
	var parts []*Moment
	var links [][]any // by part: its steps, and the positions of their rules
	join := func(part *Moment, own []any) {
		for i := len(parts) - 1; i >= 0; i-- {
			if slices.ContainsFunc(own, func(link any) bool { return slices.Contains(links[i], link) }) {
				part, own = t.merged(parts[i], part), append(own, links[i]...)
				parts, links = slices.Delete(parts, i, i+1), slices.Delete(links, i, i+1)
			}
		}
		parts, links = append(parts, part), append(links, own)
	}
	for _, message := range m.Received {
		join(&Moment{Node: m.Node, Time: m.Time, Received: []*Step{message}}, []any{message, message.Tuple.Relation})
	}
	for _, s := range m.Steps {
		own := []any{s}
		for _, c := range s.Causes {
			if slices.Contains(m.Received, c.Step) || slices.Contains(m.Steps, c.Step) {
				own = append(own, c.Step)
			}
		}
		if s.IsChange() {
			own = append(own, s.Tuple.Relation)
		}
		if firing, _ := t.story.Firings(s); firing.Rule != nil && s.Kind != Refusal {
			own = append(own, firing.Rule.Pos)
		}
		join(&Moment{Node: m.Node, Time: m.Time, Steps: []*Step{s}}, own)
	}
	return parts
}

// merged returns the union of two parts of a moment.
func (t *teller) merged(a, b *Moment) *Moment {
	m := *a
	m.Received, m.Steps = slices.Concat(a.Received, b.Received), slices.Concat(a.Steps, b.Steps)
	t.sortSteps(m.Received)
	t.sortSteps(m.Steps)
	return &m
}

// addLines joins the handlers of a moment that repeat in the same rounds, or not at all.
func (f *folder) addLines(m *Moment, handlers []*Moment) {
	var lines []*Line
	for _, h := range handlers {
		if f.folded[h] {
			continue
		}
		again := slices.Clone(f.again[h])
		i := slices.IndexFunc(lines, func(l *Line) bool {
			return slices.EqualFunc(l.Again, again, func(a, b *Moment) bool { return a.Time == b.Time })
		})
		_, varies := f.regular(append([]*Moment{h}, again...)...)
		if turns := f.turns[m]; again == nil && turns != nil {
			_, varies = f.regular(m, turns[0])
		}
		if i < 0 {
			lines = append(lines, &Line{Moment: h, Again: again, Turns: f.turns[m], Varies: varies})
			continue
		}
		lines[i].Varies = lines[i].Varies || varies
		lines[i].Moment = f.teller.merged(lines[i].Moment, h)
		for k, later := range again {
			lines[i].Again[k] = f.teller.merged(lines[i].Again[k], later)
		}
	}
	slices.SortStableFunc(lines, func(a, b *Line) int { return len(a.Again) - len(b.Again) })
	f.story.Lines = append(f.story.Lines, lines...)
}

// regular reports whether some moments have the same shape, and each number changes by a constant from
// one to the next. It also reports whether any number changes.
func (f *folder) regular(moments ...*Moment) (regular, varies bool) {
	first := f.patterns[moments[0]]
	for i, m := range moments {
		p := f.patterns[m]
		if p.shape != first.shape {
			return false, false
		}
		for k, n := range p.numbers {
			if i > 1 && n-first.numbers[k] != i*(f.patterns[moments[1]].numbers[k]-first.numbers[k]) {
				return false, false
			}
			varies = varies || n != first.numbers[k]
		}
	}
	return true, varies
}

func (m *Moment) inConflict() bool {
	return slices.ContainsFunc(m.Steps, func(s *Step) bool { return s.Conflict })
}

// turnsOf returns the moments of a node at intervals of a period, from a moment up to the last round,
// which is incomplete. It returns nil unless they repeat without faults.
func (f *folder) turnsOf(first *Moment, period int) (turns []*Moment, varies bool) {
	for time := first.Time; time < f.story.Violated.Time; time += period {
		m := f.byPlace[place{first.Node, time}]
		if m == nil || f.patterns[m].faulty {
			return nil, false
		}
		turns = append(turns, m)
	}
	regular, varies := f.regular(turns...)
	if !regular || len(turns) < 2 || varies && len(turns) < minSeries {
		return nil, false
	}
	return turns, varies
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

// foldLoop finds the loop that folds the most moments.
func (f *folder) foldLoop() {
	last, most := f.story.Violated.Time, 0
	moments := slices.DeleteFunc(slices.Clone(f.story.Moments), func(m *Moment) bool { return m.Time >= last })
	for i, m := range moments {
		if i > 0 && moments[i-1].Time == m.Time {
			continue
		}
		for period := 1; m.Time+period < last && len(moments)-i > most && f.teller.ctx.Err() == nil; period++ {
			loop := &Loop{Start: m.Time, Period: period}
			if n := f.covered(loop, moments[i:]); n > most {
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
		if end := f.byPlace[place{m.Node, last}]; end != nil && (last-m.Time)%loop.Period == 0 && end.begins(m, varies) {
			turns = append(turns, end)
		}
		f.turns[m] = turns[1:]
		for _, later := range turns[1:] {
			f.folded[later] = !later.inConflict()
		}
	}
}

// begins reports whether the incomplete moment of the last round has only steps of an earlier one.
func (m *Moment) begins(earlier *Moment, varies bool) bool {
	return !slices.ContainsFunc(m.Steps, func(s *Step) bool { return s.Counterpart(earlier, varies) == nil })
}

// Counterpart returns the step of another moment that a step repeats, or nil.
func (s *Step) Counterpart(m *Moment, varies bool) *Step {
	var similar *Step
	for _, other := range m.Steps {
		if other.Kind != s.Kind || other.To != s.To || other.Tuple.Relation != s.Tuple.Relation ||
			other.Delivery.Copy != s.Delivery.Copy || other.Ignored && s.Ignored && other.Trigger.Node != s.Trigger.Node {
			continue
		}
		if slices.Equal(other.Tuple.Args, s.Tuple.Args) {
			return other
		}
		sameStrings := func(v, w datalog.Value) bool { return v == w || v.Type() == datalog.Integer }
		if varies && similar == nil && slices.EqualFunc(other.Tuple.Args, s.Tuple.Args, sameStrings) {
			similar = other
		}
	}
	return similar
}

// foldSeries folds the repetition among the handlers of one node: a counter that changes by a constant
// at regular intervals, or a handler that recurs. A single recurrence is folded only if it comes next,
// and a change only if it is regular, because a reader would otherwise lose track of the state.
func (f *folder) foldSeries(handlers []*Moment) {
	for i, first := range handlers {
		if f.folded[first] || f.teller.ctx.Err() != nil {
			continue
		}
		var equal []*Moment
		counting := []*Moment{first}
		for _, m := range handlers[i+1:] {
			if f.folded[m] || m.Time == first.Time || m.inConflict() {
				continue
			}
			if similar, varies := f.regular(first, m); similar && !varies {
				equal = append(equal, m)
			} else if similar && f.continues(counting, m) {
				counting = append(counting, m)
			}
		}
		next := len(equal) == 1 && !slices.ContainsFunc(handlers, func(h *Moment) bool {
			return first.Time < h.Time && h.Time < equal[0].Time
		})
		if slices.ContainsFunc(first.Steps, (*Step).IsChange) {
			equal = regularPrefix(first, equal)
		}
		if len(counting) >= minSeries && len(counting) > len(equal) {
			f.again[first] = counting[1:]
		} else if len(equal) > 1 || next {
			f.again[first] = equal
		}
		for _, m := range f.again[first] {
			f.folded[m] = true
		}
	}
}

// regularPrefix returns the moments that follow a first one at equal intervals, up to the first that does not.
func regularPrefix(first *Moment, later []*Moment) []*Moment {
	for i, m := range later {
		if m.Time-first.Time != (i+1)*(later[0].Time-first.Time) {
			return later[:i]
		}
	}
	return later
}

// continues reports whether a moment is the next step of a counter.
func (f *folder) continues(series []*Moment, m *Moment) bool {
	if f.patterns[m].faulty || f.patterns[series[0]].faulty {
		return false
	}
	if len(series) == 1 {
		return true
	}
	previous := series[len(series)-2:]
	regular, _ := f.regular(previous[0], previous[1], m)
	return regular && m.Time-previous[1].Time == previous[1].Time-previous[0].Time
}

// foldSteps folds the steps of the folded moments, for the figures. A message stays if a moment that is
// not folded acts on it.
func (f *folder) foldSteps() {
	for _, m := range f.story.Moments {
		for _, later := range f.turns[m] {
			for _, s := range m.Steps {
				f.story.look(s).Period = f.story.Loop.Period
			}
			f.foldInto(m, later, f.story.Loop.Varies)
		}
	}
	for _, l := range f.story.Lines {
		for _, later := range l.Again {
			for _, s := range f.foldInto(l.Moment, later, l.Varies) {
				f.story.look(f.story.look(s).Into).Again = append(f.story.look(f.story.look(s).Into).Again, s)
			}
		}
	}
	for _, m := range f.story.Moments {
		for _, s := range m.Steps {
			for _, c := range s.Causes {
				if f.story.look(s).Into == nil && c.Kind == Message && (c.Arrives == m.Time || s.Kind == Handle) && !f.teller.isRoutine(s) {
					f.story.separate(c.Step)
				}
			}
		}
	}
	f.unfoldInterleaved()
}

// unfoldInterleaved keeps a repeated change if a chart shows single changes of that relation in between.
// Those would otherwise seem to follow each other.
func (f *folder) unfoldInterleaved() {
	type state struct {
		node     string
		relation datalog.RelID
	}
	single := map[state]int{} // the time of the latest such change
	for _, m := range f.story.Moments {
		for _, s := range m.Steps {
			switch key := (state{s.Node, s.Tuple.Relation}); {
			case !s.IsChange() || f.teller.Program.Relations[key.relation].Key == nil:
			case f.story.look(s).Into == nil && len(f.story.look(s).Again) == 0 && f.story.look(s).Period == 0:
				single[key] = s.Time
			case f.story.look(s).Into != nil && single[key] > f.story.look(s).Into.Time:
				f.story.separate(s)
			}
		}
	}
}

// isRoutine reports whether a step only states that a message has no effect, after an equal one has arrived.
func (x *Index) isRoutine(s *Step) bool {
	if !s.Ignored || s.Guard != nil {
		return false
	}
	m := cmp.Or(s.Trigger.Trigger, s.Trigger)
	return slices.ContainsFunc(x.Messages, func(earlier *Step) bool {
		return earlier.Node == m.Node && !earlier.Lost() && earlier.Arrives < m.Arrives && facts.Covers(earlier.Tuple, m.Tuple)
	})
}

// foldInto lets the steps of a moment stand for those of a later one, and returns the latter.
func (f *folder) foldInto(m, later *Moment, varies bool) (folded []*Step) {
	for _, s := range later.Steps {
		if first := s.Counterpart(m, varies); first != nil && !s.Conflict {
			f.story.look(s).Into = first
			if !slices.Equal(first.Tuple.Args, s.Tuple.Args) {
				f.story.look(first).Varies = true
			}
			folded = append(folded, s)
		}
	}
	return folded
}

// Repeats returns the later rounds in which a step recurs with the same tuple.
func (s *Story) Repeats(step *Step) (times []int) {
	for _, m := range s.Moments {
		for _, later := range m.Steps {
			if s.look(later).Into == step && slices.Equal(later.Tuple.Args, step.Tuple.Args) {
				times = append(times, later.Time)
			}
		}
	}
	return times
}
