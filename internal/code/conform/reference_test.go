package conform

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/node"
)

// This file runs random specs with package eval, which shares no code with package machine: as the
// code under test, and to enumerate all explanations of a history.

var randomNodes = []string{"a", "b"}

// lastRound is later than all times in random specs.
const lastRound = 4

// letter is a message or an input.
type letter struct {
	Name  string `json:"-"`
	Args  []datalog.Value
	Parts []datalog.Value // the last column of each
}

func (l letter) String() string { return fmt.Sprint(l.Name, l.Args, l.Parts) }

// reference is one node of a program.
type reference struct {
	program  *datalog.Program
	observed []string
	name     string
	stepper  *eval.Stepper
	states   map[string]*referenceState
}

type referenceState struct {
	eval.State
	view  map[string][]datalog.Value
	steps map[string][]referenceStep
}

type referenceStep struct {
	next *referenceState
	sent []letter
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newReferences(p *datalog.Program, observed []string) (list []*reference) {
	stepper := must(eval.NewStepper(p.WithoutPartChecks(), randomNodes, eval.Options{}))
	for _, name := range randomNodes {
		list = append(list, &reference{p, observed, name, stepper, map[string]*referenceState{}})
	}
	return list
}

func (r *reference) run(s eval.State, extra []datalog.Fact) *eval.Step {
	s.Facts = slices.Concat(s.Facts, extra)
	for i := range s.Facts {
		s.Facts[i].Time = s.Time
	}
	return must(r.stepper.Step(context.Background(), r.name, s, nil, nil))
}

// closed returns the node's facts in a step, including those that the protocol does not read.
func (r *reference) closed(time int, step *eval.Step) []datalog.Fact {
	facts := must(r.stepper.Observe(context.Background(), time, step.Facts(), nil)).Facts()
	return slices.DeleteFunc(facts, func(f datalog.Fact) bool { return f.Args[0].Text() != r.name })
}

func (r *reference) state(s eval.State) *referenceState {
	s.Time = min(s.Time, lastRound)
	key := fmt.Sprint(s.Time, s.Boot)
	for i, f := range s.Facts {
		s.Facts[i].Time = s.Time
		key += fmt.Sprint(f.Relation, f.Args)
	}
	if r.states[key] != nil {
		return r.states[key]
	}
	state := &referenceState{s, map[string][]datalog.Value{}, map[string][]referenceStep{}}
	closed := r.closed(s.Time, r.run(s, nil))
	for _, name := range r.observed {
		state.view[name] = []datalog.Value{}
		for _, f := range closed {
			if r.program.Relations[f.Relation].Name == name {
				state.view[name] = append(state.view[name], f.Args[1])
			}
		}
	}
	r.states[key] = state
	return state
}

func (r *reference) start() *referenceState { return r.state(eval.State{Time: 1, Boot: true}) }

func (r *reference) restart(s *referenceState, lost bool) *referenceState {
	if lost {
		return r.state(eval.State{Time: s.Time, Boot: true})
	}
	return r.state(r.stepper.Restart(s.State, s.Time))
}

// at sets the clock of a state, if the program has one.
func (r *reference) at(s *referenceState, now time.Duration) *referenceState {
	id, timed := r.program.Lookup("time")
	if !timed {
		return s
	}
	next := s.State
	next.Facts = slices.DeleteFunc(slices.Clone(s.Facts), func(f datalog.Fact) bool { return f.Relation == id })
	args := []datalog.Value{datalog.String(r.name), datalog.Int(now.Milliseconds() % 4)}
	next.Facts = append(next.Facts, datalog.Fact{Relation: id, Args: args, Time: s.Time})
	slices.SortFunc(next.Facts, datalog.Fact.Compare)
	return r.state(next)
}

// facts returns the tuples with which a letter arrives: in a queue, if the program has one.
func (r *reference) facts(l letter) (list []datalog.Fact) {
	add := func(name string, args ...datalog.Value) {
		id, known := r.program.Lookup(name + ".arrived")
		if known {
			args = append(slices.Clip(args), datalog.String("a"), datalog.Int(0))
		} else if id, known = r.program.Lookup(name + ".occurs"); !known || name != "go" {
			id, _ = r.program.Lookup(name)
		}
		list = append(list, datalog.Fact{Relation: id, Args: args})
	}
	if l.Name != "" {
		add(l.Name, l.Args...)
	}
	for _, part := range l.Parts {
		add("p", l.Args[0], l.Args[1], part)
	}
	return list
}

// steps tries every set of options of the choose and may rules.
func (r *reference) steps(s *referenceState, in letter) (list []referenceStep) {
	if list, known := s.steps[in.String()]; known {
		return list
	}
	tried := map[string]bool{}
	for todo := [][]datalog.Fact{nil}; len(todo) > 0; todo = todo[1:] {
		step := r.run(s.State, slices.Concat(r.facts(in), todo[0]))
		for _, option := range r.closed(s.Time, step) {
			id := slices.IndexFunc(r.program.Relations, func(h datalog.Relation) bool {
				return h.Choice != nil && h.Queue == 0 && h.For != "go" &&
					h.Choice.Options == r.program.Relations[option.Relation].Name
			})
			if id < 0 {
				continue
			}
			more := append(slices.Clone(todo[0]), datalog.Fact{Relation: datalog.RelID(id), Args: option.Args})
			slices.SortFunc(more, datalog.Fact.Compare)
			more = slices.CompactFunc(more, datalog.Fact.Equal)
			if key := fmt.Sprint(more); !tried[key] {
				tried[key], todo = true, append(todo, more)
			}
		}
		list = append(list, referenceStep{r.state(step.Next), r.letters(step.Sent)})
	}
	s.steps[in.String()] = list
	return list
}

func (r *reference) letters(sent []eval.Message) (list []letter) {
	for _, m := range sent {
		l := letter{Name: r.program.SourceName(m.Relation), Args: m.Args}
		for _, part := range sent {
			if l.Name == "m" && r.program.SourceName(part.Relation) == "p" && slices.Equal(part.Args[:2], m.Args) {
				l.Parts = append(l.Parts, part.Args[2])
			}
		}
		if l.Name != "p" {
			list = append(list, l)
		}
	}
	return list
}

// specNode runs a spec as code, which can ignore, defer and batch messages, and keep its own.
type specNode struct {
	*reference
	state  *referenceState
	heard  []letter
	own    []letter // messages to itself, which bypass the network
	random *rand.Rand
	now    time.Duration
}

func (n *specNode) SetClock(now time.Duration) { n.now = now }

func (n *specNode) Seed(seed uint64) { n.random = rand.New(rand.NewPCG(seed, 0)) }
func (n *specNode) State() any       { return n.state.view }

func (n *specNode) Start(json.RawMessage) node.Effect {
	n.state = n.start()
	return n.handle(letter{})
}

func (n *specNode) Restart(lost bool) node.Effect {
	n.state, n.own = n.restart(n.state, lost), nil
	return n.handle(letter{})
}

func (n *specNode) Command(string, json.RawMessage) node.Effect { return node.Effect{} }
func (n *specNode) Deliver(_ int, m node.Message) node.Effect   { return n.handle(m.Body.(letter)) }
func (n *specNode) Fire(t node.Timer) node.Effect               { return n.handle(n.input(t.Type)) }

func (r *reference) input(name string) letter {
	if name == "tick" {
		return letter{}
	}
	return letter{Name: name, Args: []datalog.Value{datalog.String(r.name)}}
}

// due returns the inputs that need no event.
func (r *reference) due(s *referenceState) []letter {
	if r.name == "a" && s.Time <= 3 {
		return []letter{{}, r.input("poke")}
	}
	return []letter{{}}
}

func (n *specNode) handle(in letter) node.Effect {
	effect := node.Effect{Set: []node.Timer{{Type: "go"}, {Type: "tick", After: time.Millisecond}}}
	n.state = n.at(n.state, n.now)
	n.heard = append(n.heard, in)
	for range pick(n.random, 0, 1, 1, 1, 1, 2, 3) {
		step := pick(n.random, n.steps(n.state, in)...)
		n.state, in = step.next, pick(n.random, append(n.due(step.next), n.heard...)...)
		for _, l := range step.sent {
			if l.Args[0].Text() == n.name && n.random.IntN(2) == 0 {
				n.own = []letter{l}
				continue
			}
			to := slices.Index(randomNodes, l.Args[0].Text())
			effect.Send = append(effect.Send, node.Message{To: to, Type: l.Name, Body: l})
		}
		if n.own != nil && n.random.IntN(2) == 0 {
			in, n.own = n.own[0], nil
		}
	}
	return effect
}

// enumeration keeps every state and set of sent messages that explains a node's events so far.
type enumeration struct {
	*reference
	heard    map[string]letter
	numbers  map[string]int    // message numbers
	own      map[string]letter // the messages to itself in any explanation
	frontier map[configuration]bool
}

type configuration struct {
	state       *referenceState
	said, inbox [2]uint64
}

func (r *reference) enumerate() *enumeration {
	return &enumeration{
		r, map[string]letter{}, map[string]int{}, map[string]letter{}, map[configuration]bool{{state: r.start()}: true},
	}
}

func (x *enumeration) with(said [2]uint64, l letter) [2]uint64 {
	n, known := x.numbers[l.String()]
	if !known {
		n = len(x.numbers)
		x.numbers[l.String()] = n
	}
	said[n/64] |= 1 << (n % 64)
	return said
}

func (x *enumeration) after(c configuration, in letter, step referenceStep) configuration {
	c.state = step.next
	if _, isOwn := x.own[in.String()]; isOwn {
		for i, bit := range x.with([2]uint64{}, in) {
			c.inbox[i] &^= bit
		}
	}
	for _, l := range step.sent {
		c.said = x.with(c.said, l)
		if l.Args[0].Text() == x.name {
			c.inbox, x.own[l.String()] = x.with(c.inbox, l), l
		}
	}
	return c
}

// advance reports whether the event has an explanation. decided is false if there are too many.
func (x *enumeration) advance(e *node.Event, view map[string][]datalog.Value) (explained, decided bool) {
	const limit = 1500
	if e.Kind == node.Deliver || e.Kind == node.Fire {
		l, isMessage := e.Item.Body.(letter)
		if !isMessage {
			l = x.input(e.Item.Type)
		}
		x.heard[l.String()] = l
	}
	reached, heard := map[configuration]bool{}, slices.Collect(maps.Values(x.heard))
	for c := range x.frontier {
		if e.Kind == node.Restart {
			c.state, c.inbox = x.restart(c.state, e.Lost), [2]uint64{}
		}
		c.state = x.at(c.state, e.At)
		reached[c] = true
	}
	for todo := slices.Collect(maps.Keys(reached)); len(todo) > 0; todo = todo[1:] {
		inputs := append(x.due(todo[0].state), heard...)
		for _, l := range x.own {
			if x.with(todo[0].inbox, l) == todo[0].inbox {
				inputs = append(inputs, l)
			}
		}
		for _, in := range inputs {
			for _, step := range x.steps(todo[0].state, in) {
				next := x.after(todo[0], in, step)
				if !reached[next] {
					reached[next], todo = true, append(todo, next)
				}
			}
		}
		if len(reached) > limit {
			return false, false
		}
	}
	maps.DeleteFunc(reached, func(c configuration, _ bool) bool {
		unsaid := func(it *node.Item) bool { return x.with(c.said, it.Body.(letter)) != c.said }
		return !maps.EqualFunc(c.state.view, view, slices.Equal) || slices.ContainsFunc(e.Sent, unsaid)
	})
	x.frontier = reached
	return len(reached) > 0, true
}
