package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// tuple writes a tuple in the text about a node.
func (p Prose) tuple(f datalog.Fact, node string) string {
	switch {
	case !p.Short:
		return p.mark + datalog.FormatTuple(p.name(f.Relation), f.Args) + p.mark
	case f.Args[0] != datalog.String(node):
		return p.call(f, p.columnsFrom(f.Relation, 0), nil)
	}
	if sender := p.senderColumn(f.Relation); sender > 0 && !p.IsStored(f.Relation) {
		return p.payload(f, node) + party(" from ", f.Args[sender])
	}
	return p.call(f, p.columnsFrom(f.Relation, 1), nil)
}

// payload writes a message in a text that names its sender and its receiver.
func (p Prose) payload(f datalog.Fact, receiver string) string {
	if !p.Short {
		return p.tuple(f, receiver)
	}
	sender := p.senderColumn(f.Relation)
	columns := slices.DeleteFunc(p.columnsFrom(f.Relation, 1), func(column int) bool { return column == sender })
	return p.call(f, columns, nil)
}

// senderColumn returns the first column in which the messages of a relation name their sender, or 0.
func (p Prose) senderColumn(r datalog.RelID) int {
	for column := 1; p.Index.Sent[r] && column < p.Index.Program.Relations[r].Arity(); column++ {
		if p.Index.NamesSender(r, column) {
			return column
		}
	}
	return 0
}

// party writes the sender or receiver of a pattern after a preposition, unless it is any node.
func party(preposition string, node datalog.Value) string {
	if facts.IsAny(node) {
		return ""
	}
	return preposition + Labeler{}.value(node)
}

// call writes some columns of a tuple, and the values of an old tuple that differ, if it is not nil. Values
// have the names that figures give them, except that the relation names its only value.
func (p Prose) call(f datalog.Fact, columns []int, old *datalog.Fact) string {
	labels := Labeler{Story: p.Story}
	list := labels.named(f, columns, func(column int) string {
		if old != nil && old.Args[column] != f.Args[column] {
			return labels.value(old.Args[column]) + "→" + labels.value(f.Args[column])
		}
		return labels.value(f.Args[column])
	})
	text := p.name(f.Relation)
	if len(list) == 1 {
		list[0].caption = ""
	}
	if len(list) > 0 {
		text += arguments(list)
	}
	return p.mark + text + p.mark
}

func (p Prose) columnsFrom(r datalog.RelID, first int) []int {
	return Labeler{Story: p.Story}.columnsFrom(r, first)
}

// input writes the tuple of an input or a declared fault.
func (p Prose) input(s *story.Step) string {
	if p.Short {
		return p.tuple(s.Tuple, s.Node)
	}
	return p.tuple(s.Tuple, "")
}

// refused writes the tuple that a node cannot derive.
func (p Prose) refused(s *story.Step) string {
	if p.Short && p.verb(s) == "send" {
		return p.payload(s.Tuple, "") + party(" to ", s.Tuple.Args[0])
	}
	return p.tuple(s.Tuple, s.Node)
}

// replacement writes a Gain with the old value of each column that changes, as in age(6→7).
func (p Prose) replacement(s *story.Step) string {
	first := 0
	if s.Tuple.Args[0] == datalog.String(s.Node) {
		first = 1
	}
	return p.call(s.Tuple, p.columnsFrom(s.Tuple.Relation, first), s.Change().Old)
}

// destinations lists the receivers of a broadcast. The short notation adds the fate of each message, as
// in "b (lost) and c". Those with a fate come first, so that none seems to cover the whole list.
func (p Prose) destinations(broadcast []*story.Step) string {
	var affected, others, fates []string
	for _, copies := range groupBy(broadcast, func(m *story.Step) any { return m.To }) {
		var own []string
		for _, m := range copies {
			if fate := p.fate(m); p.Short && fate != "" && !m.DiesWithSender() {
				own = append(own, fate)
			}
		}
		if fate := strings.Join(slices.Compact(own), ", and "); fate != "" {
			affected = append(affected, copies[0].To+" ("+fate+")")
			fates = append(fates, fate)
		} else {
			others = append(others, copies[0].To)
		}
	}
	if others != nil || len(affected) == 1 || len(slices.Compact(fates)) > 1 {
		return numeral.And(append(affected, others...))
	}
	quantifier := "all"
	if len(affected) == 2 {
		quantifier = "both"
	}
	return fmt.Sprintf("%s (%s %s)", numeral.And(receivers(broadcast)), quantifier, fates[0])
}

// isStated reports whether the line has said that its node has a tuple.
func (p Prose) isStated(f datalog.Fact) bool { return p.Short && p.stated[timeless(f)] }

// comparison writes a comparison with its values and an outcome, such as " is false".
func (p Prose) comparison(g *facts.Guard, outcome string) string {
	if !p.Short {
		left, right := g.Sides(p.variable)
		return left + " " + g.Op.String() + " " + right + outcome + p.assignment(g)
	}
	left, right := g.Sides(func(v facts.Variable) string { return Labeler{Story: p.Story}.valued(v, " ") })
	return left + " " + g.Op.String() + " " + right + outcome
}

// variable names a variable as its rule does, except that a count is named after what it counts.
func (p Prose) variable(v facts.Variable) string {
	if v.Counts {
		return Labeler{Story: p.Story}.operand(v)
	}
	return v.Name
}

// compared returns the tuples that the comparisons of a moment state in full.
func (p Prose) compared(m *story.Moment) map[facts.TupleAt]bool {
	stated := map[facts.TupleAt]bool{}
	for _, s := range m.Steps {
		tests := p.Index.Tests(s)
		if s.Kind == story.Refusal && s.Guard != nil {
			tests = slices.Concat(p.Index.Behind(s.Guard), s.Refusal().Others, []*facts.Guard{s.Guard})
		}
		for _, g := range tests {
			for _, v := range g.Variables {
				if len(v.Source.Args) == 2 && !v.Counts { // a location and the value
					stated[timeless(v.Source)] = true
				}
			}
		}
	}
	return stated
}

// assignment writes the values of a comparison's variables, with a leading space, or returns "".
func (p Prose) assignment(g *facts.Guard) string {
	var texts []string
	for _, v := range g.Variables {
		texts = append(texts, p.variable(v)+" = "+v.Value.String())
	}
	if texts == nil {
		return ""
	}
	return " (" + strings.Join(texts, ", ") + ")"
}
