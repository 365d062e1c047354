package datalog

import (
	"fmt"
	"maps"
	"slices"

	"molly/failure"
)

// ChoicePoint describes the input relation that resolves a rule with choose<X> in its head. The
// rule derives the largest option that is also an input, or else the smallest option.
type ChoicePoint struct {
	Options string // the relation of all tuples that the rule could derive
	Columns []int  // the chosen columns of Options; the others identify a group
	Sent    bool   // the rule is asynchronous, and Options has the sender as an extra first column
	Number  int    // among the choose rules of one relation, from 1
	Pos     Position
}

// maxChoices limits the tuples and times that the choose rules of a program expand to.
const maxChoices = 200_000

// HasChoices reports whether a rule of the program uses choose.
func (p *Program) HasChoices() bool {
	return slices.ContainsFunc(p.Relations, func(r Relation) bool { return r.Choice != nil })
}

// ChoicesMissing reports whether the program uses choose, but [Program.WithChoices] has not added
// the inputs. Evaluating it would cover only the smallest options.
func (p *Program) ChoicesMissing() bool { return !p.choicesAdded && p.HasChoices() }

// WithChoices returns the program with an input for every option that a choose rule can take
// instead of its smallest. It returns p itself if nothing changes.
//
// If spec.EOT is 0, the inputs cover runs of any length. Their Times are then meaningless, and the
// caller must allow each of them in every round.
func (p *Program) WithChoices(nodes []string, spec failure.Spec) (*Program, error) {
	if !p.HasChoices() {
		return p, nil
	}
	q := *p
	q.choicesAdded = true
	q.Inputs = slices.DeleteFunc(slices.Clone(p.Inputs), func(in Input) bool {
		return p.Relations[in.Relation].Choice != nil
	})
	d := newDomains(&q, nodes, spec)
	var added []Input
	index, room := map[string]int{}, maxChoices
	// Inputs are ordered by their first time, so that a longer run does not renumber them.
	for t := 1; t <= max(1, spec.EOT); t++ {
		d.round(t)
		for id, r := range p.Relations {
			if r.Choice == nil {
				continue
			}
			options, _ := p.Lookup(r.Choice.Options)
			tuples, ok := r.Choice.alternatives(d.at(options, t), room)
			if !ok || d.exhausted() {
				return nil, fmt.Errorf("%s: too many options for choose in this rule for %s: "+
					"take its columns from relations with few values, or shorten the run", r.Choice.Pos, r.For)
			}
			room -= len(tuples)
			for _, args := range tuples {
				name := FormatTuple(r.Name, args)
				if _, known := index[name]; !known {
					index[name] = len(added)
					added = append(added, Input{
						Relation: RelID(id), Args: args, Repeats: failure.Unlimited, Pos: r.Choice.Pos,
					})
				}
				in := &added[index[name]]
				in.Times = append(in.Times, t)
			}
		}
	}
	q.Inputs = append(q.Inputs, added...)
	same := func(a, b Input) bool {
		return a.Relation == b.Relation && slices.Equal(a.Args, b.Args) && slices.Equal(a.Times, b.Times)
	}
	if p.choicesAdded && slices.EqualFunc(p.Inputs, q.Inputs, same) {
		return p, nil
	}
	return &q, nil
}

// alternatives lists the options in order, except the smallest of each group. It fails if a
// location has more options than there is room for.
func (c *ChoicePoint) alternatives(options table, room int) (list [][]Value, ok bool) {
	for _, location := range slices.SortedFunc(maps.Keys(options), Value.Compare) {
		b := options[location]
		tuples := [][]Value{nil}
		for _, column := range b {
			if column.all || len(list)+len(tuples)*len(column.values) > room {
				return nil, false
			}
			var longer [][]Value
			for _, prefix := range tuples {
				for _, v := range column.values {
					longer = append(longer, append(slices.Clip(prefix), v))
				}
			}
			tuples = longer
		}
		for _, args := range tuples {
			if slices.ContainsFunc(c.Columns, func(i int) bool { return args[i] != b[i].values[0] }) {
				list = append(list, args)
			}
		}
	}
	return list, true
}

// InputName returns the name of an input in scenarios: its tuple, or a phrase such as
// `a chooses grant("a", "c")`.
func (p *Program) InputName(in Input) string {
	r := p.Relations[in.Relation]
	if r.Choice == nil {
		return FormatTuple(r.Name, in.Args)
	}
	chooser, name, args := in.Args[0].String(), r.For, in.Args
	if args[0].Type() == Text {
		chooser = args[0].Text()
	}
	if r.Choice.Sent {
		args = args[1:]
	}
	if r.Choice.Number > 1 {
		name += fmt.Sprintf("#%d", r.Choice.Number)
	}
	return failure.ChoiceName(chooser, FormatTuple(name, args))
}
