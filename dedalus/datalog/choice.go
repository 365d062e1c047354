package datalog

import (
	"context"
	"fmt"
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

	// Outranked means that the options wait in a queue in which other messages can come first, so even
	// the smallest option can need an input.
	Outranked bool
	// Taken names the relation of the options that a queue takes, or is empty. An input for another
	// option has no effect.
	Taken string

	Optional bool // the rule is a may rule, and Columns is empty
	Deletes  bool // the may rule deletes its tuples
	Repeats  int  // of each input, as in [failure.Choice]
	// WhileDown makes an input hold even if its location is down, for rules that can fire then.
	WhileDown bool
	// Fault is the kind of the inputs if they are faults, and Repeats then limits their total.
	Fault failure.Kind
}

// HoldsWhileDown reports whether the inputs of a relation hold even at a node that is down.
// All such relations are generated, so they have no facts.
func (p *Program) HoldsWhileDown(r RelID) bool {
	c := p.Relations[r].Choice
	return (c != nil && c.WhileDown) || p.Relations[r].Purpose == StartHelper || p.Relations[r].Purpose == FlushHelper ||
		(p.Relations[r].Purpose == HoldHelper && p.Relations[r].Ghost)
}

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
//
// If the context ends, the error is a *ListingError that wraps its cause.
func (p *Program) WithChoices(ctx context.Context, nodes []string, spec failure.Spec) (*Program, error) {
	p, err := p.WithFaults(nodes, spec)
	if err != nil {
		return nil, err
	}
	bounds := fmt.Sprintf("%q %v %t", nodes, spec, spec.Legacy)
	if (!p.inputsDependOnBounds() && !p.unlisted) || p.choicesFor == (choicesFor{p, bounds}) {
		return p, nil
	}
	q := p.withoutOptions(spec.EOT)
	q.unlisted, q.choicesFor = false, choicesFor{q, bounds}
	added, err := q.listInputs(ctx, nodes, spec)
	if err != nil {
		return nil, err
	}
	q.insertOptions(added)
	same := func(a, b Input) bool {
		return a.Relation == b.Relation && slices.Equal(a.Args, b.Args) && slices.Equal(a.Times, b.Times)
	}
	if p.choicesAdded && !p.unlisted && slices.EqualFunc(p.Inputs, q.Inputs, same) {
		return p, nil
	}
	return q, nil
}

// withoutOptions returns a copy without the inputs of choice points and messages, in which open input
// windows last until eot.
func (p *Program) withoutOptions(eot int) *Program {
	q := *p
	q.choicesAdded = true
	if p.rewritten.result == p {
		q.rewritten.result = &q
	}
	q.Inputs = slices.DeleteFunc(slices.Clone(p.Inputs), func(in Input) bool {
		return p.Relations[in.Relation].Choice != nil || in.Fault.Kind.OfMessage()
	})
	for i, in := range q.Inputs {
		if in.Open {
			q.Inputs[i].Times = []int{in.Times[0]}
			for t := in.Times[0] + 1; t <= eot; t++ {
				q.Inputs[i].Times = append(q.Inputs[i].Times, t)
			}
		}
	}
	return &q
}

// insertOptions adds inputs. Pauses and clock faults stay last, because their number depends on EFF.
func (p *Program) insertOptions(list []Input) {
	p.Inputs = slices.Insert(p.Inputs, len(p.Inputs)-len(p.rewritten.inputs), list...)
}

// Admits reports whether an option can be an input at a time. A lost write needs an outage to follow.
func (c *ChoicePoint) Admits(spec failure.Spec, option []Value, time int) bool {
	return c.Fault != failure.LostWrite || (spec.Crashable.Has(option[0].Text()) && (spec.CrashUntil == 0 || time < spec.CrashUntil))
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
	if r.Envelope > 0 {
		return failure.HandlingName(chooser, p.MessageName(in.Relation, args[len(args)-1], args))
	}
	if r.Queue > 0 {
		return failure.HandlingName(chooser, FormatTuple(name, args))
	}
	return failure.ChoiceName(chooser, FormatTuple(name, args))
}

// OffersOnce reports whether the inputs of a relation have options in a single round, as for may p(*)@1.
func (p *Program) OffersOnce(r RelID) bool {
	c := p.Relations[r].Choice
	return c != nil && !slices.ContainsFunc(p.Rules, func(rule Rule) bool {
		return p.Relations[rule.Head.Relation].Name == c.Options && !rule.firesOnce(p.Now)
	})
}

// firesOnce reports whether a deductive rule reads the time and confines it to one round.
func (r *Rule) firesOnce(now RelID) bool {
	first, last := int64(1), int64(0)
	for _, l := range r.Body {
		bindsLeft := func(k Literal) bool {
			return k.Kind == Positive && k.Atom.Relation == now && k.Atom.At == 0 && k.Atom.Args[1].Kind == Variable &&
				k.Atom.Args[1].Var == l.Left.Var
		}
		switch {
		case l.Kind != Comparison || l.Left.Kind != Variable || l.Right.Kind != Constant || !slices.ContainsFunc(r.Body, bindsLeft):
		case l.Op == GreaterEqual:
			first = l.Right.Value.Number()
		case l.Op == LessEqual:
			last = l.Right.Value.Number()
		}
	}
	return r.Timing == Deductive && first == last
}
