package datalog

import (
	"fmt"
	"maps"
	"slices"

	"molly/failure"
)

// ChoicePoint describes the input relation that resolves a nondeterministic rule. A rule with
// choose<X> in its head derives the largest option that is also an input, or else the smallest
// option. A may rule derives the options that are also inputs.
type ChoicePoint struct {
	Options string // the relation of all tuples that the rule could derive
	Columns []int  // the chosen columns of Options; the others identify a group
	Sent    bool   // the rule is asynchronous, and Options has the sender as an extra first column
	Number  int    // among the rules whose inputs would have the same names, from 1
	Pos     Position

	// Outranked means that the options wait in a queue in which another relation comes first, so even the smallest option needs
	// an input.
	Outranked bool

	Optional bool // the rule is a may rule, and Columns is empty
	Deletes  bool // the may rule deletes its tuples
	Repeats  int  // of each input, as in [failure.Choice]
	// WhileDown makes an input hold even if its location is down, for rules that can fire then.
	WhileDown bool
	// Fault is the kind of the inputs if they are faults, and Repeats then limits their total.
	Fault failure.Kind
}

// HoldsWhileDown reports whether the inputs of a relation hold even at a node that is down.
func (p *Program) HoldsWhileDown(r RelID) bool {
	c := p.Relations[r].Choice
	return c != nil && c.WhileDown || p.Relations[r].Purpose == StartHelper || p.Relations[r].Purpose == FlushHelper
}

// maxChoices limits the tuples and times that the choose and may rules of a program expand to.
const maxChoices = 200_000

// HasChoices reports whether the program has a choose rule or a may rule.
func (p *Program) HasChoices() bool {
	return slices.ContainsFunc(p.Relations, func(r Relation) bool { return r.Choice != nil })
}

// ChoicesMissing reports whether the program needs [Program.WithChoices], which has not been
// called. Evaluating it would cover only some of its behaviors.
func (p *Program) ChoicesMissing() bool { return !p.choicesAdded && p.inputsDependOnBounds() }

func (p *Program) inputsDependOnBounds() bool {
	return p.HasChoices() || p.rewritten.messages || slices.ContainsFunc(p.Inputs, func(in Input) bool { return in.Open })
}

// choicesFor records the nodes and failure model for which WithChoices returned a program. It does not
// apply to a copy, which may have other rules.
type choicesFor struct {
	program *Program
	bounds  string
}

// WithChoices returns the program with an input for every option that a choose rule can take
// instead of its smallest, and for every tuple that a may rule can derive. It extends open input
// windows to EOT. It applies [Program.WithFaults] first, and returns p itself if nothing changes.
//
// If spec.EOT is 0, the inputs cover runs of any length. Their Times are then meaningless, and the
// caller must allow each of them in every round.
func (p *Program) WithChoices(nodes []string, spec failure.Spec) (*Program, error) {
	p, err := p.WithFaults(nodes, spec)
	bounds := fmt.Sprintf("%q %v %t", nodes, spec, spec.Legacy)
	if err != nil || !p.inputsDependOnBounds() || p.choicesFor == (choicesFor{p, bounds}) {
		return p, err
	}
	q := *p
	q.choicesAdded, q.choicesFor = true, choicesFor{&q, bounds}
	if p.rewritten.result == p {
		q.rewritten.result = &q
	}
	q.Inputs = slices.DeleteFunc(slices.Clone(p.Inputs), func(in Input) bool {
		return p.Relations[in.Relation].Choice != nil || in.Fault.Kind.OfMessage()
	})
	for i, in := range q.Inputs {
		if in.Open {
			q.Inputs[i].Times = []int{in.Times[0]}
			for t := in.Times[0] + 1; t <= spec.EOT; t++ {
				q.Inputs[i].Times = append(q.Inputs[i].Times, t)
			}
		}
	}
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
				problem := "options for choose in this rule"
				if r.Choice.Optional {
					problem = "possible tuples in this rule"
				}
				if r.Queue > 0 {
					problem = "possible messages in this queue"
				}
				if r.Choice.Fault == failure.LostWrite {
					problem = "possible unsynced writes"
				}
				return nil, fmt.Errorf("%s: too many %s for %s: "+
					"take its columns from relations with few values, or shorten the run", r.Choice.Pos, problem, r.For)
			}
			room -= len(tuples)
			for _, args := range tuples {
				if r.Choice.Fault == failure.LostWrite && (!spec.Crashable.Has(args[0].Text()) || spec.CrashUntil > 0 && t >= spec.CrashUntil) {
					continue // no outage can follow
				}
				name := FormatTuple(r.Name, args)
				if _, known := index[name]; !known {
					index[name] = len(added)
					added = append(added, p.OptionInput(RelID(id), args))
				}
				in := &added[index[name]]
				in.Times = append(in.Times, t)
			}
		}
	}
	messages, err := d.messages.inputs()
	if err != nil {
		return nil, err
	}
	added = append(added, messages...)
	// Pauses and clock faults come last, because their number depends on EFF.
	q.Inputs = slices.Insert(q.Inputs, len(q.Inputs)-len(q.rewritten.inputs), added...)
	same := func(a, b Input) bool {
		return a.Relation == b.Relation && slices.Equal(a.Args, b.Args) && slices.Equal(a.Times, b.Times)
	}
	if p.choicesAdded && slices.EqualFunc(p.Inputs, q.Inputs, same) {
		return p, nil
	}
	return &q, nil
}

// OptionInput returns the input of r, without its times, that takes an option of r's choice point.
func (p *Program) OptionInput(r RelID, option []Value) Input {
	c := p.Relations[r].Choice
	in := Input{Relation: r, Args: option, Repeats: failure.Unlimited, Pos: c.Pos}
	if c.Optional {
		in.Repeats = c.Repeats
	}
	if c.Fault.IsDeclared() {
		in.Fault = failure.Fault{Kind: c.Fault, Node: p.InputName(in)}
	}
	return in
}

// alternatives lists the options in order, except those that a choose rule takes by default. It
// fails if a location has more options than there is room for.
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
			if c.Optional || c.Outranked || slices.ContainsFunc(c.Columns, func(i int) bool { return args[i] != b[i].values[0] }) {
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
	if r.Purpose == HoldHelper {
		return in.Fault.Node
	}
	if r.Purpose == LoseHelper || r.Purpose == ArriveHelper {
		return p.MessageName(in.Relation, in.Args[0], in.Args[1:])
	}
	if r.Choice == nil {
		return FormatTuple(p.Relations[p.Delivered(in.Relation)].Name, in.Args)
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
	if r.Purpose == RevertsHelper {
		name = failure.OldPrefix + name
	} else if r.Purpose == DurableHelper {
		name = failure.AsOfPrefix + name
	}
	if r.Choice.Deletes {
		name = "delete " + name
	}
	if r.Choice.Optional && !r.Choice.Sent {
		return FormatTuple(name, args)
	}
	if r.Queue > 0 {
		return failure.HandlingName(chooser, FormatTuple(name, args))
	}
	return failure.ChoiceName(chooser, FormatTuple(name, args))
}
