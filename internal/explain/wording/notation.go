package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// tuple writes a tuple in the text about a node.
func (p Prose) tuple(f datalog.Fact, node string) string {
	switch {
	case !p.Short && p.Format != nil:
		return p.mark + p.Format(f, node) + p.mark
	case !p.Short:
		return p.mark + datalog.FormatTuple(p.name(f.Relation), f.Args) + p.mark
	case f.Args[0] != datalog.String(node):
		return p.call(f.Relation, p.values(f.Args))
	}
	if sender := p.senderColumn(f.Relation); sender > 0 && !p.IsStored(f.Relation) {
		return p.payload(f, node) + party(" from ", f.Args[sender])
	}
	return p.call(f.Relation, p.values(f.Args[1:]))
}

// payload writes a message in a text that names its sender and its receiver.
func (p Prose) payload(f datalog.Fact, receiver string) string {
	if !p.Short {
		return p.tuple(f, receiver)
	}
	values := p.values(f.Args)
	if sender := p.senderColumn(f.Relation); sender > 0 {
		values = slices.Delete(values, sender, sender+1)
	}
	return p.call(f.Relation, values[1:])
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

func (p Prose) values(args []datalog.Value) (texts []string) {
	for _, v := range args {
		texts = append(texts, Labeler{}.value(v))
	}
	return texts
}

func (p Prose) call(r datalog.RelID, values []string) string {
	text := p.name(r)
	if len(values) > 0 {
		text += "(" + strings.Join(values, ",") + ")"
	}
	return p.mark + text + p.mark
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
	values := p.values(s.Tuple.Args)
	for i, old := range p.values(s.Change().Old.Args) {
		if old != values[i] {
			values[i] = old + "→" + values[i]
		}
	}
	if s.Tuple.Args[0] == datalog.String(s.Node) {
		values = values[1:]
	}
	return p.call(s.Tuple.Relation, values)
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
