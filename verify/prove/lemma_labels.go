package prove

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/translate"
)

// lemmaPattern is a form with the text of its columns, such as "a", _ and >=2.
type lemmaPattern struct {
	lemmas.Form
	columns []string
}

func (x *induction) newLemmaPattern(f lemmas.Form) lemmaPattern {
	p := lemmaPattern{Form: f}
	for i, v := range f.Args {
		text, op := v.String(), datalog.Equal
		if i == f.Bounded {
			op = f.Op
		}
		floor, isTime := x.abstract.Times.Floor(sentset.Column{Relation: f.Relation, Index: i})
		if isTime && !p.isFree(i) {
			text = relativeTime(v.Number())
			if op == datalog.Equal && v.Number() == floor {
				op = datalog.LessEqual
			}
		}
		if op != datalog.Equal {
			text = op.String() + text
		}
		p.columns = append(p.columns, text)
	}
	return p
}

// relativeTime writes the image of a time, such as now-2.
func relativeTime(image int64) string {
	if image == 0 {
		return "now"
	}
	return fmt.Sprintf("now%+d", image)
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

// label writes a pattern in the terms of the source, such as [vote("a", >=2) was sent].
func (x *induction) label(f lemmas.Form) string {
	m, p, last := x.model, x.newLemmaPattern(f), len(f.Args)-1
	switch f.Kind {
	case sentset.Copies:
		return m.labelCopies(p)
	case sentset.Several:
		return fmt.Sprintf("[%s%s may have several copies in flight]", m.patternTuple(p, last), p.sender("from", last))
	case sentset.Behind:
		return x.labelOrder(p)
	case sentset.Origin:
		return "[time 0 is " + p.columns[1] + "]"
	case sentset.Ahead:
		return fmt.Sprintf("[the clock of %s has shown %s]", p.node(0), relativeTime(p.atLeast(1)))
	case sentset.Sent:
		return m.labelSent(p)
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

// labelSent writes a pattern of sent messages. That of a part can restrict its header, as in
// [entry("b", 1) was sent by a with snapshot("b", >=2)].
func (m *model) labelSent(p lemmaPattern) string {
	sender := m.Source.Relations[p.Relation].Arity()
	text := m.patternTuple(p, sender) + " was sent" + p.sender("by", sender)
	isFixed := func(v datalog.Value) bool { return v.Type() != datalog.Unknown }
	if !slices.ContainsFunc(p.Args[sender+1:], isFixed) {
		return "[" + text + "]"
	}
	d, own := m.Source.PartOf(p.Relation), p.columns[sender+1:]
	var header []string
	for _, shared := range d.Shared {
		if shared >= 0 {
			header = append(header, p.columns[shared])
		} else {
			header, own = append(header, own[0]), own[1:]
		}
	}
	return fmt.Sprintf("[%s with %s(%s)]", text, m.Source.SourceName(d.Header), strings.Join(header, ", "))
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
	case r.Purpose.OfTimer():
		age := len(p.Args) - 1
		timer := fmt.Sprintf("the timer of %s for (%s)", r.For, strings.Join(p.columns[:age], ", "))
		if p.isFree(age) {
			return "[" + timer + " runs]"
		}
		return fmt.Sprintf("[%s has the age %s]", timer, p.columns[age])
	case r.Purpose.OfMonitor() && !r.Purpose.HasTuples(): // these share one phrase, without columns
		return fmt.Sprintf("[the history of %s has record #%d(%s)]", r.For, p.Relation, strings.Join(p.columns, ", "))
	}
	// A phrase can move the columns, so placeholders mark those that are no plain values.
	args := slices.Clone(p.Args)
	var replacements []string
	for i, column := range p.columns {
		if column != args[i].String() {
			args[i] = datalog.Int(math.MinInt64 + int64(i))
			replacements = append(replacements, args[i].String(), column)
		}
	}
	return strings.NewReplacer(replacements...).Replace(m.describe(datalog.Fact{Relation: p.Relation, Args: args}))
}

// labelOrder writes a pattern of the kind Behind, such as [unlock("s") from c is behind lock("s")].
func (x *induction) labelOrder(p lemmaPattern) string {
	first, second := x.abstract.Ordered(p.Relation)
	sender := x.Source.Relations[first].Arity()
	later, earlier := p, p
	later.Relation, earlier.Relation = first, second
	earlier.columns = slices.Concat(p.columns[:1], p.columns[sender+1:])
	return fmt.Sprintf("[%s%s is behind %s]",
		x.patternTuple(later, sender), p.sender("from", sender), x.patternTuple(earlier, len(earlier.columns)))
}

// labelCopies writes a pattern of counted messages, such as [copies of add("s") from c >= 2].
func (m *model) labelCopies(p lemmaPattern) string {
	sender := len(p.Args) - 2
	message := m.patternTuple(p, sender) + p.sender("from", sender)
	if n := p.atLeast(1); n > 1 {
		return fmt.Sprintf("[copies of %s >= %d]", message, n)
	}
	return "[" + message + " is in flight]"
}
