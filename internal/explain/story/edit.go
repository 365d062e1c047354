package story

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/facts"
)

// Selector names steps by their relation, and optionally by node and rounds: had, had@10,
// C:had@10 or had@8..10. The node of a message is its sender or its receiver.
type Selector struct {
	Node, Relation string
	First, Last    int // 0 for all rounds
}

var selectorSyntax = lazy.Regexp(`^(?:(.+):)?([^:@\s]+)(?:@(\d{1,9})(?:\.\.(\d{1,9}))?)?$`)

// ParseSelector reads a selector. It does not check the names.
func ParseSelector(text string) (Selector, error) {
	m := selectorSyntax().FindStringSubmatch(text)
	if m == nil {
		return Selector{},
			fmt.Errorf("%q: expected [NODE:]RELATION[@ROUND], such as vote, vote@3 or b:vote@3..5", text)
	}
	s := Selector{Node: m[1], Relation: m[2]}
	s.First, _ = strconv.Atoi(m[3]) // 0 if it is absent
	s.Last = s.First
	if m[4] != "" {
		s.Last, _ = strconv.Atoi(m[4])
	}
	if m[3] != "" && (s.First < 1 || s.Last < s.First) {
		return Selector{}, fmt.Errorf("%q: rounds start at 1, and a range must not be empty", text)
	}
	return s, nil
}

// Matches reports whether a selector names a step. The relation * matches all.
func (s Selector) Matches(p *datalog.Program, step *Step) bool {
	tuple := step.Subject()
	return tuple.Relation != datalog.NoRelation &&
		(s.Relation == "*" || s.Relation == p.SourceName(tuple.Relation)) &&
		(s.Node == "" || s.Node == step.Node || s.Node == step.To) &&
		(s.First == 0 || (s.First <= step.Time && step.Time <= s.Last))
}

// Edit is an author's changes to the selection. Keep and Mark prevail over Hide.
type Edit struct {
	// State, if not nil, replaces the relations whose changes are shown, and shows all of them.
	State            []datalog.RelID
	Hide, Keep, Mark []Selector
	AllMessages      bool
}

// Apply changes the selection.
func (s *Story) Apply(e Edit) {
	b, p := s.builder, s.Run.Program()
	s.edit = e
	if e.AllMessages {
		s.SliceAbove(math.MaxInt)
	}
	last := s.Violated.Time
	if e.State != nil {
		s.State = e.State
		for _, step := range s.Steps {
			s.look(step).Hidden = s.look(step).Hidden || step.IsChange()
			s.look(step).kept = s.look(step).kept && !step.IsChange()
		}
		for _, r := range e.State {
			for _, step := range b.changesOf(r, last) {
				if !step.Initial() || step.Conflict {
					b.add(step)
				}
			}
		}
	}
	for _, m := range b.Messages {
		if e.AllMessages && m.Time < last {
			b.add(m)
		}
	}
	for _, step := range s.Steps {
		s.look(step).Hidden = s.look(step).Hidden || s.hides(step)
		s.look(step).kept = s.look(step).kept && !s.hides(step)
	}
	s.State = slices.DeleteFunc(slices.Clone(s.State), func(r datalog.RelID) bool {
		whole := func(sel Selector) bool {
			return sel == Selector{Relation: p.SourceName(r)} || sel == Selector{Relation: "*"}
		}
		return slices.ContainsFunc(e.Hide, whole) && !s.Requested(r)
	})
	for i, sel := range slices.Concat(e.Keep, e.Mark) {
		marks := i >= len(e.Keep)
		steps := slices.DeleteFunc(s.All(), func(step *Step) bool {
			undrawn := s.look(step).Into != nil || s.look(step).Omitted
			return !sel.Matches(p, step) || step.Node == "" || (undrawn && sel.First == 0) ||
				(step.Change().OnArrival && !step.Conflict) || (step.Kind == Input &&
				s.look(step).Hidden && e.Hide == nil)
		})
		if !marks || len(steps) == 0 { // a mark prefers the steps that the story has
			steps = append(steps, s.Named(sel)...)
		}
		if sel.First == 0 {
			steps = s.withoutRetransmissions(steps)
		}
		for _, step := range steps {
			replaces := func(next *Step) bool { return next.replacesAtOnce(step) }
			if step.Initial() && !step.Conflict && slices.ContainsFunc(steps, replaces) {
				continue // the replacement shows the initial value
			}
			b.add(step)
			s.look(step).Marked = s.look(step).Marked || marks
		}
	}
	b.findEndings()
	b.sort()
}

// withoutRetransmissions drops the messages that repeat an earlier one of some steps, unless a chart draws
// them anyway. The first one then stands for them.
func (s *Story) withoutRetransmissions(steps []*Step) []*Step {
	type transmission struct {
		arrival
		lost bool
	}
	firsts := map[transmission]*Step{}
	slices.SortStableFunc(steps, func(a, b *Step) int { return a.Time - b.Time })
	return slices.DeleteFunc(steps, func(m *Step) bool {
		if m.Kind != Message || m.Late() || m.Message().Delivery.Copy {
			return false
		}
		key, look := transmission{m.sentAs(0), m.Lost()}, s.look(m)
		first := firsts[key]
		if first == nil || first == m {
			firsts[key] = m
			return false
		}
		if s.look(first).Varies { // its count is that of a series with other numbers
			firsts[key] = m
		} else if look.Omitted && look.Into == nil && !look.kept {
			s.addRepetition(first, m)
		}
		return look.Into != nil
	})
}

// Named returns the messages and changes of the run that a selector names. Without rounds, those
// after the violation are left out.
func (s *Story) Named(sel Selector) (list []*Step) {
	b, p := s.builder, s.Run.Program()
	last := s.Violated.Time
	if sel.First > 0 {
		last = sel.Last
	}
	steps := slices.Clone(b.Messages)
	if r, ok := p.Lookup(sel.Relation); ok && b.IsSource(r) && (b.Stored[r] || !b.Sent[r]) {
		steps = append(steps, b.changesOf(r, last)...)
	}
	for _, step := range steps {
		transient := step.Kind == Loss && !b.Stored[step.Tuple.Relation] &&
			!b.Has(facts.At(step.Tuple, step.Tuple.Time-2))
		if sel.Matches(p, step) && step.Time <= last && !step.Change().OnArrival && !transient {
			list = append(list, step)
		}
	}
	return list
}

// add shows a step in every figure. Its causes stay hidden unless the story has them already.
func (b *builder) add(s *Step) {
	known := len(b.story.Steps)
	b.include(s)
	for _, cause := range b.story.Steps[known:] {
		b.story.look(cause).Hidden = true
	}
	s.Level = Essential
	look := b.story.look(s)
	look.Hidden, look.Aside = false, false
	look.kept = true
	b.story.separate(s)
}

// Holding returns the tuples of a relation at a node and a time, sorted.
func (s *Story) Holding(relation datalog.RelID, node string, time int) (list []datalog.Fact) {
	pattern := datalog.Fact{Relation: relation, Time: time}
	pattern.Args = make([]datalog.Value, s.Run.Program().Relations[relation].Arity())
	pattern.Args[0] = datalog.String(node)
	for _, f := range s.builder.Find(pattern) {
		list = append(list, s.Run.Fact(f))
	}
	return list
}

// IsStored reports whether nodes keep the tuples of a relation from round to round.
func (s *Story) IsStored(relation datalog.RelID) bool { return s.builder.Stored[relation] }

// Links returns the nearest shown steps on which some causes depend. Indirect is set for those that
// are behind a message that is not shown.
func Links(causes []Cause, shown func(*Step) bool) (list []Link) {
	seen := map[*Step]bool{}
	var work []Link
	for _, c := range causes {
		work = append(work, Link{Cause: c})
	}
	for ; len(work) > 0; work = work[1:] {
		l := work[0]
		if seen[l.Step] {
			continue
		}
		seen[l.Step] = true
		if shown(l.Step) {
			list = append(list, l)
			continue
		}
		for _, c := range l.Causes {
			c.Absence = c.Absence || l.Absence
			work = append(work, Link{c, l.Indirect || l.Kind == Message})
		}
	}
	return list
}

// Link is a dependency on a shown step.
type Link struct {
	Cause
	Indirect bool
}

// Requested reports whether the author asks for the changes of a relation.
func (s *Story) Requested(r datalog.RelID) bool {
	names := func(sel Selector) bool { return sel.Relation == s.Run.Program().SourceName(r) }
	return slices.Contains(s.edit.State, r) ||
		slices.ContainsFunc(slices.Concat(s.edit.Keep, s.edit.Mark), names)
}

// AuthorMarks reports whether the author emphasizes any step.
func (s *Story) AuthorMarks() bool {
	return slices.ContainsFunc(s.Steps, func(step *Step) bool {
		return s.look(step).Marked && slices.ContainsFunc(s.edit.Mark, func(sel Selector) bool {
			return sel.Matches(s.Run.Program(), step)
		})
	})
}

// hides reports whether the author leaves out a step. Of the faults, only declared ones have a relation.
func (s *Story) hides(step *Step) bool {
	if step.Kind == Fault && step.Faults[0].Kind != failure.Declared {
		return false
	}
	return slices.ContainsFunc(s.edit.Hide, func(sel Selector) bool {
		return sel.Matches(s.Run.Program(), step) && (step.Kind != Fault || sel.Relation != "*")
	})
}
