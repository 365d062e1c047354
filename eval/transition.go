package eval

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// Transition evaluates one round of all nodes on a symbolic state, at a symbolic time. It runs
// the same step as [Evaluator.Space]. It is not safe for concurrent use.
type Transition struct {
	evaluator *Evaluator // compiled with table rows instead of absolute times; see clock
	clock     clock
	snapshots map[int][]datalog.RelID // for each absolute time k, the relations that rules read as p@k
	// Pseudo-rules whose firings inject the previous round's state and the program's facts.
	carry, state *rule
}

// Conditional is a tuple with the condition under which it holds.
type Conditional struct {
	Relation datalog.RelID
	Args     []datalog.Value
	At       int // if positive, the tuple is a copy kept from this time, for premises p@k
	Wait     int // if positive, the tuple is a message that arrives this many rounds later
	Lit      circuit.Lit
}

// Environment describes the time and the faults of one round. Slices are indexed by node.
type Environment struct {
	// Reached is the condition that the current time is t or later.
	Reached func(t int) circuit.Lit
	// LastNow is the largest value of the built-in now. It stands for all later times.
	LastNow int
	// Inputs holds this round's optional inputs (`may` facts and nondeterministic choices). Faults
	// holds the tuples of the built-in relations crash and outage.
	Inputs, Faults []Conditional
	// Arrives is, by sender and receiver, the condition that a message arrives 0, 1, … rounds
	// late, whether or not the receiver is up. Aggregates in @async heads must not be delayed.
	Arrives               [][][]circuit.Lit
	Down, DownNext, Boots []circuit.Lit
}

// Round is the result of a transition.
type Round struct {
	// Overflow is the condition that a deductive rule overflows. OverflowNext is that for @next
	// and @async rules, which counts only if the run continues.
	Overflow, OverflowNext circuit.Lit
	// Next is the state of the following round, sorted.
	Next []Conditional

	circuit *circuit.Circuit
	cases   []timeCase
	tuples  map[datalog.RelID][]Conditional // the results of Tuples, which has to sort them
}

// timeCase is a round evaluated under an assumption about the current time. At time k, a premise
// p@k reads the current round, so each such k needs its own case.
type timeCase struct {
	machine *machine
	when    circuit.Lit
}

// NewTransition prepares a program for symbolic rounds. maxFacts is as in [Options].
func NewTransition(p *datalog.Program, nodes []string, maxFacts int) (*Transition, error) {
	t := &Transition{clock: newClock(p), snapshots: map[int][]datalog.RelID{}}
	e, err := New(t.clock.byRow(p), nodes, Options{MaxFacts: maxFacts})
	if err != nil {
		return nil, err
	}
	source := func(timing datalog.Timing) *rule {
		r := &rule{Rule: &datalog.Rule{ID: len(e.rules), Timing: timing}}
		e.rules = append(e.rules, r)
		return r
	}
	t.evaluator, t.carry, t.state = e, source(datalog.Inductive), source(datalog.Deductive)
	for _, r := range p.Rules {
		for _, l := range r.Body {
			if a := l.Atom; a.At > 0 && !slices.Contains(t.snapshots[a.At], a.Relation) {
				t.snapshots[a.At] = append(t.snapshots[a.At], a.Relation)
			}
		}
	}
	return t, nil
}

// Step evaluates a round. The state of the first round is empty. The error is the context's or a
// *LimitError.
func (t *Transition) Step(ctx context.Context, c *circuit.Circuit, env *Environment, state []Conditional) (*Round, error) {
	r := &Round{circuit: c, tuples: map[datalog.RelID][]Conditional{}, Overflow: circuit.False, OverflowNext: circuit.False}
	var carried []Conditional
	for _, phase := range t.phases(c, env) {
		if phase.when == circuit.False {
			continue
		}
		m := t.evaluate(ctx, c, env, state, phase.row)
		if m.err != nil {
			return nil, m.err
		}
		r.cases = append(r.cases, timeCase{m, phase.when})
		for _, o := range m.overflows {
			flag := &r.OverflowNext
			if m.rules[o.Rule].Timing == datalog.Deductive {
				flag = &r.Overflow
			}
			*flag = c.Or(*flag, c.And(phase.when, o.Lit))
		}
		for _, relation := range t.snapshots[phase.time] {
			for _, id := range m.table(int(relation), m.now).ids {
				carried = append(carried, Conditional{relation, m.Args(id), phase.time, 0, c.And(phase.when, m.Lit(id))})
			}
		}
	}
	for _, f := range state {
		if f.At == 0 && f.Wait == 0 {
			continue
		}
		if f.Wait == 1 {
			receiver := slices.Index(t.evaluator.nodes, f.Args[0].Text())
			f.Lit = c.And(f.Lit, env.DownNext[receiver].Not())
		}
		f.Wait = max(f.Wait-1, 0)
		carried = append(carried, f)
	}
	r.Next = Unite(c, append(carried, r.combine((*machine).derivedForLater)...))
	return r, context.Cause(ctx)
}

// phase is one case of a split on the current time: a table row for the present, and its guard.
type phase struct {
	row, time int // time is k if the present is a time that rules read as p@k, else 0
	when      circuit.Lit
}

// phases splits on the current time, with one case for each k that rules read as p@k. Saved copies
// of p are empty before time k, so one case can serve all other times, unless p is crash or
// outage, whose tuples exist from the start.
func (t *Transition) phases(c *circuit.Circuit, env *Environment) []phase {
	var list []phase
	p, rest := t.evaluator.program, circuit.True
	for i, time := range t.clock.absolute {
		now := env.at(c, time)
		list, rest = append(list, phase{2*i + 2, time, now}), c.And(rest, now.Not())
		if read := t.snapshots[time]; slices.Contains(read, p.Crash) || slices.Contains(read, p.Outage) {
			list = append(list, phase{row: 2*i + 1, when: c.And(rest, env.Reached(time).Not())})
			rest = c.And(rest, env.Reached(time))
		}
	}
	return append(list, phase{row: 2*len(t.clock.absolute) + 1, when: rest})
}

func (env *Environment) at(c *circuit.Circuit, time int) circuit.Lit {
	return c.And(env.Reached(time), env.Reached(time+1).Not())
}

// evaluate runs one symbolic round, with the current time stored in the given table row.
func (t *Transition) evaluate(ctx context.Context, c *circuit.Circuit, env *Environment, state []Conditional, row int) *machine {
	m := newMachine(ctx, t.evaluator, row+len(env.Arrives[0][0]), c)
	m.net, m.outages = roundNetwork{env: env, machine: m}, true
	m.build.Project, m.projectSmall = true, true // nothing reads the lineage of a transition
	m.transition = true
	m.begin(row)
	for _, f := range env.Faults {
		m.facts[m.enterTuple(f.Relation, 0, f.Args)].lit = f.Lit
	}
	for _, f := range state {
		if f.At == 0 && f.Wait == 0 {
			m.record(t.carry, m.enterTuple(f.Relation, row, f.Args), row, f.Lit)
		} else if past, _ := t.clock.row(f.At); f.At > 0 && past < row {
			m.facts[m.enterTuple(f.Relation, past, f.Args)].lit = f.Lit
		}
	}
	t.receive(m, env)
	m.tick(len(m.facts) + len(m.rules))
	m.complete()
	m.deriveNextRound()
	m.charge()
	return m
}

// receive adds the base facts of a symbolic round, each under the condition that the symbolic
// current time is one at which the fact holds.
func (t *Transition) receive(m *machine, env *Environment) {
	c, p := m.circuit, m.program
	give := func(r datalog.RelID, lit circuit.Lit, args ...datalog.Value) {
		if r == datalog.NoRelation {
			return
		}
		if !p.HoldsWhileDown(r) {
			lit = c.And(lit, m.isUp(m.values.id(args[0])))
		}
		if lit != circuit.False {
			m.record(t.state, m.enterTuple(r, m.now, args), m.now, lit)
		}
	}
	for _, f := range p.Facts {
		give(f.Relation, env.at(c, f.Time), f.Args...)
	}
	for _, f := range p.Lasting {
		give(f.Relation, env.Reached(f.Time), f.Args...)
	}
	for _, in := range env.Inputs {
		give(in.Relation, in.Lit, in.Args...)
	}
	for i, name := range m.nodes {
		node := datalog.String(name)
		give(p.Boot, env.Boots[i], node)
		for k := 0; p.Member != datalog.NoRelation && k < len(m.nodes); k++ {
			give(p.Member, circuit.True, node, datalog.String(m.nodes[k]))
		}
		m.tick(1 + env.LastNow)
		for time := 1; time < env.LastNow; time++ {
			give(p.Now, env.at(c, time), node, datalog.Int(int64(time)))
		}
		give(p.Now, env.Reached(env.LastNow), node, datalog.Int(int64(env.LastNow)))
	}
}

// derivedForLater lists the tuples that the step derived for later times.
func (m *machine) derivedForLater() (list []Conditional) {
	for row := m.next; row <= m.eot; row++ {
		for r := range m.program.Relations {
			for _, id := range m.table(r, row).ids {
				list = append(list, Conditional{datalog.RelID(r), m.Args(id), 0, row - m.next, m.support(id)})
			}
		}
	}
	return list
}

// Tuples returns the sorted tuples of a relation in this round; none for datalog.NoRelation.
func (r *Round) Tuples(relation datalog.RelID) []Conditional {
	if relation == datalog.NoRelation {
		return nil
	}
	if _, known := r.tuples[relation]; !known {
		r.tuples[relation] = r.combine(func(m *machine) (list []Conditional) {
			for _, id := range m.At(relation, m.now) {
				list = append(list, Conditional{Relation: relation, Args: m.Args(id), Lit: m.Lit(id)})
			}
			return list
		})
	}
	return slices.Clone(r.tuples[relation])
}

// Misdirects reports whether a message of the round may have a sender or receiver that is not a node.
func (r *Round) Misdirects() bool {
	return slices.ContainsFunc(r.cases, func(k timeCase) bool { return len(k.machine.Misdirected()) > 0 })
}

// combine merges the tuples of the round's time cases, guarding each with its case's condition. A
// tuple that has the same condition in all cases needs no guard.
func (r *Round) combine(tuples func(*machine) []Conditional) []Conditional {
	lists := make([][]Conditional, len(r.cases))
	for i, k := range r.cases {
		lists[i] = Unite(r.circuit, tuples(k.machine))
	}
	if len(lists) == 1 {
		return lists[0]
	}
	var all []Conditional
	for i, list := range lists {
		for _, f := range list {
			if slices.ContainsFunc(lists, func(other []Conditional) bool { return f.In(other) != f.Lit }) {
				f.Lit = r.circuit.And(f.Lit, r.cases[i].when)
			}
			all = append(all, f)
		}
	}
	return Unite(r.circuit, all)
}

func (f Conditional) compare(g Conditional) int {
	if order := cmp.Or(cmp.Compare(f.Relation, g.Relation), f.At-g.At, f.Wait-g.Wait); order != 0 {
		return order
	}
	return datalog.CompareTuples(f.Args, g.Args)
}

// In returns the condition of f's tuple in a sorted list; false if the list lacks the tuple.
func (f Conditional) In(list []Conditional) circuit.Lit {
	if i, found := slices.BinarySearchFunc(list, f, Conditional.compare); found {
		return list[i].Lit
	}
	return circuit.False
}

// Unite sorts tuples in place, joins the conditions of equal tuples and drops false tuples.
func Unite(c *circuit.Circuit, list []Conditional) []Conditional {
	slices.SortFunc(list, Conditional.compare)
	united := list[:0]
	var lits []circuit.Lit
	for i, f := range list {
		lits = append(lits, f.Lit)
		if i+1 < len(list) && list[i+1].compare(f) == 0 {
			continue
		}
		f.Lit = c.Or(lits...)
		lits = lits[:0]
		if f.Lit != circuit.False {
			united = append(united, f)
		}
	}
	return united
}

// roundNetwork implements network for one symbolic round. It omits the methods that only
// machine.receive and machine.enterFaults call, because a Transition uses neither.
type roundNetwork struct {
	network
	env     *Environment
	machine *machine
}

func (n roundNetwork) LastArrival(int) int { return n.machine.eot }

func (n roundNetwork) Arrives(from, to string, sent, at int) circuit.Lit {
	nodes := n.machine.nodes
	lit := n.env.Arrives[slices.Index(nodes, from)][slices.Index(nodes, to)][at-sent-1]
	if at > sent+1 {
		return lit // Step checks the receiver when the message is due
	}
	return n.machine.circuit.And(lit, n.Down(to, at).Not())
}

func (n roundNetwork) Down(node string, time int) circuit.Lit {
	i := slices.Index(n.machine.nodes, node)
	if time == n.machine.now {
		return n.env.Down[i]
	}
	return n.env.DownNext[i]
}
