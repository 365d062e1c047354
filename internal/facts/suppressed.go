package facts

import (
	"math"
	"slices"
	"sort"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Suppression is a tuple that would hold if a step of the run had not happened. A wait for all
// replicas ends that way: each answer suppresses a tuple of a negated relation, or of a minimum.
type Suppression struct {
	Tuple datalog.Fact
	// By is a fact that keeps the tuple from being derived. If Removed is set, it is instead the
	// last occurrence of a stored tuple that the derivation needs.
	By      eval.FactID
	Removed bool
	Nested  bool // By suppresses a premise of the tuple
}

// Suppressed returns the suppressed tuples of a pattern. It looks through views.
func (h *History) Suppressed(pattern datalog.Fact) []Suppression {
	return h.latest(h.newSuppressionSearch().matching(pattern))
}

// Rivals returns the suppressed contributions that would give an aggregate another value.
func (h *History) Rivals(aggregate eval.FactID) []Suppression {
	d := h.Derive(aggregate)
	start, unifies := h.ForHead(d.Rule, d.Winners[0].Group(), false)
	if !unifies || d.Rule.Timing == datalog.Asynchronous {
		return nil
	}
	list := slices.DeleteFunc(h.newSuppressionSearch().heads(start), func(s Suppression) bool {
		return !IsAdditive(d.Rule) && !beats(d.Rule, s.Tuple.Args, h.Run.Args(aggregate))
	})
	return h.latest(list)
}

// beats reports whether a contribution would change the minimum or maximum of a rule.
func beats(rule *datalog.Rule, contribution, result []datalog.Value) bool {
	for i, column := range rule.Head.Args {
		order := contribution[i].Compare(result[i])
		lowers := column.Aggregate == datalog.Min && order < 0
		raises := column.Aggregate == datalog.Max && order > 0
		if lowers || raises {
			return true
		}
	}
	return false
}

// Uncounted returns the suppressed contributions to the counts that a firing needs to be small.
func (h *History) Uncounted(b Binding) (list []Suppression) {
	for i, l := range b.Rule.Body {
		if l.Kind != datalog.Positive || slices.Contains(b.Failed, i) {
			continue
		}
		last := len(l.Atom.Args) - 1
		if h.Counted(l.Atom.Relation, last) == datalog.NoRelation || !h.caps(b, l.Atom.Args[last]) {
			continue
		}
		if start := h.countingRule(b.Atom(i)); start.Rule != nil {
			list = append(list, h.newSuppressionSearch().heads(start)...)
		}
	}
	return h.latest(list)
}

// caps reports whether a firing would fail if a term had a large value.
func (h *History) caps(b Binding, term datalog.Term) bool {
	if term.Kind != datalog.Variable {
		return term.Kind == datalog.Constant
	}
	b.Vars = slices.Clone(b.Vars)
	b.Vars[term.Var] = datalog.Int(math.MaxInt32)
	for i, l := range b.Rule.Body {
		if holds, decided := h.test(b, i); l.Kind == datalog.Comparison && decided && !holds {
			return true
		}
	}
	return false
}

// latest keeps only the last removal of each tuple, or of each key if the relation has one. The
// earlier values would have ended with it.
func (h *History) latest(list []Suppression) (kept []Suppression) {
	position := map[TupleAt]int{}
	for _, s := range list {
		fact := h.Run.Fact(s.By)
		if s.Removed {
			fact.Time = 0
		}
		if s.Removed && h.Program.Relations[fact.Relation].Key != nil {
			fact = h.KeyPattern(fact)
		}
		if i, known := position[KeyOf(fact)]; !known {
			position[KeyOf(fact)] = len(kept)
			kept = append(kept, s)
		} else if h.Run.Time(s.By) > h.Run.Time(kept[i].By) {
			kept[i] = s
		}
	}
	return kept
}

type suppressionSearch struct {
	*History
	found map[TupleAt][]Suppression
	open  map[datalog.RelID]bool // the views on the current path, which end a recursion
}

func (h *History) newSuppressionSearch() *suppressionSearch {
	return &suppressionSearch{h, map[TupleAt][]Suppression{}, map[datalog.RelID]bool{}}
}

func (s *suppressionSearch) matching(pattern datalog.Fact) []Suppression {
	list, known := s.found[KeyOf(pattern)]
	r := pattern.Relation
	switch {
	case known, s.open[r], s.ctx.Err() != nil:
		return list
	case s.Stored[r]:
		for _, f := range s.former(pattern) {
			list = append(list, Suppression{Tuple: s.Run.Fact(f), By: f, Removed: true})
		}
		list = append(list, s.beaten(pattern)...)
	case s.IsView(r):
		s.open[r] = true
		list = s.ofView(pattern)
		s.open[r] = false
	}
	s.found[KeyOf(pattern)] = list
	return list
}

// beaten returns the writes to a max or min column that never held, each suppressed by the value
// of its key.
func (s *suppressionSearch) beaten(pattern datalog.Fact) (list []Suppression) {
	for helper := range datalog.RelID(len(s.Served)) {
		if s.Served[helper] != pattern.Relation || s.Purpose(helper) != datalog.BeatenHelper {
			continue
		}
		losers := datalog.Fact{Relation: helper, Args: pattern.Args, Time: pattern.Time}
		for _, f := range slices.Concat(s.former(losers), s.Find(losers)) {
			tuple, _ := s.Source(At(s.Run.Fact(f), pattern.Time))
			_, held := s.LastHeld(At(tuple, tuple.Time+1))
			if winner, outgrown := s.Outgrown(tuple); outgrown && !held {
				list = append(list, Suppression{Tuple: tuple, By: winner})
			}
		}
	}
	return list
}

func (s *suppressionSearch) ofView(pattern datalog.Fact) (list []Suppression) {
	for _, rule := range s.Rules[pattern.Relation] {
		start, unifies := s.ForHead(rule, pattern, false)
		if !unifies || rule.Timing != datalog.Deductive {
			continue
		}
		list = append(list, s.heads(start)...)
		if rule.Aggregates() {
			list = append(list, s.superseded(rule, pattern)...)
		}
	}
	return slices.DeleteFunc(list, func(found Suppression) bool {
		return !Agree(found.Tuple.Args, pattern.Args)
	})
}

// superseded returns the former values of an aggregate, each suppressed by the current one.
func (s *suppressionSearch) superseded(rule *datalog.Rule, pattern datalog.Fact) (list []Suppression) {
	for _, f := range s.former(pattern) {
		tuple := At(s.Run.Fact(f), pattern.Time)
		if b, unifies := s.ForHead(rule, tuple, false); unifies {
			for _, current := range s.Find(b.Group()) {
				list = append(list, Suppression{Tuple: tuple, By: current})
			}
		}
	}
	return list
}

// heads returns the tuples that a rule fails to derive only because negated tuples hold, or
// because one premise is suppressed too.
func (s *suppressionSearch) heads(start Binding) (list []Suppression) {
	const noPremise = -1
	for _, b := range s.blocked(start, noPremise) {
		list = append(list, Suppression{Tuple: b.Wanted(), By: s.Find(b.Atom(b.Failed[0]))[0]})
	}
	for i, l := range start.Rule.Body {
		if l.Kind != datalog.Positive || l.Atom.At > 0 {
			continue
		}
		for _, premise := range s.matching(start.Atom(i)) {
			with := start
			with.Vars = slices.Clone(start.Vars)
			if len(list) > maxTried || !Bind(l.Atom.Args, premise.Tuple.Args, with.Vars) {
				continue
			}
			for _, b := range s.blocked(with, i) {
				if slices.Contains(b.Failed, i) {
					head := premise
					head.Tuple, head.Nested = b.Wanted(), true
					list = append(list, head)
				}
			}
		}
	}
	return list
}

// blocked returns the attempts that fail only at one given premise, or at negations of the source.
func (s *suppressionSearch) blocked(start Binding, premise int) []Binding {
	isOther := func(i int) bool {
		l := start.Rule.Body[i]
		if l.Kind != datalog.Negative {
			return i != premise
		}
		return !s.IsSource(l.Atom.Relation) && s.Purpose(l.Atom.Relation) != datalog.NonzeroHelper
	}
	return slices.DeleteFunc(s.Attempts(start, MaxFailures), func(b Binding) bool {
		return b.Failed == nil || slices.ContainsFunc(b.Failed, isOther) || !s.Possible(b)
	})
}

// endings lists the last occurrences of the tuples of a pattern.
type endings struct {
	rounds  [][]eval.FactID // only the rounds that have any, in order
	scanned int             // the last round that has been searched
}

// maxEndings is how many rounds with endings [History.former] considers. Without a limit, each
// step that reads a counter would try all its earlier values.
const maxEndings = 16

// former returns the last occurrences of the tuples that match a pattern and no longer hold.
func (h *History) former(pattern datalog.Fact) []eval.FactID {
	key := KeyOf(At(pattern, 0))
	e := h.ended[key]
	absentAt := func(time int, list []eval.FactID) []eval.FactID {
		return slices.DeleteFunc(slices.Clone(list), func(f eval.FactID) bool {
			return h.Has(At(h.Run.Fact(f), time))
		})
	}
	for time := e.scanned + 1; time < pattern.Time; time++ {
		if ending := absentAt(time+1, h.Find(At(pattern, time))); len(ending) > 0 {
			e.rounds = append(e.rounds, ending)
		}
		e.scanned = time
	}
	h.ended[key] = e
	n := sort.Search(len(e.rounds), func(i int) bool { return h.Run.Time(e.rounds[i][0]) >= pattern.Time })
	return absentAt(pattern.Time, slices.Concat(e.rounds[max(0, n-maxEndings):n]...))
}
