package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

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
	builder      *builder
	story        *Story
	patterns     map[*Moment]pattern
	byPlace      map[place]*Moment
	folded       map[*Moment]bool
	again, turns map[*Moment][]*Moment

	loopComparisons int
}

// fold makes the lines of a slice. Repetition is all that they leave out.
func (b *builder) fold(slice []*Moment) {
	b.story.setSlice(slice)
	f := &folder{
		builder: b, story: b.story,
		patterns: map[*Moment]pattern{}, byPlace: map[place]*Moment{}, folded: map[*Moment]bool{},
		again: map[*Moment][]*Moment{}, turns: map[*Moment][]*Moment{},
	}
	for _, m := range b.story.Slice {
		f.patterns[m], f.byPlace[place{m.Node, m.Time}] = b.patternOf(m), m
	}
	if b.progress() { // a run without a violation counts too
		f.foldLoop()
	}
	handlers := map[*Moment][]*Moment{}
	series := map[place][]*Moment{} // by node, before and in the loop
	for _, m := range b.story.Slice {
		key := place{node: m.Node}
		if loop := b.story.Loop; loop != nil && m.Time >= loop.Start {
			key.time = loop.Start
		}
		if !f.folded[m] {
			handlers[m] = b.handlersOf(m, &ownParts{})
			series[key] = append(series[key], handlers[m]...)
		}
	}
	for _, list := range series {
		for _, h := range list {
			f.patterns[h] = b.patternOf(h)
		}
		f.foldSeries(list)
	}
	for _, m := range b.story.Slice {
		f.addLines(m, handlers[m])
	}
	f.foldSteps()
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
		_, varies := f.counts(append([]*Moment{h}, again...)...)
		if turns := f.turns[m]; again == nil && turns != nil {
			_, varies = f.regular(m, turns[0])
			varies = varies && !f.recursInEach(h, turns)
		}
		if i < 0 {
			lines = append(lines, &Line{Moment: h, Again: again, Turns: f.turns[m], Varies: varies})
			continue
		}
		lines[i].Varies = lines[i].Varies || varies
		lines[i].Moment = f.builder.merged(lines[i].Moment, h)
		for k, later := range again {
			lines[i].Again[k] = f.builder.merged(lines[i].Again[k], later)
		}
	}
	slices.SortStableFunc(lines, func(a, b *Line) int { return len(a.Again) - len(b.Again) })
	f.story.Lines = append(f.story.Lines, lines...)
}

// recursInEach reports whether each complete turn has a handler with the same numbers. A timer can do so
// although the heartbeat of the same moment counts up.
func (f *folder) recursInEach(handler *Moment, turns []*Moment) bool {
	own := f.patterns[handler]
	isEqual := func(other *Moment) bool {
		p := f.builder.patternOf(other)
		return p.shape == own.shape && slices.Equal(p.numbers, own.numbers)
	}
	for _, later := range turns {
		isComplete := later.Time < f.story.Violated.Time
		if isComplete && !slices.ContainsFunc(f.builder.handlersOf(later, &ownParts{}), isEqual) {
			return false
		}
	}
	return true
}

// regular reports whether some moments have the same shape, and each number changes by a constant from
// one to the next. It also reports whether any number changes.
func (f *folder) regular(moments ...*Moment) (regular, varies bool) {
	return f.regularIn(len(f.patterns[moments[0]].numbers), moments)
}

// counts is like regular, but ignores the numbers of the state that the moments only read. That state has its own
// lines, and a slow counter in it would cut the series of a fast one into many pieces.
func (f *folder) counts(moments ...*Moment) (regular, varies bool) {
	regular, varies = f.regular(moments...)
	if regular {
		return regular, varies
	}
	regular, varies = f.regularIn(f.patterns[moments[0]].own, moments)
	return regular && varies, varies
}

// regularIn is regular for the first numbers of some moments.
func (f *folder) regularIn(numbers int, moments []*Moment) (regular, varies bool) {
	first := f.patterns[moments[0]]
	for i, m := range moments {
		p := f.patterns[m]
		if p.shape != first.shape {
			return false, false
		}
		for k, n := range p.numbers[:numbers] {
			if i > 1 && n-first.numbers[k] != i*(f.patterns[moments[1]].numbers[k]-first.numbers[k]) {
				return false, false
			}
			varies = varies || n != first.numbers[k]
		}
	}
	return true, varies
}

// InConflict reports whether a moment has a step of the conflict.
func (m *Moment) InConflict() bool {
	return slices.ContainsFunc(m.Steps, func(s *Step) bool { return s.Conflict })
}

// Counterpart returns the step of another moment that a step repeats, or nil.
func (s *Step) Counterpart(m *Moment, varies bool) *Step {
	var similar *Step
	for _, other := range m.Steps {
		if !s.resembles(other) {
			continue
		}
		if slices.Equal(other.Subject().Args, s.Subject().Args) {
			return other
		}
		if varies && similar == nil {
			similar = other
		}
	}
	return similar
}

// resembles reports whether two steps differ at most in their rounds and numbers.
func (s *Step) resembles(other *Step) bool {
	if other.Kind != s.Kind || other.To != s.To || other.Subject().Relation != s.Subject().Relation ||
		other.Message().Delivery.Copy != s.Message().Delivery.Copy ||
		(other.Refusal().Ignored && s.Refusal().Ignored && other.Trigger.Node != s.Trigger.Node) {
		return false
	}
	sameStrings := func(v, w datalog.Value) bool { return v == w || v.Type() == datalog.Integer }
	return slices.EqualFunc(other.Subject().Args, s.Subject().Args, sameStrings)
}

// foldSeries folds the repetition among the handlers of one node: a counter that changes by a constant
// at regular intervals, or a handler that recurs. A single recurrence is folded only if it comes next,
// and a change only if it is regular, because a reader would otherwise lose track of the state.
func (f *folder) foldSeries(handlers []*Moment) {
	// Both maps have only the handlers after the current one.
	byShape, byText := map[string][]*Moment{}, map[string][]*Moment{}
	for _, h := range handlers {
		p := f.patterns[h]
		byShape[p.shape] = append(byShape[p.shape], h)
		byText[p.text()] = append(byText[p.text()], h)
	}
	for i, first := range handlers {
		shape, text := f.patterns[first].shape, f.patterns[first].text()
		byShape[shape], byText[text] = byShape[shape][1:], byText[text][1:]
		if f.folded[first] || f.builder.ctx.Err() != nil {
			continue
		}
		equal := slices.DeleteFunc(slices.Clone(byText[text]), func(m *Moment) bool { return !f.canFold(first, m) })
		counting := f.counterFrom(first, byShape[shape])
		following := slices.IndexFunc(handlers[i:], func(h *Moment) bool { return h.Time > first.Time })
		next := len(equal) == 1 && handlers[i+following].Time == equal[0].Time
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

func (f *folder) canFold(first, later *Moment) bool {
	return !f.folded[later] && later.Time > first.Time && !later.InConflict()
}

// counterFrom returns a handler, and those among some later ones of its shape that continue its counter.
func (f *folder) counterFrom(first *Moment, similar []*Moment) []*Moment {
	series := []*Moment{first}
	for _, m := range similar {
		if n := len(series); n > 1 && m.Time-series[n-1].Time > series[1].Time-first.Time {
			break // the next step is overdue
		}
		if _, varies := f.regular(first, m); varies && f.canFold(first, m) && f.continues(series, m) {
			series = append(series, m)
		}
	}
	return series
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
	regular, _ := f.counts(previous[0], previous[1], m)
	return regular && m.Time-previous[1].Time == previous[1].Time-previous[0].Time
}

// foldSteps folds the steps of the folded moments, for the figures. A message stays if a moment that is
// not folded acts on it.
func (f *folder) foldSteps() {
	for _, m := range f.story.Slice {
		for _, later := range f.turns[m] {
			for _, s := range m.Steps {
				f.story.look(s).Period = f.story.Loop.Period
			}
			for _, s := range f.foldInto(m, later, f.story.Loop.Varies) {
				first := f.story.look(f.story.look(s).Into)
				first.turns = append(first.turns, s)
			}
		}
	}
	for _, l := range f.story.Lines {
		if l.Varies {
			f.foldCounting(l)
			continue
		}
		for _, later := range l.Again {
			for _, s := range f.foldInto(l.Moment, later, false) {
				f.story.addRepetition(f.story.look(s).Into, s)
			}
		}
	}
	for _, m := range f.story.Slice {
		for _, s := range m.Steps {
			for _, c := range s.Causes {
				if f.story.look(s).Into == nil && c.Kind == Message &&
					(c.Message().Arrives == m.Time || s.Kind == Handle) && !f.builder.isRoutine(s) {
					f.separateWithInputs(c.Step)
				}
			}
		}
	}
	f.unfoldInterleaved()
}

// separateWithInputs lets a message stand for itself, and also the inputs that make its node send it.
func (f *folder) separateWithInputs(m *Step) {
	f.story.separate(m)
	for _, c := range m.Causes {
		if c.Kind == Input && c.Time == m.Time {
			f.story.separate(c.Step)
		}
	}
}

// unfoldInterleaved keeps a repeated change if a chart shows single changes of that relation in between.
// Those would otherwise seem to follow each other.
func (f *folder) unfoldInterleaved() {
	single := map[state]int{} // the time of the latest such change
	for _, m := range f.story.Slice {
		for _, s := range m.Steps {
			switch key := (state{node: s.Node, relation: s.Tuple.Relation}); {
			case !s.IsChange() || f.builder.Program.Relations[key.relation].Key == nil:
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
	if !s.Refusal().Ignored || s.Guard != nil {
		return false
	}
	m := cmp.Or(s.Trigger.Trigger, s.Trigger)
	return x.firstArrivals[m.sentAs(0)] < m.Message().Arrives
}

// foldInto lets the steps of a moment stand for those of a later one, and returns the latter.
func (f *folder) foldInto(m, later *Moment, varies bool) (folded []*Step) {
	for _, s := range later.Steps {
		if first := s.Counterpart(m, varies); first != nil && !s.Conflict && !f.story.Look(s).kept {
			f.story.look(s).Into = first
			if !first.hasValuesOf(s) {
				f.story.look(first).Varies = true
			}
			folded = append(folded, s)
		}
	}
	return folded
}

// hasValuesOf reports whether the label of a step has the same values as that of another of its kind.
func (s *Step) hasValuesOf(other *Step) bool {
	sameValue := func(a, b facts.Variable) bool { return a.Value == b.Value }
	sameGuard := func(a, b *facts.Guard) bool {
		return slices.Equal(a.Tuple.Args, b.Tuple.Args) && slices.EqualFunc(a.Variables, b.Variables, sameValue)
	}
	return slices.Equal(s.Subject().Args, other.Subject().Args) &&
		(s.Kind != Refusal || slices.EqualFunc(s.guards(), other.guards(), sameGuard))
}
