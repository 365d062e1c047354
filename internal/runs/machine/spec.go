package machine

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	clocks "molly/internal/spec/clock"
)

// Kind is the meaning of observing a relation.
type Kind int

// The kinds of relations.
const (
	StateKind   Kind = iota // the code and the spec must hold the same tuples
	MessageKind             // the sender must be able to send the tuple, and the receiver may use it
	InputKind               // the node may use the tuple
)

// KindOf classifies a relation of the source.
func KindOf(p *datalog.Program, id datalog.RelID) Kind {
	name := p.Relations[id].Name
	sends := func(r datalog.Rule) bool {
		return r.Timing == datalog.Asynchronous && p.SourceName(r.Head.Relation) == name
	}
	switch {
	case slices.ContainsFunc(p.Rules, sends):
		return MessageKind
	case len(inputsOf(p, id)) > 0:
		return InputKind
	}
	return StateKind
}

// inputsOf returns the relations through which an observed input enters a step: the relation itself
// in place of may facts, and the decision of each may rule, whose premises must still hold.
func inputsOf(p *datalog.Program, id datalog.RelID) (list []datalog.RelID) {
	if slices.ContainsFunc(p.Inputs, func(in datalog.Input) bool { return in.Relation == id }) {
		list = append(list, id)
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		if r.Head.Relation != id || r.Timing != datalog.Deductive {
			continue
		}
		for _, l := range r.Body {
			h := &p.Relations[l.Atom.Relation]
			if l.Kind != datalog.Positive || h.Purpose != datalog.OccursHelper || h.For != p.Relations[id].Name {
				continue
			}
			if !isRule(r) {
				list = append(list, id)
			} else if !p.CarriesOver(id) {
				list = append(list, l.Atom.Relation)
			}
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// isRule reports whether a rule comes from a rule of the source, not from a fact or a declaration.
func isRule(r *datalog.Rule) bool { return r.Source == "" || strings.Contains(r.Source, ":-") }

// UnsupportedError reports a form that a single node cannot run.
type UnsupportedError struct {
	Pos           datalog.Position
	Message, Hint string
}

func (e *UnsupportedError) Error() string { return fmt.Sprintf("%s: %s", e.Pos, e.Message) }

func refuse(at datalog.Position, form, hint string) error {
	return &UnsupportedError{at, "the steps of code cannot be compared with " + form, hint}
}

// Mapping describes how much of a spec the code shows.
type Mapping struct {
	State    []datalog.RelID // the relations that are compared with the code's state
	Received []datalog.RelID // the observed messages and inputs
	Clock    bool            // the code's clock replaces now and localtime
	Steps    bool            // steps are compared; otherwise only properties are evaluated
	// Explained means that the observer sees the spec's steps, not only the code's states.
	Explained bool
}

// Spec is a compiled spec. It is immutable, and shared by machines.
type Spec struct {
	Program *datalog.Program
	Nodes   []string
	// Observed lists the observed state relations. A view has one set for each.
	Observed []datalog.RelID
	// Clauses has the position of each rule that messages or state depend on.
	Clauses []datalog.Position
	// Deadlines has the positions of the premises that read the round number or the node's clock.
	Deadlines []datalog.Position
	// Unevaluated has the never and sometimes rules that read a hidden relation.
	Unevaluated []Unevaluated
	// Timers has the positions of the timers, which can expire at any step.
	Timers []datalog.Position
	// Histories has the linearizable declarations, which are not evaluated.
	Histories []datalog.Linearizable

	// shown lists the relations that a node shows to the observer: Observed, then those of clocks, then
	// the messages and inputs that ghosts record.
	shown   []datalog.RelID
	clocks  []clock
	passive []bool // by relation: no step depends on it, so its rules also fire while a node is down

	constants values
	relations int           // those of the program, self and delta
	delta     datalog.RelID // holds the changes of another relation; see Property
	self      datalog.RelID // holds only for the node that takes the step
	rules     uint32

	strata, viewStrata []stratum
	next, sends        []*rule
	carried, messages  []datalog.RelID
	slot               []int // by relation: its index in carried, or -1
	entries            map[datalog.RelID][]datalog.RelID
	optional           []datalog.Input // the may facts that are not observed
	horizon            int             // all later rounds are like this one
	monotone           []monotone
	observer           observer
}

// Compile prepares a program for the given nodes. The error is an *UnsupportedError.
func Compile(p *datalog.Program, nodes []string, mapping Mapping) (*Spec, error) {
	histories := p.Linearizables
	p, timers := p.WithoutLinearizables().WithFreeTimers()
	var clocks []clock
	if mapping.Clock {
		p, clocks = withClocks(p)
	}
	s := &Spec{
		Program: p, Nodes: nodes, constants: values{ids: map[datalog.Value]value{}},
		relations: len(p.Relations) + 2, self: datalog.RelID(len(p.Relations)), delta: datalog.RelID(len(p.Relations) + 1),
		entries: map[datalog.RelID][]datalog.RelID{}, horizon: 1,
		Observed: mapping.State, clocks: clocks, passive: p.Observed(),
		Timers: timers, Histories: histories,
	}
	for _, id := range mapping.Received {
		if KindOf(p, id) == InputKind {
			s.entries[id] = inputsOf(p, id)
		}
	}
	s.compileObserver(mapping)
	if !mapping.Steps {
		return s, nil
	}
	for _, r := range p.Stable {
		if name := p.Relations[r].SyncedBy; name != "" {
			return nil, refuse(p.Defined(r), p.SourceName(r)+", which is synced by "+name,
				"declare it stable, and observe the copy on disk")
		}
	}
	for _, d := range p.Parts {
		if slices.Contains(mapping.Received, d.Header) != slices.Contains(mapping.Received, d.Relation) {
			return nil, refuse(d.Pos, "only one of a header and its part", "observe both")
		}
	}
	if err := s.compileProtocol(); err != nil {
		return nil, err
	}
	s.findHorizon()
	s.findMonotone()
	return s, nil
}

// IsMessage reports whether some rule sends a relation.
func (s *Spec) IsMessage(id datalog.RelID) bool { return slices.Contains(s.messages, id) }

// Variables returns the relations that a node stores, sends or receives as unobserved inputs.
func (s *Spec) Variables() []datalog.RelID {
	list := slices.DeleteFunc(slices.Concat(s.carried, s.messages), s.isClock)
	for _, in := range s.optional {
		list = append(list, in.Relation)
	}
	for _, t := range s.strata {
		if t.choice != nil && t.choice.Optional {
			list = append(list, t.Relations[0])
		}
	}
	return list
}

// protocolRules returns the rules of a node, without those of queues: a step receives only one
// message anyway.
func (s *Spec) protocolRules() (list []*datalog.Rule, err error) {
	p := s.Program.WithoutPartChecks()
	for _, r := range p.Rules {
		head := r.Head.Relation
		_, replaced := s.entries[head]
		replaced = replaced && !isRule(&r) && strings.HasPrefix(r.Source, "may")
		if p.GhostRule(&r) || r.Aborts || replaced || strings.HasPrefix(r.Source, "queue ") {
			continue
		}
		if h := &p.Relations[head]; r.Timing == datalog.Asynchronous {
			if r.Aggregates() || (h.Purpose == datalog.ArrivedHelper && h.Envelope == 0) {
				return nil, refuse(r.Pos, "an aggregate in an @async head", "aggregate before sending")
			}
			r.Head.Relation = p.Delivered(head)
			r.Head.Args = r.Head.Args[:p.Relations[r.Head.Relation].Arity()]
		}
		list = append(list, &r)
	}
	return list, nil
}

// choices returns the decisions that steps make freely. Declared faults never occur.
func (s *Spec) choices(rules []*datalog.Rule) map[datalog.RelID]*choice {
	choices := map[datalog.RelID]*choice{}
	for i, h := range s.Program.Relations {
		id := datalog.RelID(i)
		if h.Choice == nil || h.Queue > 0 || h.Choice.Fault.IsDeclared() {
			continue
		}
		served, _ := s.Program.Lookup(h.For)
		if slices.Contains(s.entries[served], id) {
			continue
		}
		c := &choice{ChoicePoint: h.Choice, sendsOnly: h.Choice.Optional && s.Program.Parts == nil}
		c.options, _ = s.Program.Lookup(h.Choice.Options)
		for _, r := range rules {
			if r.Timing != datalog.Asynchronous && reads(r, id) {
				c.sendsOnly = false
			}
		}
		choices[id] = c
	}
	return choices
}

func reads(r *datalog.Rule, id datalog.RelID) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && l.Atom.Relation == id
	})
}

// needed returns the deductive rules and the choices on which some relations depend.
func (s *Spec) needed(roots []datalog.RelID, rules []*datalog.Rule, choices map[datalog.RelID]*choice) (
	list []*datalog.Rule, used map[datalog.RelID]*choice,
) {
	seen, used := make([]bool, s.relations), map[datalog.RelID]*choice{}
	for todo := slices.Clone(roots); len(todo) > 0; todo = todo[1:] {
		id := todo[0]
		if seen[id] {
			continue
		}
		seen[id] = true
		if c := choices[id]; c != nil {
			used[id], todo = c, append(todo, c.options)
		}
		for _, r := range rules {
			if r.Timing == datalog.Deductive && r.Head.Relation == id {
				list, todo = append(list, r), append(todo, bodyRelations(r)...)
			}
		}
	}
	return list, used
}

func bodyRelations(r *datalog.Rule) (list []datalog.RelID) {
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			list = append(list, l.Atom.Relation)
		}
	}
	return list
}

func (s *Spec) compileProtocol() error {
	rules, err := s.protocolRules()
	if err != nil {
		return err
	}
	var temporal []*datalog.Rule
	roots := slices.Clone(s.shown)
	for _, r := range rules {
		if r.Timing != datalog.Deductive {
			temporal, roots = append(temporal, r), append(roots, bodyRelations(r)...)
		}
	}
	deductive, choices := s.needed(roots, rules, s.choices(rules))
	for _, r := range slices.Concat(temporal, deductive) {
		if err := s.localize(r); err != nil {
			return err
		}
	}
	if s.strata, err = s.stratify(deductive, choices); err != nil {
		return err
	}
	viewRules, _ := s.needed(s.shown, deductive, nil)
	s.viewStrata, _ = s.stratify(viewRules, nil)
	s.slot = slices.Repeat([]int{-1}, s.relations)
	for _, r := range temporal {
		head := r.Head.Relation
		if r.Timing == datalog.Asynchronous {
			s.sends = append(s.sends, s.compile(r))
			if !slices.Contains(s.messages, head) {
				s.messages = append(s.messages, head)
			}
			continue
		}
		s.next = append(s.next, s.compile(r))
		if s.slot[head] < 0 {
			s.slot[head], s.carried = len(s.carried), append(s.carried, head)
		}
	}
	s.numberClauses()
	return nil
}

// localize checks that one node can evaluate a rule. If no premise binds the rule to that node, it
// adds one.
func (s *Spec) localize(r *datalog.Rule) error {
	p, location := s.Program, r.Head.Args[0].Term
	if r.Location != nil {
		location = *r.Location
	}
	anchored := false
	for _, l := range r.Body {
		switch {
		case l.Kind == datalog.Comparison || p.TestsRole(l):
			continue
		case l.Atom.At > 0:
			return refuse(l.Atom.Pos, "a premise with an absolute time", "store the tuple in a persistent relation")
		case l.Atom.Relation == p.Crash || l.Atom.Relation == p.Outage:
			return refuse(l.Atom.Pos, "a rule that reads "+p.SourceName(l.Atom.Relation), "use a may input")
		}
		anchored = anchored || l.Kind == datalog.Positive
	}
	if !anchored && r.Timing != datalog.Asynchronous {
		location = r.Head.Args[0].Term
	}
	elsewhere := func(t datalog.Term) bool { return t != location || t.Kind == datalog.Wildcard }
	remote := r.Timing != datalog.Asynchronous && elsewhere(r.Head.Args[0].Term)
	atoms := slices.DeleteFunc(slices.Clone(r.Body), func(l datalog.Literal) bool {
		return l.Kind == datalog.Comparison || p.TestsRole(l)
	})
	for _, l := range atoms {
		remote = remote || (len(atoms) > 1 && elsewhere(l.Atom.Args[0]))
	}
	if remote {
		return refuse(r.Pos, "a rule that spans several nodes", "send the tuples with an @async rule")
	}
	if !anchored {
		self := datalog.Literal{Atom: datalog.Atom{Relation: s.self, Args: []datalog.Term{location}}}
		r.Body = append(slices.Clip(r.Body), self)
	}
	return nil
}

// protocol returns the compiled rules of a step.
func (s *Spec) protocol() []*rule {
	list := slices.Concat(s.next, s.sends)
	for _, t := range s.strata {
		list = append(list, t.rules...)
	}
	return list
}

// numberClauses lists the source rules of the protocol, by the rules that derive their heads.
func (s *Spec) numberClauses() {
	for _, r := range s.protocol() {
		if r.persists() {
			continue // it fires only if the node happens to need a later step
		}
		purpose := s.Program.Relations[r.head].Purpose
		if isRule(r.Rule) && (purpose == "" || purpose == datalog.StoredHelper || purpose == datalog.DeleteHelper) {
			if !slices.Contains(s.Clauses, r.Pos) {
				s.Clauses = append(s.Clauses, r.Pos)
			}
			r.clause = slices.Index(s.Clauses, r.Pos)
		}
	}
}

// findHorizon finds the round after which time has no effect, so that states can repeat.
func (s *Spec) findHorizon() {
	p := s.Program
	for f := range p.AllFacts() {
		s.horizon = max(s.horizon, f.Time+1)
	}
	for _, in := range p.Inputs {
		if _, observed := s.entries[in.Relation]; !observed && p.Relations[in.Relation].Choice == nil {
			s.optional = append(s.optional, in)
			s.horizon = max(s.horizon, in.Times[len(in.Times)-1]+1)
		}
	}
	clock, hasClock := p.Lookup(p.LocalTime)
	for _, r := range s.protocol() {
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison {
				continue
			}
			if l.Atom.Relation == p.Now {
				s.horizon = max(s.horizon, clocks.Horizon(p, r.Rule))
			} else if !hasClock || l.Atom.Relation != clock || s.isClock(clock) {
				continue
			}
			if isRule(r.Rule) && l.Atom.Pos.IsValid() && !slices.Contains(s.Deadlines, l.Atom.Pos) {
				s.Deadlines = append(s.Deadlines, l.Atom.Pos)
			}
		}
	}
}
