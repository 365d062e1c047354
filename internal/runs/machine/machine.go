package machine

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
)

// Machine evaluates a spec and caches the results. It is not safe for concurrent use, and its sets,
// states and packets are meaningless to other machines.
type Machine struct {
	*Spec
	values

	sets    table[Set]
	cells   int // in all sets
	cache   *cache
	hashed  *hashedCache // nil without phases
	latest  []cached     // by rule
	states  table[State]
	packets table[Packet]
	steps   table[step]
	rounds  map[[2]int]*round
	err     error // of the evaluation in progress
	fired   Fired // in the step in progress
	effort  int   // rules and premises; see [Machine.Effort]
	setWork int   // in copied cells; see [Machine.Effort]
	// lastEffort is the effort at which the step in progress fails, or 0.
	lastEffort int

	used      []bool // by rule: it has derived a tuple
	usedRules int

	forgotten int // the sets that Forget has freed, whose IDs are not used again

	// Buffers.
	env, derived, sortedCells []value
	order                     []int
	groupRows                 [][]value
	grouped                   [][][]value
	db, viewed, kept          database
}

// New returns a machine with empty caches.
func New(s *Spec) *Machine {
	return &Machine{
		Spec: s, values: values{slices.Clone(s.constants.list), maps.Clone(s.constants.ids)},
		cache: new(cache), latest: make([]cached, s.rules+1), rounds: map[[2]int]*round{},
		used: make([]bool, s.rules+1),
	}
}

// Size estimates the bytes in the caches, which only grow.
func (m *Machine) Size() int {
	return 4*m.cells + 100*m.sets.count + 300*(m.states.count+m.steps.count)
}

func (m *Machine) fail(err error) {
	if m.err == nil {
		m.err = err
	}
}

// finish returns and clears the error of an evaluation.
func (m *Machine) finish() (err error) {
	err, m.err = m.err, nil
	return err
}

// State is an interned state of a spec node, between two steps.
type State struct {
	node, time int
	boot       bool
	carried    []*Set // the results of @next rules
	view       []*Set // of Spec.shown, once it is known
	round      *round // of its node and time
}

func (m *Machine) state(node, time int, boot bool, carried []*Set) *State {
	time = min(time, m.horizon)
	hash := hashOf(carried, time*len(m.Nodes)+node)
	s := m.states.find(hash, func(s *State) bool {
		return s.node == node && s.time == time && s.boot == boot && slices.Equal(s.carried, carried)
	})
	if s == nil {
		s = &State{node: node, time: time, boot: boot, carried: slices.Clone(carried)}
		s.round = m.round(node, time)
		m.states.add(hash, s)
	}
	return s
}

// Start returns the first state of a node.
func (m *Machine) Start(node int) *State { return m.state(node, 1, true, make([]*Set, len(m.carried))) }

// Restart returns the state after a restart, which keeps the stable tuples unless the disk is lost.
func (m *Machine) Restart(s *State, lost bool) *State {
	return m.state(s.node, s.time, true, m.stable(s.carried, lost))
}

func (m *Machine) stable(carried []*Set, lost bool) []*Set {
	kept := make([]*Set, len(carried))
	for i, id := range m.carried {
		if !lost && slices.Contains(m.Program.Stable, id) {
			kept[i] = carried[i]
		}
	}
	return kept
}

// Packet is an interned tuple that a step can receive: an input, or a message with its parts.
type Packet struct {
	Relation datalog.RelID
	Tuple    *Set
	Parts    []*Set // by declaration; nil if the program has none
}

func (m *Machine) packet(relation datalog.RelID, tuple *Set, parts []*Set) *Packet {
	hash := hashOf(parts, int(tuple.key()))
	p := m.packets.find(hash, func(p *Packet) bool {
		return p.Relation == relation && p.Tuple == tuple && slices.Equal(p.Parts, parts)
	})
	if p == nil {
		p = &Packet{relation, tuple, parts}
		m.packets.add(hash, p)
	}
	return p
}

// Packets converts the tuples that were observed together. Each part joins its headers, and a part
// without a header stays alone.
func (m *Machine) Packets(facts []datalog.Fact) (list []*Packet) {
	for _, f := range facts {
		tuple := m.SetOf(f.Args)
		if entries, isInput := m.entries[f.Relation]; isInput {
			for _, id := range entries {
				list = append(list, m.packet(id, tuple, nil))
			}
			continue
		}
		if d := m.Program.PartOf(f.Relation); d != nil && slices.ContainsFunc(facts, func(h datalog.Fact) bool {
			return h.Relation == d.Header && d.Matches(h.Args, f.Args)
		}) {
			continue
		}
		var parts []*Set
		for _, d := range m.Program.Parts {
			var enclosed [][]datalog.Value
			for _, part := range facts {
				if f.Relation == d.Header && part.Relation == d.Relation && d.Matches(f.Args, part.Args) {
					enclosed = append(enclosed, part.Args)
				}
			}
			parts = append(parts, m.SetOf(enclosed...))
		}
		list = append(list, m.packet(f.Relation, tuple, parts))
	}
	return list
}

// Format writes a packet as tuples of the source.
func (m *Machine) Format(p *Packet) string {
	text := datalog.FormatTuple(m.Program.SourceName(p.Relation), m.tuple(p.Tuple.cells))
	separator := " with "
	for i, parts := range p.Parts {
		d := &m.Program.Parts[i]
		if parts == nil && d.Header == p.Relation {
			text, separator = text+separator+"no "+m.Program.SourceName(d.Relation), ", "
		}
		for _, tuple := range m.Tuples(parts) {
			text, separator = text+separator+datalog.FormatTuple(m.Program.SourceName(d.Relation), tuple), ", "
		}
	}
	return text
}

// round is what the program gives a node at one time.
type round struct {
	db  database
	due []*Packet
}

func (m *Machine) round(node, time int) *round {
	key := [2]int{node, time}
	if m.rounds[key] != nil {
		return m.rounds[key]
	}
	p, name := m.Program, datalog.String(m.Nodes[node])
	r := &round{db: make(database, m.relations)}
	add := func(id datalog.RelID, tuple ...datalog.Value) {
		if id != datalog.NoRelation {
			r.db[id] = m.Union(r.db[id], m.SetOf(tuple))
		}
	}
	for _, f := range p.Facts {
		if f.Time == time && f.Args[0] == name {
			add(f.Relation, f.Args...)
		}
	}
	for _, f := range p.Lasting {
		if f.Time <= time && (f.Args[0] == name || p.Relations[f.Relation].Purpose == datalog.RoleHelper) {
			add(f.Relation, f.Args...)
		}
	}
	for _, other := range m.Nodes {
		add(p.Member, name, datalog.String(other))
	}
	add(p.Now, name, datalog.Int(int64(time)))
	add(m.self, name)
	for _, in := range m.optional {
		if in.Args[0] == name && (slices.Contains(in.Times, time) || (in.Open && time >= in.Times[0])) {
			r.due = append(r.due, m.packet(in.Relation, m.SetOf(in.Args), nil))
		}
	}
	m.rounds[key] = r
	return r
}

// Due returns the unobserved may facts that the next step can receive.
func (m *Machine) Due(s *State) []*Packet { return s.round.due }

// open fills a database with the tuples that hold before any rule is applied.
func (m *Machine) open(db database, s *State, in *Packet) database {
	db = append(db[:0], s.round.db...)
	for i, id := range m.carried {
		db[id] = m.Union(db[id], s.carried[i])
	}
	if s.boot && m.Program.Boot != datalog.NoRelation {
		db[m.Program.Boot] = db[m.self]
	}
	m.receive(db, in)
	return db
}

func (m *Machine) receive(db database, in *Packet) {
	if in == nil {
		return
	}
	db[in.Relation] = m.Union(db[in.Relation], in.Tuple)
	for i, parts := range in.Parts {
		id := m.Program.Parts[i].Relation
		db[id] = m.Union(db[id], parts)
	}
}

// View returns the observed relations of a state, evaluated without input.
func (m *Machine) View(s *State) ([]*Set, error) {
	if s.view == nil {
		m.viewed = m.open(m.viewed, s, nil)
		for i := range m.viewStrata {
			m.close(&m.viewStrata[i], m.viewed, func(r *rule) *Set { return m.derive(r, m.viewed) })
		}
		if err := m.finish(); err != nil {
			return nil, err
		}
		s.view = m.show(m.viewed)
	}
	return s.view[:len(m.Observed)], nil
}

// show selects the relations of Spec.shown.
func (m *Machine) show(db database) []*Set {
	view := make([]*Set, len(m.shown))
	for i, id := range m.shown {
		view[i] = db[id]
	}
	return view
}
