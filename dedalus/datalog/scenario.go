package datalog

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"molly/failure"
	"molly/internal/base/meter"
)

// This file prepares a program for single runs, without listing the inputs of all others. That is
// possible because an input has no effect in a run that does not offer it.

// WithScenario is like [Program.WithChoices], but of the inputs that depend on the bounds it lists
// only those that some faults name. The result can run any subset of the faults, after
// [failure.Inputs.Find] has numbered them. It cannot be evaluated symbolically.
//
// A name that fits no relation is left out, so that Find reports it.
func (p *Program) WithScenario(nodes []string, spec failure.Spec, faults []failure.Fault) (*Program, error) {
	pauses := map[failure.Fault]bool{}
	for _, f := range failure.Scenario(faults).Of(failure.Pause) {
		pauses[f.At(0)] = true
	}
	// The shortest pauses stay, because descriptions of the failure model look for one.
	p, err := p.withFaults(nodes, spec, func(pause failure.Fault) bool { return pause.Until == 1 || pauses[pause] })
	if err != nil || (!p.inputsDependOnBounds() && spec.Pauses == 0) {
		return p, err
	}
	q := p.withoutOptions(spec.EOT)
	q.unlisted, q.choicesFor = true, choicesFor{}
	var added []Input
	index := map[failure.Fault]int{}
	for _, f := range slices.SortedFunc(slices.Values(faults), failure.Fault.Compare) {
		in, named := p.namedInput(f, nodes, spec)
		if !named {
			continue
		}
		key := p.unnumbered(in, 0)
		if _, known := index[key]; !known {
			index[key], added = len(added), append(added, in)
		}
		times := &added[index[key]].Times
		*times = slices.Compact(append(*times, f.Time))
	}
	q.insertOptions(added)
	return q, nil
}

// ForRuns returns the result of [Program.WithChoices] if that takes only a moment, and otherwise that of
// [Program.WithScenario]. The whole list gives an input the same number in every scenario, and lets
// explanations refer to other runs.
func (p *Program) ForRuns(ctx context.Context, nodes []string, spec failure.Spec, faults []failure.Fault) (*Program, error) {
	if !p.unlisted {
		brief, cancel := meter.WithLimit(ctx, briefListing)
		defer cancel()
		listed, err := p.WithChoices(brief, nodes, spec)
		if _, tooMany := errors.AsType[*ListingError](err); !tooMany {
			return listed, err
		}
	}
	return p.WithScenario(nodes, spec, faults)
}

const briefListing = meter.Second / 8

// Unlisted reports whether the program comes from [Program.WithScenario], and so may lack inputs.
func (p *Program) Unlisted() bool { return p.unlisted }

// unlistedFaults returns an example of each kind of fault, and of each fault rule, whose inputs
// [Program.WithScenario] has left out.
func (p *Program) unlistedFaults() (examples []failure.Choice) {
	if !p.unlisted {
		return nil
	}
	add := func(c failure.Choice) {
		c.Times = []int{1}
		examples = append(examples, c)
	}
	sends := false
	for id := range RelID(len(p.Relations)) {
		r := &p.Relations[id]
		sends = sends || r.Purpose == LoseHelper
		if r.Choice != nil && r.Choice.Fault.IsDeclared() {
			anyOption := slices.Repeat([]Value{String("")}, r.Arity())
			add(p.choice(p.OptionInput(id, anyOption)))
		}
	}
	if sends {
		add(failure.Choice{Fault: failure.LoseMessage("", 0)})
		add(failure.Choice{Fault: failure.HoldMessage("", 0, 1)})
	}
	isPause := func(in Input) bool { return in.Fault.Kind == failure.Pause }
	if i := slices.IndexFunc(p.Inputs, isPause); i >= 0 { // the pauses of one round are listed
		add(failure.Choice{Fault: failure.PauseOf(p.Inputs[i].Fault.Node, 0, 2)})
	}
	return examples
}

// OptionFault returns the occurrence of an option as a fault, without the number of an input.
func (p *Program) OptionFault(input RelID, option []Value, time int) failure.Fault {
	return p.unnumbered(p.OptionInput(input, option), time)
}

func (p *Program) unnumbered(in Input, time int) failure.Fault {
	if in.Fault.Kind.IsDeclared() {
		return in.Fault.At(time)
	}
	return failure.Choose(p.InputName(in), 0, time)
}

// PauseInput returns the tuple that begins a pause, for a program that is rewritten for pauses.
func (p *Program) PauseInput(pause failure.Fault) Fact {
	f := Fact{Relation: p.rewritten.begins, Time: pause.Time}
	if pause.Unsent {
		f.Relation = p.rewritten.stalls
	}
	f.Args = []Value{String(pause.Node), Int(int64(pause.Until - pause.Time))}
	return f
}

// namedInput returns the input, without its times, that a fault names.
func (p *Program) namedInput(f failure.Fault, nodes []string, spec failure.Spec) (_ Input, found bool) {
	name, parsed := parseInputName(f.Node)
	if !f.Kind.OfTuple() || !parsed || f.Time < 1 {
		return Input{}, false
	}
	for id := range RelID(len(p.Relations)) {
		var in Input
		var fits bool
		if r := &p.Relations[id]; r.Choice != nil {
			in, fits = p.namedOption(id, name)
			fits = fits && r.Choice.Admits(spec, in.Args, f.Time)
		} else if r.Purpose == LoseHelper && f.Kind.OfMessage() {
			in, fits = p.namedMessageFault(id, name, f)
			fits = fits && in.Relation != NoRelation && Unreliable(spec, nodes, in.Args[0], in.Args[1])
		}
		if !fits {
			continue
		}
		if named := p.unnumbered(in, f.Time); named.Kind == f.Kind && failure.SameName(named.Node, f.Node) {
			return in, true
		}
	}
	return Input{}, false
}

// namedOption is the inverse of [Program.InputName] for the inputs of one choice point.
func (p *Program) namedOption(input RelID, name inputName) (_ Input, fits bool) {
	r, args := &p.Relations[input], name.args
	if r.Choice.Sent {
		args = slices.Concat([]Value{String(name.chooser)}, args)
	}
	if r.Envelope > 0 {
		args = slices.Concat(args, []Value{String(name.sender)})
	}
	if !strings.Contains(name.relation, r.For) || !hasTypes(args, r.Types) {
		return Input{}, false
	}
	return p.OptionInput(input, args), true
}

// namedMessageFault returns the input for the fault of a single message, given the relation of its losses.
func (p *Program) namedMessageFault(lose RelID, name inputName, f failure.Fault) (_ Input, fits bool) {
	r, args := &p.Relations[lose], slices.Concat([]Value{String(name.sender)}, name.args)
	if served, _ := p.Lookup(r.For); name.relation != r.For || len(name.args) != p.Relations[served].Arity() {
		return Input{}, false
	}
	if r.Arity() > len(args) { // a queue's envelope
		from := args[0]
		gathers := func(rule Rule) bool {
			return rule.Timing == Asynchronous && rule.Aggregates() && p.SourceName(rule.Head.Relation) == r.For
		}
		if slices.ContainsFunc(p.Rules, gathers) {
			from = args[1]
		}
		args = append(args, from, unstamped.Value)
	}
	if !hasTypes(args, r.Types) {
		return Input{}, false
	}
	in := Input{Relation: lose, Args: args, Repeats: failure.Unlimited, Fault: f.At(0)}
	in.Fault.Node = p.MessageName(lose, args[0], args[1:])
	if f.Kind == failure.Arrive {
		in.Relation = p.companion(lose, ArriveHelper)
	} else if f.Kind == failure.Hold {
		in.Relation, in.Args = p.companion(lose, HoldHelper, Integer), append(args, Int(int64(f.D)))
	}
	return in, true
}

func hasTypes(args []Value, types []Type) bool {
	return slices.EqualFunc(args, types, func(v Value, t Type) bool { return v.Type() == t })
}

// inputName has the parts of a name such as `b handles ack("b", 1) from a`. Only the tuple is required.
type inputName struct {
	chooser  string
	relation string // with any prefix or number that [Program.InputName] adds
	args     []Value
	sender   string
}

func parseInputName(text string) (name inputName, ok bool) {
	first, rest := cutNodeName(text)
	if verb := (failure.Fault{Kind: failure.Input, Node: text}).ChoiceVerb(); verb != "" {
		name.chooser = first
		_, text, _ = strings.Cut(rest, verb)
	}
	name.relation, text, ok = strings.Cut(text, "(")
	name.relation = strings.TrimSpace(name.relation)
	for closed := false; ok && !closed; {
		var v Value
		v, text, ok = cutValue(text)
		name.args = append(name.args, v)
		if text, closed = strings.CutPrefix(strings.TrimSpace(text), ")"); !closed && ok {
			text, ok = strings.CutPrefix(text, ",")
		}
	}
	if sender, hasSender := strings.CutPrefix(strings.TrimSpace(text), "from"); hasSender {
		name.sender, _ = cutNodeName(sender)
	}
	return name, ok
}

// cutNodeName reads a word or a quoted string.
func cutNodeName(text string) (node, rest string) {
	if v, rest, ok := cutValue(text); ok && v.Type() == Text {
		return v.Text(), rest
	}
	node, rest, _ = strings.Cut(strings.TrimSpace(text), " ")
	return node, rest
}

// cutValue reads a value as [Value.String] writes it.
func cutValue(text string) (_ Value, rest string, ok bool) {
	text = strings.TrimSpace(text)
	if quoted, err := strconv.QuotedPrefix(text); err == nil && text[0] == '"' {
		s, err := strconv.Unquote(quoted)
		return String(s), text[len(quoted):], err == nil
	}
	rest = strings.TrimLeft(text, "-0123456789")
	n, err := strconv.ParseInt(text[:len(text)-len(rest)], 10, 64)
	return Int(n), rest, err == nil
}
