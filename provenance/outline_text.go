package provenance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"molly/internal/base/numeral"
	"molly/internal/story"
)

// The size aims of the explanation that [Summary.Cause] returns.
const (
	causeLines  = 15
	causeTuples = 45
	causeWidth  = 120
)

// Cause returns the default explanation of the violation: one line for each node and round that
// matters, the conflict, and the number of omitted steps. It has at most 15 lines unless the
// deciding steps need more.
func (s *Summary) Cause() string {
	nodeWidth, timeWidth := 0, len(fmt.Sprint(s.Violated.Time))
	for _, step := range s.Steps {
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(step.Node))
	}
	notes, margin := newTimeline(s).notes(), len("time ")+timeWidth+nodeWidth+4
	options := OutlineOptions{
		Lines: causeLines - 1 - len(notes), Tuples: causeTuples - 1 - min(len(s.Conflict), maxListed+1),
		Width: max(causeWidth-margin, causeWidth/2),
	}
	var b strings.Builder
	b.WriteString(story.Prose{Story: s.told()}.Unordered())
	outline := s.Outline(options)
	moments := outline.Moments
	for i, m := range moments {
		if !m.echo {
			fmt.Fprintf(&b, "time %-*d  %-*s  %s%s\n", timeWidth, m.Time, nodeWidth, m.Node,
				strings.Join(m.wrap(options.Width), "\n"+strings.Repeat(" ", margin+2)), echoes(moments[i+1:]))
		}
	}
	verdict := s.tuple(s.Violated.Fact)
	conflict := s.Conflict
	if !s.Violated.Holds {
		verdict += " fails"
	} else if s.told().Transient != nil {
		verdict, conflict = verdict+" still holds", conflict[1:]
	}
	if s.shortfall() != "" || len(conflict) > 1 || len(conflict) == 1 && !conflict[0].Equal(s.Violated.Fact) {
		verdict += ": " + s.conflictText(conflict)
	}
	fmt.Fprintf(&b, "time %d  violation: %s\n", s.Violated.Time, verdict)
	for _, f := range outline.Folds {
		fmt.Fprintf(&b, "Not shown: %s; --verbose prints every step.\n", f.counts())
	}
	for _, note := range notes {
		b.WriteString(note + "\n")
	}
	return b.String()
}

// counts returns the numbers of messages and state changes, with their times.
func (f Fold) counts() string {
	var parts []string
	if f.Messages > 0 {
		parts = append(parts, numeral.Count(f.Messages, "message"))
	}
	if len(f.Steps) > f.Messages {
		parts = append(parts, f.Text)
	}
	if f.First == f.Last {
		return fmt.Sprint(numeral.And(parts), " at time ", f.First)
	}
	return fmt.Sprintf("%s at times %d to %d", numeral.And(parts), f.First, f.Last)
}

// echoes names the nodes of the leading moments that repeat the one before them.
func echoes(moments []Moment) string {
	var nodes []string
	for i := 0; i < len(moments) && moments[i].echo; i++ {
		nodes = append(nodes, moments[i].Node)
	}
	if nodes == nil {
		return ""
	}
	return "; likewise " + numeral.And(nodes)
}

// repeats reports whether a moment has the text of another, except for its own node.
func (m Moment) repeats(other Moment) bool {
	anonymous := func(c Clause, node string) string { return strings.ReplaceAll(c.Text, strconv.Quote(node), "\x00") }
	return m.Time == other.Time && slices.EqualFunc(m.Clauses, other.Clauses, func(c, d Clause) bool {
		plain := c.Faults == nil && (c.Step == nil || c.Step.Kind != StepInput && !c.Step.Conflicting)
		return plain && anonymous(c, m.Node) == anonymous(d, other.Node)
	})
}

// wrap joins the clauses into lines of about width characters, or into one line if width is 0.
func (m Moment) wrap(width int) (lines []string) {
	for _, c := range m.Clauses {
		if last := len(lines) - 1; last < 0 {
			lines = append(lines, c.Text)
		} else {
			lines[last] += ";"
			if width > 0 && utf8.RuneCountInString(lines[last]+c.Text) >= width {
				lines = append(lines, c.Text)
			} else {
				lines[last] += " " + c.Text
			}
		}
	}
	return lines
}
