package story

import (
	"cmp"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// A run is long if its cause would take more than longRun rows of text, at about stepsPerRow steps
// and receipts each. The estimate keeps the slice independent of the wording and of the terminal.
const (
	longRun     = 20
	stepsPerRow = 4
)

// reduce chooses the slice. It drops the refusals that explain nothing, the exchanges that only share a faulty
// link with the derivation and, if the run is still long, all handlers outside the closure that [slicer] computes.
func (b *builder) reduce() {
	s := b.story
	quiet := b.withWithholders(b.withoutIdleRemarks())
	s.Omitted = 0
	same := func(p, q *Moment) bool {
		return slices.Equal(p.Steps, q.Steps) && slices.Equal(p.Received, q.Received)
	}
	if !slices.EqualFunc(quiet, s.Slice, same) {
		b.fold(quiet)
	}
	rows := s.rows((*Moment).size)
	if s.longest == math.MaxInt {
		return
	}
	slice, omitted := b.closure(quiet, rows > s.longest)
	if omitted == 0 {
		return
	}
	b.fold(slice)
	if s.rows((*Moment).size)+1 < rows { // the note on the omitted steps takes a row
		s.Omitted = omitted
	} else {
		b.fold(quiet)
	}
}

func (s *Story) rows(size func(*Moment) int) int {
	rows := len(s.Waits)
	for _, l := range s.Lines {
		rows += (size(l.Moment) + stepsPerRow - 1) / stepsPerRow
	}
	return rows
}

func (m *Moment) size() int { return len(m.Received) + len(m.Steps) }

// LargestGroup is the most like steps of a node and round that are all named. More form a batch.
const LargestGroup = 8

// abridgedSize is like size, but does not grow with a batch.
func (m *Moment) abridgedSize() (size int) {
	type group struct {
		kind     Kind
		from, to string
		relation datalog.RelID
	}
	counts := map[group]int{}
	for _, s := range slices.Concat(m.Received, m.Steps) {
		counts[group{s.Kind, s.Node, s.To, s.Tuple.Relation}]++
	}
	for _, count := range counts {
		size += min(count, LargestGroup)
	}
	return size
}

// Show adds all that a node does in a round to the slice, with the steps on which that depends.
func (s *Story) Show(node string, time int) {
	if at := (place{node, time}); !slices.Contains(s.pinned, at) {
		s.pinned = append(s.pinned, at)
		s.builder.reduce()
	}
}

// SliceAbove slices a counterexample only if it takes more than some rows.
func (s *Story) SliceAbove(rows int) {
	s.longest = rows
	if s.Outcome == nil && s.Violated.Relation != datalog.NoRelation {
		s.builder.reduce()
	}
}

// setSlice replaces the slice, and discards the folds of the previous one.
func (s *Story) setSlice(slice []*Moment) {
	s.Slice = slice
	s.Lines, s.Loop = nil, nil
	for _, m := range append(slices.Clip(s.Moments), &Moment{Steps: s.withholders}) {
		for _, step := range m.Steps {
			l := s.look(step)
			*l = Look{Omitted: true, Marked: l.Marked, Hidden: l.Hidden, Aside: l.Aside, kept: l.kept}
		}
	}
	for _, m := range slice {
		for _, step := range m.Steps {
			s.look(step).Omitted = false
		}
	}
}

// state is a relation at a node.
type state struct {
	node     string
	relation datalog.RelID
	foreign  bool // see [ownParts]
}

// slicer computes a closed set of handlers. With a handler, the set has those on which it depends, and
// every earlier change of the state that it reads or writes. A reader can thus follow each value.
type slicer struct {
	builder *builder
	own     *ownParts
	owner   map[*Step]*Moment
	// writers are the handlers that change some state, by time, without those that keepHistory has kept.
	writers map[state][]*Moment
	kept    map[*Moment]bool
}

// closure returns the closed slice of some moments, and the number of steps and receipts outside it.
// That of a short run has all handlers except the foreign ones, and those of the collateral exchanges.
func (b *builder) closure(moments []*Moment, long bool) (slice []*Moment, omitted int) {
	x := &slicer{builder: b, owner: map[*Step]*Moment{}, writers: map[state][]*Moment{}, kept: map[*Moment]bool{}}
	x.own = b.findOwnParts()
	handlers := make([][]*Moment, len(moments))
	for i, m := range moments {
		handlers[i] = b.handlersOf(m, x.own)
		for _, h := range handlers[i] {
			x.index(h)
		}
	}
	for _, h := range slices.Concat(handlers...) {
		if b.isAnchor(h) {
			x.keep(h)
		}
	}
	for _, wait := range b.story.Waits {
		x.keep(wait.Alone())
	}
	for _, c := range b.story.Conflict {
		x.keepHistory(c.Fact, b.story.Violated.Time)
	}
	if !long {
		x.keepUnaffected(slices.Concat(handlers...))
	}
	for i, m := range moments {
		omitted += m.size()
		if kept := slices.DeleteFunc(handlers[i], func(h *Moment) bool { return !x.kept[h] }); len(kept) > 0 {
			part := b.merged(kept...)
			slice = append(slice, part)
			omitted -= part.size()
		}
	}
	return slice, omitted
}

// Alone returns a moment that has only one step.
func (s *Step) Alone() *Moment { return &Moment{Node: s.Node, Time: s.Time, Steps: []*Step{s}} }

// isAnchor reports whether every slice has a handler.
func (b *builder) isAnchor(h *Moment) bool {
	inLoop := b.story.Loop != nil && h.Time >= b.story.Loop.Start
	matters := func(s *Step) bool {
		faulty := s.Faults != nil && !b.isCollateral(s)
		// Any ignored message can be why a run is stuck. A run that goes wrong mostly ignores stale replies.
		blocks := b.progress() && s.Refusal().Ignored && s.Guard != nil && !b.isIgnoredInLoop(s)
		return s.selected || faulty || blocks || b.story.showsLastChange(s)
	}
	return h.Restarts || inLoop || slices.Contains(b.story.pinned, place{h.Node, h.Time}) ||
		slices.ContainsFunc(h.Steps, matters) || slices.ContainsFunc(h.Received, (*Step).InDerivation)
}

// isIgnoredInLoop reports whether the loop also ignores the messages of a step's link and relation.
func (b *builder) isIgnoredInLoop(ignored *Step) bool {
	loop, message := b.story.Loop, cmp.Or(ignored.Trigger.Trigger, ignored.Trigger)
	inLoop := func(s *Step) bool { return s.Time >= loop.Start && s.Refusal().Ignored && s.failsLike(ignored.Guard) }
	return loop != nil && slices.ContainsFunc(b.byRelation[message.Tuple.Relation], func(m *Step) bool {
		return m.sameChannel(message) && slices.ContainsFunc(b.refusedIn[m], inLoop)
	})
}

func (x *slicer) index(h *Moment) {
	for _, s := range h.Steps {
		x.owner[s] = h
		if s.IsChange() || s.Still().Overrides {
			key := state{x.builder.NodeOf(s.Tuple), s.Tuple.Relation, x.own.isForeign(s.Tuple)}
			x.writers[key] = append(x.writers[key], h)
		}
	}
}

func (x *slicer) keep(h *Moment) {
	if h == nil || x.kept[h] {
		return
	}
	x.kept[h] = true
	for _, m := range h.Received {
		x.keep(x.owner[m])
	}
	for _, s := range h.Steps {
		x.keep(x.owner[s.Trigger])
		for _, c := range s.Causes {
			x.keep(x.owner[c.Step])
		}
		for _, c := range s.Claims() {
			x.keepHistory(c.Fact, h.Time)
		}
	}
	for _, c := range x.builder.story.Reads(h, h.Steps) {
		x.keepHistory(c.Fact, h.Time)
	}
}

// keepHistory keeps the changes of a pattern's relation at its nodes, up to a round.
func (x *slicer) keepHistory(pattern datalog.Fact, until int) {
	nodes := []string{x.builder.NodeOf(pattern)}
	if facts.IsAny(pattern.Args[0]) {
		nodes = append(nodes, x.builder.Run.Nodes()...)
	}
	for _, node := range nodes {
		x.keepWriters(state{node, pattern.Relation, false}, until)
		if x.own.mayBeForeign(pattern) {
			x.keepWriters(state{node, pattern.Relation, true}, until)
		}
	}
}

func (x *slicer) keepWriters(key state, until int) {
	for len(x.writers[key]) > 0 && x.writers[key][0].Time <= until {
		h := x.writers[key][0]
		x.writers[key] = x.writers[key][1:]
		x.keep(h)
	}
}
