package view

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/lazy"
	"molly/provenance"
	"molly/viz"
)

var (
	quotedString = lazy.Regexp(`"(?:[^"\\]|\\.)*"`)
	plainWord    = lazy.Regexp(`^\pL[\pL\d_]*$`)
)

// terse drops empty parentheses and the quotes around plain words.
func terse(label string) string {
	return quotedString().ReplaceAllStringFunc(strings.TrimSuffix(label, "()"), func(quoted string) string {
		if word := quoted[1 : len(quoted)-1]; plainWord().MatchString(word) {
			return word
		}
		return quoted
	})
}

// label formats a tuple on the lifeline of a node, without the column that names the node.
func (f *focus) label(tuple datalog.Fact, node string) string {
	name, args := f.run.Program().SourceName(tuple.Relation), tuple.Args
	if len(args) > 0 && args[0] == datalog.String(node) {
		args = args[1:]
	}
	return terse(name + "(" + datalog.FormatArgs(args) + ")")
}

// marks collects the boxes on the lifelines.
type marks struct {
	*focus
	list []viz.Change
}

// changes returns the boxes for an outline. As in the cause's text, a tuple that a node stores
// appears in the round that stores it.
func (f *focus) changes(outline *provenance.Outline) []viz.Change {
	m := &marks{focus: f}
	for _, moment := range outline.Moments {
		deciding := slices.ContainsFunc(moment.Clauses, func(c provenance.Clause) bool {
			return c.Step != nil && (c.Step.Rank == 0 && c.Step.Faults == nil || c.Step.Kind == provenance.StepBlocked)
		})
		for _, c := range moment.Clauses {
			m.clause(moment, c, deciding)
		}
	}
	for _, step := range f.summary.Steps {
		if step.Kind == provenance.StepDerived && !step.Conflicting && !step.State &&
			f.conflicts(provenance.Claim{Fact: step.Tuple, Holds: true}) {
			m.add(step.Node, step.Time, viz.Added, step.Tuple) // an earlier occurrence of the event
		}
		if !step.Conflicting || !f.conflicts(provenance.Claim{Fact: step.Tuple, Holds: true}) ||
			step.State && m.shows(step.Tuple, viz.Added) {
			continue
		}
		if step.IsMessage() && step.Kind != provenance.StepLost {
			m.add(step.Receiver(), step.Tuple.Time, viz.Added, step.Tuple)
		} else if step.Kind == provenance.StepDerived || step.Kind == provenance.StepFact || step.Kind == provenance.StepInput {
			m.add(step.Node, step.Time, viz.Added, step.Tuple)
		}
	}
	for _, c := range f.summary.Conflict {
		if !c.Holds && c.Relation != f.run.Program().Crash {
			m.add("", c.Time, viz.Missing, c.Fact)
		}
	}
	slices.SortStableFunc(m.list, func(a, b viz.Change) int { return a.Time - b.Time })
	return m.list
}

func (m *marks) clause(at provenance.Moment, c provenance.Clause, deciding bool) {
	kind := provenance.StepKind("")
	if c.Step != nil {
		kind = c.Step.Kind
	}
	switch {
	case m.neutral && (kind == provenance.StepKept || kind == provenance.StepHeld):
	case !m.neutral && c.Step != nil && (kind == provenance.StepBlocked || kind == provenance.StepKept ||
		kind == provenance.StepHeld || c.Step.Keeps || c.Step.AfterCrash()):
		m.remark(at, c)
	case kind == provenance.StepBlocked:
		m.add(at.Node, at.Time, viz.Missing, c.Step.Tuple)
	case kind == provenance.StepExpired:
		m.add(at.Node, at.Time, viz.Removed, c.Step.Tuple)
	case kind == provenance.StepDiscarded:
		m.add(at.Node, at.Time, viz.Added, c.Step.Tuple)
	case kind == provenance.StepFault:
		for _, erased := range c.Step.Erased[:min(len(c.Step.Erased), 2)] {
			m.add(at.Node, at.Time, viz.Removed, erased)
		}
	case kind == provenance.StepDerived && c.Step.Replaces != nil:
		m.add(at.Node, at.Time, viz.Removed, *c.Step.Replaces)
		m.add(at.Node, at.Time, viz.Added, c.Step.Tuple)
	case kind == provenance.StepDerived && c.Step.View && len(c.Claims) > 1: // one box for a chain of deductions
		before := len(m.list)
		for _, claim := range c.Claims {
			m.add(at.Node, at.Time, viz.Added, claim.Fact)
		}
		m.join(before)
	case kind == provenance.StepDerived, kind == provenance.StepFact && at.Time > 1, kind == "" && deciding:
		for _, claim := range c.Claims {
			if !claim.Holds || claim.Time < at.Time || m.isMessage(claim.Fact) {
				continue
			}
			if kind == "" {
				m.add(at.Node, at.Time, viz.Held, claim.Fact)
			} else {
				m.add(at.Node, at.Time, viz.Added, claim.Fact)
			}
		}
	}
}

// join merges the boxes from an index on, unless one of them is part of the conflict.
func (m *marks) join(from int) {
	boxes := m.list[from:]
	if len(boxes) == 0 || slices.ContainsFunc(boxes, func(c viz.Change) bool { return c.Violating || c.Node != boxes[0].Node }) {
		return
	}
	for _, c := range boxes[1:] {
		boxes[0].Text += ", " + c.Text
	}
	m.list = m.list[:from+1]
}

// remark adds a box with the text of a clause.
func (m *marks) remark(at provenance.Moment, c provenance.Clause) {
	if isNode(m.run.Nodes(), datalog.String(at.Node)) && !m.hidden(m.run.Program().SourceName(c.Step.Tuple.Relation)) {
		m.list = append(m.list, viz.Change{Node: at.Node, Time: at.Time, Kind: viz.Blocked, Text: terse(c.Text)})
	}
}

func (m *marks) isMessage(tuple datalog.Fact) bool {
	return slices.ContainsFunc(m.summary.Messages(), func(s provenance.Step) bool { return s.Tuple.Equal(tuple) })
}

func (f *focus) conflicts(c provenance.Claim) bool {
	return slices.ContainsFunc(f.summary.Conflict, func(x provenance.Claim) bool {
		return x.Holds == c.Holds && x.Relation == c.Relation && slices.Equal(x.Args, c.Args)
	})
}

// shows reports whether a tuple has a box.
func (m *marks) shows(tuple datalog.Fact, kind viz.ChangeKind) bool {
	return slices.ContainsFunc(m.list, func(c viz.Change) bool {
		return c.Kind == kind && c.Text == m.label(tuple, c.Node) && (m.home(tuple, c.Node) == c.Node)
	})
}

// home returns the node in a tuple's first column, or else the given one. A ghost tuple belongs to
// the node whose step it records.
func (f *focus) home(tuple datalog.Fact, node string) string {
	if node != "" && f.run.Program().Relations[tuple.Relation].Ghost {
		return node
	}
	if len(tuple.Args) > 0 && isNode(f.run.Nodes(), tuple.Args[0]) {
		return tuple.Args[0].Text()
	}
	return node
}

func (m *marks) add(node string, time int, kind viz.ChangeKind, tuple datalog.Fact) {
	node = m.home(tuple, node)
	c := viz.Change{Node: node, Time: time, Kind: kind, Text: m.label(tuple, node)}
	c.Violating = m.conflicts(provenance.Claim{Fact: tuple, Holds: kind == viz.Added || kind == viz.Held})
	// A crashed node still computes, but no other node can observe it.
	crash, crashes := m.run.Scenario.CrashTime(node)
	if slices.Contains(m.run.Nodes(), node) && !slices.Contains(m.list, c) && (c.Violating || !crashes || time < crash) {
		m.list = append(m.list, c)
	}
}

// unmarked describes the conflicting tuples that have no box, such as those of an observer.
func (f *focus) unmarked(changes []viz.Change) (cells []viz.Cell) {
	m := &marks{f, changes}
	for _, c := range f.summary.Conflict {
		switch text := f.label(c.Fact, ""); {
		case c.Equal(f.summary.Violated.Fact), c.Relation == f.run.Program().Crash, m.shows(c.Fact, viz.Added), m.shows(c.Fact, viz.Missing):
		case c.Holds:
			cells = append(cells, viz.Cell{Text: text})
		default:
			cells = append(cells, viz.Cell{Text: map[bool]string{false: "no ", true: "¬"}[f.neutral] + text, Missing: true})
		}
	}
	return cells
}
