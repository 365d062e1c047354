package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/facts"
)

// leastPrefix is the fewest rounds with steps that a panel omits. The note on them takes the room of one.
const leastPrefix = 2

// sameAs reports whether a step of another run is the same, in the same round.
func (s *Step) sameAs(other *Step) bool {
	return s.Kind == other.Kind && s.Node == other.Node && s.Time == other.Time && s.Tuple.Equal(other.Tuple) &&
		s.Timeout().Timer == other.Timeout().Timer
}

// isFaulty reports whether a step is a fault, or a message that one hits.
func (s *Step) isFaulty() bool {
	return s.Late() || slices.ContainsFunc(s.Faults, func(f failure.Fault) bool { return f.Kind.IsFault() })
}

// omitPrefix drops the rounds in which the run does only what the first panel shows.
func (p *Panel) omitPrefix(first *Panel) {
	from := p.Run.EOT()
	for _, f := range slices.Concat(p.Run.Scenario, first.Run.Scenario) {
		if !p.Run.Scenario.Has(f) || !first.Run.Scenario.Has(f) {
			from = min(from, f.Time)
		}
	}
	for _, s := range p.Visible {
		if s.isFaulty() || s.Conflict || !slices.ContainsFunc(first.Visible, s.sameAs) {
			from = min(from, s.Time)
		}
	}
	for _, s := range first.Visible { // rules can read a crash before it happens
		if !slices.ContainsFunc(p.Visible, s.sameAs) && !p.Takes(s) {
			from = min(from, s.Time)
		}
	}
	rounds := map[int]bool{}
	for _, s := range p.Visible {
		if s.Time < from {
			rounds[s.Time] = true
		}
	}
	if len(rounds) >= leastPrefix {
		p.From = from
		p.Visible = slices.DeleteFunc(p.Visible, func(s *Step) bool { return s.Time < from })
	}
}

// seriesKey is equal for the steps that can repeat each other.
type seriesKey struct {
	kind     Kind
	node, to string
	timer    datalog.RelID
	tuple    facts.TupleAt
}

// seriesKeyOf ignores the numbers of a tuple. All changes of a relation share a key, so that no fold skips one.
func seriesKeyOf(s *Step) seriesKey {
	tuple := datalog.Fact{Relation: s.Tuple.Relation}
	if s.IsChange() {
		return seriesKey{kind: Gain, node: s.Node, tuple: facts.KeyOf(tuple)}
	}
	for _, v := range s.Tuple.Args {
		if v.Type() != datalog.Integer {
			tuple.Args = append(tuple.Args, v)
		}
	}
	return seriesKey{s.Kind, s.Node, s.To, s.Timeout().Timer, facts.KeyOf(tuple)}
}

// foldRepetitions lets the first step of each series stand for the others. A series has three steps or more, or
// two lost messages. It ends before a step that leads to something new, because that would lack its reason.
func (p *Panel) foldRepetitions() {
	const leastSeries = 3
	repeats := map[*Step]bool{}
	for _, series := range p.series(nil) {
		for _, s := range series {
			repeats[s] = len(series) >= leastSeries
		}
	}
	apart := map[*Step]bool{}
	for _, s := range p.Visible {
		if !repeats[s] && !s.Lost() {
			p.markTriggers(s, apart, map[seriesKey]bool{})
		}
	}
	for _, series := range p.series(apart) {
		if len(series) >= leastSeries || series[0].Lost() {
			for _, later := range series[1:] {
				p.addRepetition(series[0], later)
			}
		}
	}
	p.Visible = slices.DeleteFunc(p.Visible, func(s *Step) bool { return p.Look(s).Into != nil })
}

// markTriggers marks the events to which a step reacts, and theirs in turn, but only the latest of each series.
func (p *Panel) markTriggers(s *Step, marked map[*Step]bool, seen map[seriesKey]bool) {
	isVisible := func(s *Step) bool { return slices.Contains(p.Visible, s) }
	for _, l := range Links(s.Causes, isVisible) {
		key := seriesKeyOf(l.Step)
		if !seen[key] && (l.Time == s.Time || (l.Kind == Message && l.Message().Arrives >= s.Time-1)) {
			seen[key], marked[l.Step] = true, true
			p.markTriggers(l.Step, marked, seen)
		}
	}
}

// series splits the visible steps into series. A fault of a node ends all, and some steps stay apart.
func (p *Panel) series(apart map[*Step]bool) (list [][]*Step) {
	open := map[seriesKey]int{}
	for _, s := range p.Visible {
		key := seriesKeyOf(s)
		i, isOpen := open[key]
		switch {
		case s.Kind == Fault:
			clear(open)
		case apart[s], s.Conflict, s.IsRemark(), s.Late(), s.Message().Delivery.Copy, p.IsKept(s), slices.Contains(p.pinned, s):
			delete(open, key)
		case isOpen && s.extends(list[i]):
			list[i] = append(list[i], s)
		default:
			open[key], list = len(list), append(list, []*Step{s})
		}
	}
	return list
}

// extends reports whether a step follows a series with the same fate, and changes each number by the same amount.
func (s *Step) extends(series []*Step) bool {
	last := series[len(series)-1]
	if s.Kind != last.Kind || s.Time == last.Time || s.Lost() != last.Lost() || (s.Faults != nil && !s.Lost()) {
		return false
	}
	for i, v := range s.Tuple.Args {
		before := last.Tuple.Args[i]
		switch {
		case v.Type() != datalog.Integer || before.Type() != datalog.Integer:
			if v != before {
				return false
			}
		case len(series) > 1 && v.Number()-before.Number() != series[1].Tuple.Args[i].Number()-series[0].Tuple.Args[i].Number():
			return false
		}
	}
	return true
}
