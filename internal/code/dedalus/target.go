package dedalus

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/node"
)

// Tick is the type of the timer that is a node's local step.
const Tick = "tick"

// Options configure an asynchronous run.
type Options struct {
	// Until is the local time of each node's last step, or 0 for no limit. pre and post are checked
	// once all nodes that are up have reached it.
	Until    int
	Order    node.Order
	MaxFacts int // per step; 0 means eval.DefaultMaxFacts
	// Unchecked describes a mistake in the source that disables a property. It is a coverage gap.
	Unchecked string
}

// target is a program that is run asynchronously.
type target struct {
	program  *datalog.Program
	nodes    []string
	options  Options
	absolute []int // the times that some rule reads with @k
	observed []int // those at which observer relations are read, sorted
	steppers sync.Pool
}

// System returns a program as asynchronous nodes. It fails like eval.NewStepper, for example with
// an *eval.RemoteRuleError if a rule spans several nodes.
func System(name string, p *datalog.Program, nodes []string, o Options) (*node.System, error) {
	if p.HasUnsynced() {
		return nil, errors.New("asynchronous nodes do not lose unsynced writes, so `synced by` is not supported: use molly verify")
	}
	if p.Transients != nil && o.Unchecked == "" {
		o.Unchecked = "asynchronous runs have no EFF, so transient relations are not checked: use molly verify or molly prove"
	}
	if p.Linearizables != nil && o.Unchecked == "" {
		o.Unchecked = fmt.Sprintf("asynchronous runs do not check the linearizable declaration at %s: use molly verify --async",
			p.Linearizables[0].Pos.Short())
	}
	p = p.WithoutLinearizables().WithoutTransients().WithoutPartChecks().GhostsAsStable()
	t := &target{program: p, nodes: nodes, options: o}
	first, err := t.newStepper()
	if err != nil {
		return nil, err
	}
	t.steppers.Put(first)
	t.steppers.New = func() any {
		s, err := t.newStepper()
		if err != nil {
			panic(err) // the first call succeeded
		}
		return s
	}
	t.absolute, t.observed = absoluteTimes(p)
	s := &node.System{
		Name: name, Nodes: nodes, Order: o.Order,
		StepLimit: -1, // a step always terminates, but may be slow
		New:       func(i int) node.Node { return &Node{target: t, name: nodes[i]} },
		Decode: func(kind string, body json.RawMessage) (any, error) {
			if kind == Tick {
				return nil, fmt.Errorf("a %s has no body to edit", Tick)
			}
			_, args, err := t.tuple(kind, body)
			return Tuple{Args: args, rule: -1}, err
		},
	}
	s.Commute = func(a, b *node.Item) bool { return !a.Timer && !b.Timer } // an inbox is unordered
	if t.hasInvariant() || o.Unchecked != "" {
		s.Oracle = func() node.Oracle { return &oracle{target: t, downSince: map[string]int{}} }
	}
	for i := range nodes {
		s.Setup = append(s.Setup, node.Action{Kind: node.Start, Node: i})
	}
	return s, nil
}

// hasInvariant reports whether the program has an invariant that this run can check.
func (t *target) hasInvariant() bool {
	p := t.program
	return p.Never != datalog.NoRelation || (t.options.Until > 0 && p.Pre != datalog.NoRelation && p.Post != datalog.NoRelation)
}

// absoluteTimes returns the times that rules read with @k, and those at which they read observer
// relations.
func absoluteTimes(p *datalog.Program) (all, observed []int) {
	observer := eval.Observed(p)
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			if l.Kind == datalog.Comparison || l.Atom.At == 0 {
				continue
			}
			all = append(all, l.Atom.At)
			if observer[l.Atom.Relation] {
				observed = append(observed, l.Atom.At)
			}
		}
	}
	slices.Sort(all)
	slices.Sort(observed)
	return slices.Compact(all), slices.Compact(observed)
}

func (t *target) newStepper() (*eval.Stepper, error) {
	return eval.NewStepper(t.program, t.nodes, eval.Options{MaxFacts: t.options.MaxFacts})
}

// with calls use with exclusive access to a pooled stepper.
func (t *target) with(use func(s *eval.Stepper) error) error {
	s := t.steppers.Get().(*eval.Stepper)
	defer t.steppers.Put(s)
	return use(s)
}

// Tuple is the body of a message: a tuple of the message's relation.
type Tuple struct {
	Args  []datalog.Value
	rule  int            // the rule that sent it, or -1
	parts []eval.Message // if it is a header
	// envelope is that of [eval.Message]. It is nil after an edit.
	envelope []datalog.Value
}

// MarshalJSON writes the list of arguments.
func (t Tuple) MarshalJSON() ([]byte, error) { return json.Marshal(t.Args) }

// CommandType returns the type of the command that adds a tuple to a relation. The decisions of a
// may, fault or choose rule have a type such as fault:corrupt, named after the head of the rule, and
// a fact of a keyed or ghost relation has one such as write:term or fact:history.
func CommandType(r datalog.Relation) string {
	c := r.Choice
	if r.Purpose == datalog.WriteHelper || r.Purpose == datalog.FactHelper {
		number := strings.TrimPrefix(r.Name, r.For+"."+string(r.Purpose)) // if the relation has several
		return string(r.Purpose) + ":" + r.For + number
	}
	if c == nil {
		return r.Name
	}
	word := "choose"
	if c.Fault.IsDeclared() {
		word = "fault"
	} else if c.Optional {
		word = "may"
	} else if r.Envelope > 0 {
		word = "handle-from"
	} else if r.Queue > 0 {
		word = "handle"
	}
	if c.Deletes {
		word += "-delete"
	} else if c.Optional && c.Sent {
		word += "-send"
	}
	if c.Number > 1 {
		return fmt.Sprintf("%s:%s#%d", word, r.For, c.Number)
	}
	return word + ":" + r.For
}

// messageType returns the name that the source gives the messages of a relation.
func (t *target) messageType(r datalog.RelID) string {
	return t.program.Relations[t.program.Delivered(r)].Name
}

// addressee returns the relation in which a message of a source relation arrives, such as its queue.
// rule sent the message, or is -1.
func (t *target) addressee(r datalog.RelID, rule int) datalog.RelID {
	for _, sender := range t.program.Rules {
		head := sender.Head.Relation
		if sender.Timing == datalog.Asynchronous && t.program.Delivered(head) == r && (rule < 0 || rule == sender.ID) {
			return head
		}
	}
	return r
}

// incoming returns a message for a node's inbox.
func (t *target) incoming(r datalog.RelID, from, to string, body Tuple) eval.Message {
	m := eval.Message{
		Relation: t.addressee(r, body.rule), Args: body.Args, Envelope: body.envelope, Rule: body.rule,
		From: datalog.String(from), To: datalog.String(to),
	}
	if m.Envelope == nil && t.program.Relations[m.Relation].Envelope > 0 {
		m.Envelope = []datalog.Value{m.From, datalog.Int(0)}
	}
	return m
}

// relation finds a relation by its name or its command type.
func (t *target) relation(name string) (datalog.RelID, bool) {
	if r, ok := t.program.Lookup(name); ok {
		return r, true
	}
	i := slices.IndexFunc(t.program.Relations, func(r datalog.Relation) bool { return CommandType(r) == name })
	return datalog.RelID(i), i >= 0
}

// tuple reads a tuple of a relation by its name or command type, and checks it.
func (t *target) tuple(relation string, body json.RawMessage) (datalog.RelID, []datalog.Value, error) {
	r, ok := t.relation(relation)
	if !ok {
		return 0, nil, fmt.Errorf("the program has no relation %q", relation)
	}
	args, err := values(body)
	if err != nil {
		return 0, nil, fmt.Errorf("%s: %w", relation, err)
	}
	if want := t.program.Relations[r].Arity(); len(args) != want {
		return 0, nil, fmt.Errorf("%s has %d columns, not %d", relation, want, len(args))
	}
	for i, typ := range t.program.Relations[r].Types {
		if args[i].Type() != typ {
			return 0, nil, fmt.Errorf("column %d of %s is a %v, and %v is a %v", i+1, relation, typ, args[i], args[i].Type())
		}
	}
	return r, args, nil
}

// inserts reports whether a command adds a fact.
func (t *target) inserts(command *node.Event, f datalog.Fact) bool {
	r, ok := t.relation(command.Type)
	return ok && r == f.Relation && string(command.Body) == string(written(f.Args))
}

// values reads a list of strings and integers.
func values(body json.RawMessage) ([]datalog.Value, error) {
	var list []json.RawMessage
	if err := json.Unmarshal(body, &list); err != nil {
		return nil, fmt.Errorf("expected a list of arguments, such as [\"a\", 1]: %w", err)
	}
	args := make([]datalog.Value, len(list))
	for i, text := range list {
		var s string
		var n int64
		switch {
		case json.Unmarshal(text, &s) == nil:
			args[i] = datalog.String(s)
		case json.Unmarshal(text, &n) == nil:
			args[i] = datalog.Int(n)
		default:
			return nil, fmt.Errorf("%s is neither a string nor an integer", text)
		}
	}
	return args, nil
}
