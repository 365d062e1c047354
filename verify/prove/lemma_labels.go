package prove

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/induction/lemmas"
	"molly/internal/induction/sentset"
	"molly/verify/prove/internal/translate"
)

// lemmaPattern is a form with the text of its columns, such as "a", _ and >=2.
type lemmaPattern struct {
	lemmas.Form
	columns []string
}

func newLemmaPattern(f lemmas.Form) lemmaPattern {
	p := lemmaPattern{Form: f}
	for i, v := range f.Args {
		p.columns = append(p.columns, v.String())
		if i == f.Bounded && f.Op != datalog.Equal {
			p.columns[i] = f.Op.String() + p.columns[i]
		}
	}
	return p
}

func (p lemmaPattern) isFree(column int) bool { return p.Args[column].Type() == datalog.Unknown }

func (p lemmaPattern) node(column int) string {
	switch {
	case p.isFree(column):
		return "some node"
	case p.Args[column].Type() != datalog.Text:
		return "no node"
	}
	return translate.Quote(p.Args[column].Text())
}

// sender names the node of a column after a preposition, unless any node matches.
func (p lemmaPattern) sender(preposition string, column int) string {
	if p.isFree(column) {
		return ""
	}
	return " " + preposition + " " + p.node(column)
}

// atLeast returns the least value of a counter that matches. Its tuples are its values from first
// up to the current one.
func (p lemmaPattern) atLeast(first int64) int64 {
	last := len(p.Args) - 1
	if p.Bounded == last && p.Op == datalog.LessEqual {
		return first
	}
	return max(p.Args[last].Number(), first)
}

// labelPattern writes a pattern in the terms of the source, such as [vote("a", >=2) was sent].
func (m *model) labelPattern(f lemmas.Form) string {
	p, last := newLemmaPattern(f), len(f.Args)-1
	switch f.Kind {
	case sentset.Sent:
		return fmt.Sprintf("[%s was sent%s]", m.patternTuple(p, last), p.sender("by", last))
	case sentset.Due:
		message := m.patternTuple(p, last-1) + p.sender("from", last-1)
		if p.isFree(last) {
			return "[" + message + " is in flight]"
		}
		return fmt.Sprintf("[%s is due in %s rounds]", message, p.columns[last])
	case sentset.Time:
		return fmt.Sprintf("[time at %s >= %d]", p.node(0), p.atLeast(2))
	case sentset.Running:
		return "[" + p.node(0) + " has booted]"
	case sentset.WasDown:
		return "[" + p.node(0) + " is down]"
	case sentset.Uses:
		return m.labelUses(p)
	case sentset.Faults:
		return fmt.Sprintf("[uses of %s at %s >= %d]", m.Source.SourceName(f.Relation), p.node(0), p.atLeast(1))
	case sentset.Outages:
		return fmt.Sprintf("[outages of %s >= %d]", p.node(0), p.atLeast(1))
	}
	return m.labelStored(p)
}

// patternTuple writes the columns of a pattern before end as a tuple of its relation.
func (m *model) patternTuple(p lemmaPattern, end int) string {
	columns := p.columns[:end]
	if m.choosesMessage(p.Relation) {
		columns = columns[1:]
	}
	return m.Source.SourceName(p.Relation) + "(" + strings.Join(columns, ", ") + ")"
}

// choosesMessage reports whether a relation is the input of an @async rule. Its first column is then
// the sender.
func (m *model) choosesMessage(id datalog.RelID) bool {
	point := m.Source.Relations[id].Choice
	return point != nil && point.Sent
}

func (m *model) labelUses(p lemmaPattern) string {
	input := m.patternTuple(p, len(p.Args)-1)
	if m.choosesMessage(p.Relation) {
		input += p.sender("from", 0)
	}
	if n := p.atLeast(1); n > 1 {
		return fmt.Sprintf("[%s has occurred at least %d times]", input, n)
	}
	return "[" + input + " has occurred]"
}

func (m *model) labelStored(p lemmaPattern) string {
	r := &m.Source.Relations[p.Relation]
	switch {
	case r.Purpose == "", r.Purpose == datalog.StoredHelper:
		return m.patternTuple(p, len(p.Args))
	case r.Purpose.OfMonitor() && !r.Purpose.HasTuples(): // these share one phrase, without columns
		return fmt.Sprintf("[the history of %s has record #%d(%s)]", r.For, p.Relation, strings.Join(p.columns, ", "))
	case p.Op == datalog.Equal:
		return m.describe(datalog.Fact{Relation: p.Relation, Args: p.Args})
	}
	// A phrase can move the columns, so a placeholder marks the bounded one.
	placeholder, args := datalog.Int(math.MinInt64), slices.Clone(p.Args)
	args[p.Bounded] = placeholder
	label := m.describe(datalog.Fact{Relation: p.Relation, Args: args})
	return strings.ReplaceAll(label, placeholder.String(), p.columns[p.Bounded])
}

// labelCopies writes a pattern of counted messages, such as [copies of add("s") from c >= 2].
func (m *model) labelCopies(f lemmas.Form) string {
	p, sender := newLemmaPattern(f), len(f.Args)-2
	message := m.patternTuple(p, sender) + p.sender("from", sender)
	if n := p.atLeast(1); n > 1 {
		return fmt.Sprintf("[copies of %s >= %d]", message, n)
	}
	return "[" + message + " is in flight]"
}
