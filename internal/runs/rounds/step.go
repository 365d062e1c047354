package rounds

import (
	"molly/dedalus/datalog"
	"molly/internal/runs/machine"
)

// outcome is a node in the decision tree of a step: either the next decision, or the result.
type outcome struct {
	decision  *Decision
	byDefault *outcome // follows if no option is taken; the memo has the other children

	next  *Bag
	shown *Bag // the watched relations
	sent  []*Message
	Status
}

// Status has the properties of one round.
type Status struct {
	Unsafe  bool // never has a tuple
	Unmet   bool // pre has a tuple that post lacks
	Starves bool // see [datalog.Program.Starving]
}

// memo has all caches of an engine. Emptying it changes no run.
type memo struct {
	bags      map[uint64]*Bag
	steps     map[uint64]*outcome      // by node, bags, and the options taken so far
	decisions map[uint64][]*Decision   // by their options
	outboxes  map[uint64][]*Message    // by node and sent tuples
	steppers  map[int]*machine.Stepper // by node
	bytes     int                      // an estimate
}

const (
	recordBytes  = 128
	entryBytes   = 32
	maxMemoBytes = 32 << 20
)

func newMemo() memo {
	return memo{
		bags: map[uint64]*Bag{}, steps: map[uint64]*outcome{},
		decisions: map[uint64][]*Decision{}, outboxes: map[uint64][]*Message{},
		steppers: map[int]*machine.Stepper{},
	}
}

// Forget empties the caches, as the engine does whenever they are full. Saved states stay valid.
func (e *Engine) Forget() {
	e.memo = newMemo()
	e.machine.Forget()
}

// scratch has the buffers of a round.
type scratch struct {
	given   []*machine.Set
	offered []*machine.Set // by input: the options that this step has seen
	entries []Entry
	inboxes [][]*Bag // by node
	seen    []*Bag   // the observer's input
	links   []link
	flight  []Transit
	events  []Event
	taken   []int   // the options that this step has taken
	answers [][]int // parts of taken, by decision
}

func newScratch(relations, nodes int) scratch {
	database := func() []*machine.Set { return make([]*machine.Set, relations) }
	return scratch{
		given: database(), offered: database(),
		inboxes: make([][]*Bag, nodes+1), links: make([]link, nodes*nodes),
	}
}

// theObserver stands for a node in the step that evaluates ghosts and properties.
const theObserver = -1

// cursor is a position in the decision tree of a step.
type cursor struct {
	key  uint64
	slot **outcome // nil if the outcome is in the memo
}

func (c cursor) after(o *outcome, taken []int) cursor {
	key := Mix(c.key, 0)
	if len(taken) == 0 {
		return cursor{key, &o.byDefault}
	}
	for _, i := range taken {
		key = Mix(key, uint64(i+1))
	}
	return cursor{key: key}
}

func (m *memo) get(c cursor) *outcome {
	if c.slot != nil {
		return *c.slot
	}
	return m.steps[c.key]
}

func (m *memo) put(c cursor, o *outcome) {
	m.bytes += recordBytes
	if c.slot != nil {
		*c.slot = o
	} else {
		m.steps[c.key] = o
	}
}

// step returns the result of a node's rules on some bags.
func (r round) step(node int, bags []*Bag) (*outcome, error) {
	e := r.engine
	e.work += stepWork
	at := cursor{key: uint64(node)}
	for _, b := range bags {
		at.key += b.hash
	}
	e.scratch.taken = e.scratch.taken[:0]
	e.scratch.answers = e.scratch.answers[:0]
	for o := e.memo.get(at); o != nil; o = e.memo.get(at) {
		if o.decision == nil {
			return o, nil
		}
		taken := r.ask(o.decision)
		e.scratch.answers = append(e.scratch.answers, taken)
		at = at.after(o, taken)
	}
	// The evaluation meets the same decisions again, and the adversary must not be asked twice.
	answers := e.scratch.answers
	o, err := e.evaluate(node, bags, func(d *Decision) (taken []int) {
		if len(answers) > 0 {
			taken, answers = answers[0], answers[1:]
			return taken
		}
		branch := &outcome{decision: d}
		e.memo.put(at, branch)
		taken = r.ask(d)
		at = at.after(branch, taken)
		return taken
	})
	if err == nil {
		e.memo.put(at, o)
	}
	return o, err
}

func (e *Engine) stepper(node int) *machine.Stepper {
	s := e.memo.steppers[node]
	if s == nil {
		rules := e.node.rules
		if node == theObserver {
			rules = e.observer.rules
		}
		s = e.machine.NewStepper(rules)
		s.MaxEffort = int(e.MaxStepWork * effortPerWork)
		e.memo.steppers[node] = s
	}
	return s
}

// evaluate is a step without the memo.
func (e *Engine) evaluate(node int, bags []*Bag, ask func(*Decision) []int) (*outcome, error) {
	e.work += missWork
	clear(e.scratch.given)
	clear(e.scratch.offered)
	for _, b := range bags {
		e.load(e.scratch.given, b)
	}
	result := e.stepper(node)
	db := result.Now
	err := result.Apply(e.scratch.given, func(inputs []datalog.RelID) (selected bool) {
		for _, d := range e.decisions(inputs, db) {
			for _, i := range d.selection(ask) {
				e.load(db, d.Options[i].bag)
				selected = true
			}
		}
		return selected
	})
	o := &outcome{next: e.collect(result.Next)}
	if node == theObserver {
		o.Status = e.statusOf(db)
		return o, err
	}
	o.sent = e.outbox(node, e.collect(result.Sent))
	shown := e.scratch.entries[:0]
	for _, id := range e.shown {
		if db[id] != nil {
			shown = append(shown, Entry{id, db[id]})
		}
	}
	o.shown = e.intern(shown)
	return o, err
}

func (e *Engine) statusOf(db []*machine.Set) Status {
	p := e.Program
	holds := func(id datalog.RelID) bool { return id != datalog.NoRelation && db[id] != nil }
	return Status{
		Unsafe:  holds(p.Never),
		Unmet:   holds(p.Pre) && db[p.Pre].Extra(db[p.Post]) > 0,
		Starves: holds(e.starving),
	}
}

// Watched returns the tuples of each watched relation in the latest round, which has led to s. It is slow.
func (e *Engine) Watched(s *State) (map[datalog.RelID][][]datalog.Value, error) {
	script := NewScript(e, s.Faults())
	_, err := e.evaluate(theObserver, e.scratch.seen, func(d *Decision) []int {
		return script.Take(s, d, nil)
	})
	tuples := map[datalog.RelID][][]datalog.Value{}
	for _, id := range e.shown {
		tuples[id] = e.machine.Tuples(e.stepper(theObserver).Now[id])
	}
	return tuples, err
}
