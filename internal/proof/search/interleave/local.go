package interleave

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
)

// evaluator runs the rules of nodes, and remembers the results.
type evaluator struct {
	machine                                                       *machine.Machine
	stepBlock, pauseBlock, downBlock, observerBlock, monitorBlock *machine.Block

	facts    [][]*machine.Set // by node and relation
	roles    []*machine.Set   // by relation
	names    []datalog.Value  // of the nodes
	messages []datalog.RelID
	db       []*machine.Set

	sets     lists[*machine.Set] // local states, views, records and the monitor's states
	locals   []local
	localIDs map[uint64]int32
	outcomes map[uint64][]outcome // by local state and input
	outboxes lists[delivery]
	watched  map[[3]int32]bool // by watch and sets
}

// local is the state of a node between two rounds.
type local struct {
	node int32
	sets int32 // of [serial.System.State], or halted
}

// halted is the state after a move that exceeds a cap.
const halted = -1

// The inputs of the moves in which a node takes no step.
const (
	pausing = -1
	down    = -2
)

// outcome is the result of a move. Moves with equal outcomes are interchangeable.
type outcome struct {
	next   int32 // the local state
	view   int32 // the sets of [serial.System.Visible]
	record int32 // the sets of [serial.System.Recorded]
	waits  int32 // the sets of [serial.System.Transients]
	outbox int32
	cost   int32
	seen   Mask
}

// delivery has the messages that a step sends to one node, as an inbox.
type delivery struct{ to, batch int32 }

func newEvaluator(system *serial.System, m *machine.Machine, blocks []*machine.Block) evaluator {
	e := evaluator{
		machine: m, stepBlock: blocks[0], pauseBlock: blocks[1], downBlock: blocks[2],
		observerBlock: blocks[3], monitorBlock: blocks[4],
		sets: newLists[*machine.Set](), outboxes: newLists[delivery](),
		localIDs: map[uint64]int32{}, outcomes: map[uint64][]outcome{}, watched: map[[3]int32]bool{},
	}
	database := func(facts []datalog.Fact) []*machine.Set {
		db := make([]*machine.Set, len(system.Program.Relations))
		for _, f := range facts {
			db[f.Relation] = m.Union(db[f.Relation], m.SetOf(f.Args))
		}
		return db
	}
	e.roles = database(system.Roles)
	for node, name := range system.Nodes {
		e.facts = append(e.facts, database(system.Facts[node]))
		e.names = append(e.names, datalog.String(name))
	}
	for _, r := range system.Step {
		if r.Timing == datalog.Asynchronous && !slices.Contains(e.messages, r.Head.Relation) {
			e.messages = append(e.messages, r.Head.Relation)
		}
	}
	return e
}

func (s *Search) local(node, sets int32) int32 {
	id, known := s.localIDs[pair(node, sets)]
	if !known {
		id = int32(len(s.locals))
		s.locals, s.localIDs[pair(node, sets)] = append(s.locals, local{node, sets}), id
	}
	return id
}

// store returns the number of the sets that some relations have in a database. It is 0 if all are empty.
func (s *Search) store(relations []datalog.RelID, db []*machine.Set) int32 {
	sets := make([]*machine.Set, 0, 32)
	for _, id := range relations {
		sets = append(sets, db[id])
	}
	for len(sets) > 0 && sets[len(sets)-1] == nil {
		sets = sets[:len(sets)-1]
	}
	return s.sets.id(sets)
}

// load adds stored sets to s.db.
func (s *Search) load(relations []datalog.RelID, stored int32) {
	for i, set := range s.sets.items[stored] {
		s.db[relations[i]] = s.machine.Union(s.db[relations[i]], set)
	}
}

// run evaluates a block on s.db.
func (s *Search) run(b *machine.Block, use func(machine.Result)) {
	s.fail(s.machine.Evaluate(b, s.db, func(r machine.Result) error {
		use(r)
		effort := s.machine.Effort()
		s.spend(evaluationCost + effortCost*meter.Work(effort-s.effort))
		s.effort = effort
		return s.err
	}))
}

// outcomesOf returns the distinct outcomes of a move from a local state.
func (s *Search) outcomesOf(from, input int32) []outcome {
	list, known := s.outcomes[pair(from, input)]
	if known {
		return list
	}
	s.evaluate(from, input, func(o outcome, _ machine.Result) {
		s.work += meter.Work(len(list) / comparisonsPerUnit)
		if !slices.Contains(list, o) {
			list = append(list, o)
		}
	})
	s.outcomes[pair(from, input)] = list
	return list
}

// prepare sets s.db to the database of a move, and returns its rules.
func (s *Search) prepare(l local, input int32) *machine.Block {
	self := s.machine.SetOf(s.names[l.node:][:1])
	if input == down {
		s.db = append(s.db[:0], s.roles...)
		s.db[s.Stopped] = self
		for i, set := range s.sets.items[l.sets] {
			if id := s.State[i]; s.Survives(id) {
				s.db[id] = set
			}
		}
		return s.downBlock
	}
	s.db = append(s.db[:0], s.facts[l.node]...)
	s.load(s.State, l.sets)
	if input == pausing {
		s.db[s.Paused] = self
		return s.pauseBlock
	}
	for _, id := range s.inputs.items[input] {
		p := &s.packets[id]
		s.db[p.relation] = s.machine.Union(s.db[p.relation], p.tuple)
		s.db[s.Receiving] = self
	}
	return s.stepBlock
}

// freezes reports whether a move keeps a relation of the state as it is.
func (s *Search) freezes(input int32, id datalog.RelID) bool {
	if input == down {
		return s.Stable(id)
	}
	return input == pausing && !s.Program.Relations[id].Ghost
}

// evaluate runs the rules of a move, and yields its outcome for each combination of choices.
func (s *Search) evaluate(from, input int32, yield func(outcome, machine.Result)) {
	l := s.locals[from]
	s.run(s.prepare(l, input), func(r machine.Result) {
		cost := s.costOf(r.Now)
		if cost == unaffordable {
			return
		}
		for i, set := range s.sets.items[l.sets] {
			if id := s.State[i]; s.freezes(input, id) {
				r.Next[id] = s.machine.Union(r.Next[id], set)
			}
		}
		o := outcome{
			view: s.store(s.Visible, r.Now), record: s.store(s.Recorded, r.Now), waits: s.store(s.Transients, r.Now),
			cost: cost, seen: s.see(r.Now),
		}
		if s.exceedsCap(r) {
			o.next = s.local(l.node, halted)
		} else {
			o.next, o.outbox = s.local(l.node, s.store(s.State, r.Next)), s.outbox(l.node, r.Sent)
		}
		yield(o, r)
	})
}

// see returns the watches that hold in a database.
func (s *Search) see(db []*machine.Set) (seen Mask) {
	for i, w := range s.watches {
		first, second := db[w.Relations[0]], db[w.Relations[1]]
		if first == nil || second == nil {
			continue
		}
		key := [3]int32{int32(i), first.ID(), second.ID()}
		holds, known := s.watched[key]
		if !known {
			holds = s.holds(w, first, second)
			s.watched[key] = holds
		}
		if holds {
			seen |= 1 << i
		}
	}
	nonempty := func(id datalog.RelID) bool { return db[id] != nil }
	if slices.ContainsFunc(s.Errors, nonempty) || slices.ContainsFunc(s.Unmet, nonempty) {
		seen |= failed
	}
	return seen
}

// holds evaluates a watch. A watch on two relations can compare all pairs of their tuples.
func (s *Search) holds(w Watch, first, second *machine.Set) bool {
	tuples := s.machine.Tuples(first)
	s.work += watchCost * meter.Work(len(tuples))
	if w.Relations[0] == w.Relations[1] {
		return w.Holds(tuples, tuples)
	}
	s.work += meter.Work(first.Len() * second.Len() / comparisonsPerUnit)
	return w.Holds(tuples, s.machine.Tuples(second))
}

func (s *Search) exceedsCap(r machine.Result) bool {
	for c := range s.Caps {
		exceeds := func(tuple []datalog.Value) bool { return s.Exceeds(c.Relation, tuple) }
		arrives := func(tuple []datalog.Value) bool { return slices.Contains(s.names, tuple[0]) && exceeds(tuple) }
		if slices.ContainsFunc(s.machine.Tuples(r.Next[c.Relation]), exceeds) ||
			slices.ContainsFunc(s.machine.Tuples(r.Sent[c.Relation]), arrives) {
			return true
		}
	}
	return false
}

// outbox groups the messages of a step by their receivers. Those for other locations than nodes are lost.
func (s *Search) outbox(from int32, sent []*machine.Set) int32 {
	batches := make([][]letter, len(s.Nodes))
	for _, id := range s.messages {
		for _, tuple := range s.machine.Tuples(sent[id]) {
			to := slices.Index(s.names, tuple[0])
			if to < 0 {
				continue
			}
			m := letter{packet: s.packet(id, tuple), sender: int16(s.Origin(int(from), to))}
			if to == int(from) && s.Prompt(id) {
				m.arrived = 1
			}
			batches[to] = append(batches[to], m)
			s.mayReceive(to, s.Queue[id])
		}
	}
	return s.outboxOf(batches)
}

// outboxOf returns the number of some letters for each node.
func (s *Search) outboxOf(batches [][]letter) int32 {
	var list []delivery
	for to, batch := range batches {
		if batch != nil {
			list = append(list, delivery{int32(to), s.inbox(batch)})
		}
	}
	return s.outboxes.id(list)
}
