package wording

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// causeLine is a line of a cause before it wraps.
type causeLine struct {
	when     when
	node     string
	clauses  []Phrase
	likewise []string // the other nodes that take the same step
}

// when is the head of a line: the round of a step, or that of a wait.
type when struct {
	round  int // 0 for a wait at the end of the run
	isWait bool
}

func (w when) String() string {
	switch {
	case !w.isWait:
		return fmt.Sprint("time ", w.round)
	case w.round == 0:
		return "at end"
	}
	return fmt.Sprint("at ", w.round)
}

// Cause writes the slice of a story in the short notation: a line for each node and round, the waits
// of a stuck run, the violation, and the number of omitted steps.
func Cause(s *story.Story, violation string, page *Page) {
	p := Prose{Story: s, Short: true}
	lines, loopAt := p.causeLines()
	whenWidth, nodeWidth := 0, 0
	for _, l := range lines {
		whenWidth = max(whenWidth, len(l.when.String()))
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(l.node))
	}
	indent := whenWidth + nodeWidth + 6
	for line := range strings.Lines(p.Unordered()) {
		page.Line(strings.TrimSuffix(line, "\n"))
	}
	if periods := p.periods(); periods != nil {
		page.write("Timers: ", 2, periods...)
	}
	for i, l := range lines {
		if i == loopAt {
			page.Line(fmt.Sprintf("Loop: the following steps repeat %s until time %d.",
				Every(s.Loop.Period), s.Violated.Time))
		}
		if l.likewise != nil {
			l.clauses = append(l.clauses, Phrase{Text: "likewise " + numeral.And(l.likewise)})
		}
		head := fmt.Sprintf("%-*s  %-*s  ", whenWidth, l.when, nodeWidth, l.node)
		if i > 0 && i != loopAt && l.continues(lines[i-1]) {
			head = strings.Repeat(" ", indent) + "also "
		}
		page.write(head, indent, l.clauses...)
	}
	head := fmt.Sprintf("time %d  ", s.Violated.Time)
	page.write(head, len(head)+2, Phrase{Text: "violation: " + violation, emphasis: Conflict})
	if guesses := len(s.Waits) - len(s.ShownWaits()); guesses > 0 {
		page.Line("(molly verify --verbose also shows " + numeral.Count(guesses, "blocked step") +
			" that no rerun confirms as a cause)")
	}
	if s.Omitted > 0 {
		page.Line("(" + numeral.Count(s.Omitted, "other step") +
			" omitted; molly verify --verbose and molly run show the whole run)")
	}
}

// Guesses writes the waits that [Cause] leaves out, because no rerun confirms them.
func Guesses(s *story.Story, page *Page) {
	p := Prose{Story: s, Short: true}
	for _, wait := range s.Waits {
		if s.IsGuess(wait) {
			head := fmt.Sprintf("%s  %s  ", whenOf(wait), wait.Node)
			page.write(head, utf8.RuneCountInString(head)+2, p.waitClauses(wait)...)
		}
	}
}

// whenOf returns the head of the line of a wait.
func whenOf(wait *story.Step) when {
	if wait.Refusal().AtEnd {
		return when{isWait: true}
	}
	return when{round: wait.Time, isWait: true}
}

// causeLines returns the lines of the slice and of the waits, and the index of the loop's first line or -1.
func (p Prose) causeLines() (lines []causeLine, loopAt int) {
	clauses := func(m *story.Moment) []Phrase { return p.clauses(p.Phrases([]*story.Moment{m})[0]) }
	loopAt = -1
	for _, m := range p.Lines {
		l := causeLine{when: when{round: m.Time}, node: m.Node, clauses: clauses(m.Moment)}
		if loop := p.Loop; loop != nil && m.Time >= loop.Start {
			if loopAt < 0 {
				loopAt = len(lines)
			}
			if m.Time >= loop.Start+loop.Period && m.InConflict() {
				l.clauses = append(l.clauses, Phrase{Text: "this step is in the conflict"})
			}
		}
		if text := p.Repetition(m); text != "" {
			l.clauses = append(l.clauses, Phrase{Text: text})
		}
		if slices.ContainsFunc(m.Steps, isUnique) || !l.joinEqual(lines) {
			lines = append(lines, l)
		}
	}
	for _, wait := range p.waitsInOrder() {
		l := causeLine{when: whenOf(wait), node: wait.Node, clauses: p.waitClauses(wait)}
		if !wait.Refusal().AtEnd {
			l.omitStatedReads(lines, wait.Time)
		}
		if !l.joinEqual(lines) {
			lines = append(lines, l)
		}
	}
	return lines, loopAt
}

// omitStatedReads drops the state that another line of the same node shows for a round.
func (l *causeLine) omitStatedReads(lines []causeLine, round int) {
	for _, other := range lines {
		if other.node != l.node || other.when != (when{round: round}) {
			continue
		}
		l.clauses = slices.DeleteFunc(l.clauses, func(c Phrase) bool {
			return c.state != nil && slices.ContainsFunc(other.clauses, c.hasSameState)
		})
	}
}

// isUnique reports whether a step needs a line of its own node.
func isUnique(s *story.Step) bool { return s.Conflict || (s.Faults != nil && s.Kind != story.Message) }

// joinEqual adds the node of a line to an equal line of the same round, and reports whether there is one.
func (l causeLine) joinEqual(lines []causeLine) bool {
	for i := len(lines) - 1; i >= 0 && lines[i].when == l.when; i-- {
		if l.repeats(lines[i]) {
			lines[i].likewise = append(lines[i].likewise, l.node)
			return true
		}
	}
	return false
}

// continues reports whether a line is another handler of the same step. It starts a row of its own, so
// that the scope of its repetition is clear.
func (l causeLine) continues(previous causeLine) bool {
	return l.when == previous.when && l.node == previous.node && !l.when.isWait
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
	return l.node != other.node && slices.EqualFunc(l.clauses, other.clauses, func(c, d Phrase) bool {
		return nodeName().ReplaceAllStringFunc(c.Text, swapped) == d.Text
	})
}

// nodeName matches a string, or a word that may name a node.
var nodeName = lazy.Regexp(`"(?:[^"\\]|\\.)*"|[^\s,()→]+`)
