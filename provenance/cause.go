package provenance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"molly/datalog"
	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// causeWidth is the width at which the lines of a cause wrap.
const causeWidth = 120

// atEnd takes the place of the time in the line of a wait.
const atEnd = "at end"

// causeLine is a line of a cause before it wraps.
type causeLine struct {
	when, node string
	clauses    []string
	likewise   []string // the other nodes that take the same step
}

// Cause returns the default explanation of the violation: one line for each node and round in which
// something happens, what a stuck run waits for, and the conflict. Only repetition is left out.
func (s *Summary) Cause() string {
	prose := wording.Prose{Story: s.told(), Format: func(f datalog.Fact, _ string) string { return s.tuple(f) }}
	lines, loopAt := s.causeLines(prose)
	whenWidth, nodeWidth := 0, 0
	for _, l := range lines {
		whenWidth, nodeWidth = max(whenWidth, len(l.when)), max(nodeWidth, utf8.RuneCountInString(l.node))
	}
	margin := whenWidth + nodeWidth + 4
	var b strings.Builder
	b.WriteString(prose.Unordered())
	for i, l := range lines {
		if i == loopAt {
			fmt.Fprintf(&b, "Loop: the following steps repeat %s until time %d.\n", wording.Every(prose.Loop.Period), s.Violated.Time)
		}
		if l.likewise != nil {
			l.clauses = append(l.clauses, "likewise "+numeral.And(l.likewise))
		}
		indent, head := strings.Repeat(" ", margin+2), fmt.Sprintf("%-*s  %-*s  ", whenWidth, l.when, nodeWidth, l.node)
		if i > 0 && i != loopAt && l.continues(lines[i-1]) {
			head, l.clauses[0] = indent, "also "+l.clauses[0]
		}
		b.WriteString(head + strings.Join(wrap(l.clauses, max(causeWidth-margin, causeWidth/2)), "\n"+indent) + "\n")
	}
	fmt.Fprintf(&b, "time %d  violation: %s\n", s.Violated.Time, s.verdict())
	for _, note := range newTimeline(s).notes() {
		b.WriteString(note + "\n")
	}
	return b.String()
}

// causeLines returns the lines of the moments and of the waits, and the index of the loop's first line or -1.
func (s *Summary) causeLines(prose wording.Prose) (lines []causeLine, loopAt int) {
	var moments []*story.Moment
	for _, l := range prose.Lines {
		moments = append(moments, l.Moment)
	}
	loopAt = -1
	add := func(l causeLine, distinct bool) {
		i := slices.IndexFunc(lines, l.repeats)
		if i < 0 || distinct {
			lines = append(lines, l)
		} else {
			lines[i].likewise = append(lines[i].likewise, l.node)
		}
	}
	for i, phrases := range prose.Phrases(moments) {
		m := prose.Lines[i]
		l := causeLine{when: fmt.Sprint("time ", m.Time), node: m.Node, clauses: wording.Join(phrases)}
		if loop := prose.Loop; loop != nil && m.Time >= loop.Start {
			if loopAt < 0 {
				loopAt = len(lines)
			}
			if m.Time >= loop.Start+loop.Period { // a later turn with a step of the conflict
				l.clauses = append(l.clauses, "this step is in the conflict")
			}
		}
		if text := prose.Repetition(m); text != "" {
			l.clauses = append(l.clauses, text)
		}
		add(l, slices.ContainsFunc(m.Steps, func(step *story.Step) bool { return step.Faults != nil && step.Kind != story.Message || step.Conflict }))
	}
	for _, wait := range prose.Waits {
		m := &story.Moment{Node: wait.Node, Time: wait.Time, Steps: []*story.Step{wait}}
		add(causeLine{when: atEnd, node: m.Node, clauses: wording.Join(prose.Phrases([]*story.Moment{m})[0])}, false)
	}
	return lines, loopAt
}

func (s *Summary) verdict() string {
	verdict, conflict := s.tuple(s.Violated.Fact), s.Conflict
	if !s.Violated.Holds {
		verdict += " fails"
	} else if s.told().Transient != nil {
		verdict, conflict = verdict+" still holds", conflict[1:]
	}
	if s.shortfall() != "" || len(conflict) > 1 || len(conflict) == 1 && !conflict[0].Equal(s.Violated.Fact) {
		verdict += ": " + s.conflictText(conflict)
	}
	return verdict
}

// continues reports whether a line is another handler of the same step. It starts a row of its own, so
// that the scope of its repetition is clear.
func (l causeLine) continues(previous causeLine) bool {
	return l.when == previous.when && l.node == previous.node && l.when != atEnd
}

// repeats reports whether a line has the text of another if their nodes swap their names.
func (l causeLine) repeats(other causeLine) bool {
	swapped := func(word string) string {
		for _, pair := range [][2]string{{l.node, other.node}, {other.node, l.node}} {
			if word == pair[0] {
				return pair[1]
			} else if word == strconv.Quote(pair[0]) {
				return strconv.Quote(pair[1])
			}
		}
		return word
	}
	return l.when == other.when && l.node != other.node && slices.EqualFunc(l.clauses, other.clauses, func(c, d string) bool {
		return nodeName().ReplaceAllStringFunc(c, swapped) == d
	})
}

// nodeName matches a string, or a word that may name a sender or receiver.
var nodeName = lazy.Regexp(`"(?:[^"\\]|\\.)*"|[^\s,()]+`)

// wrap joins clauses into lines of about width characters, or into one line if width is 0.
func wrap(clauses []string, width int) (lines []string) {
	for _, c := range clauses {
		if last := len(lines) - 1; last < 0 {
			lines = append(lines, c)
		} else {
			lines[last] += ";"
			if width > 0 && utf8.RuneCountInString(lines[last]+c) >= width {
				lines = append(lines, c)
			} else {
				lines[last] += " " + c
			}
		}
	}
	return lines
}
