package machine

import (
	"fmt"
	"hash/maphash"
	"slices"

	"molly/dedalus/datalog"
)

// maxOutcomes limits the combinations of choices in one step.
const maxOutcomes = 4096

// Outcome is one result of a step.
type Outcome struct {
	Next  *State
	Fired Fired
	Own   []*Packet // the messages that the node sends to itself

	sent []*Set // by message relation; nil if nothing is sent
	view []*Set // of Spec.shown during the round, with its input; nil if no ghost needs it
}

// Fired is the set of Spec.Clauses that have derived a tuple. It tracks only the first 256.
type Fired [4]uint64

func (f *Fired) add(clause int) {
	if 0 <= clause && clause < 64*len(f) {
		f[clause/64] |= 1 << (clause % 64)
	}
}

// Has reports whether a clause has fired, or is not tracked.
func (f *Fired) Has(clause int) bool {
	return clause >= 64*len(f) || f[clause/64]&(1<<(clause%64)) != 0
}

// Merge adds the clauses of another set.
func (f *Fired) Merge(other *Fired) {
	for i := range f {
		f[i] |= other[i]
	}
}

type transition struct {
	from *State
	in   *Packet
}

// step is a cached result of Step.
type step struct {
	transition
	outcomes []*Outcome
}

// Step returns the outcomes of one round that receives a packet, or nothing if in is nil. There is
// one for each combination of choices, and the first has the defaults.
func (m *Machine) Step(s *State, in *Packet) ([]*Outcome, error) {
	key := transition{s, in}
	hash := maphash.Comparable(hashSeed, key)
	if known := m.steps.find(hash, func(t *step) bool { return t.transition == key }); known != nil {
		return known.outcomes, nil
	}
	var outcomes []*Outcome
	err := m.eachRound(s, in, func(db database) {
		o := &Outcome{}
		m.kept = append(m.kept[:0], make([]*Set, len(m.carried))...)
		for _, r := range m.next {
			m.kept[m.slot[r.head]] = m.Union(m.kept[m.slot[r.head]], m.derive(r, db))
		}
		o.Next = m.state(s.node, s.time+1, false, m.kept)
		for _, r := range m.sends {
			sent := m.derive(r, db)
			if sent == nil {
				continue
			}
			if o.sent == nil {
				o.sent = make([]*Set, len(m.messages))
			}
			i := slices.Index(m.messages, r.head)
			o.sent[i] = m.Union(o.sent[i], sent)
		}
		o.Fired, o.Own = m.fired, m.ownMessages(o, db[m.self])
		if m.observer.next != nil {
			o.view = m.show(db)
		}
		outcomes = append(outcomes, o)
	})
	if err == nil {
		m.steps.add(hash, &step{key, outcomes})
	}
	return outcomes, err
}

// eachRound closes a state and an input under the deductive rules, once for each combination of
// choices.
func (m *Machine) eachRound(s *State, in *Packet, use func(database)) error {
	m.db, m.fired = m.open(m.db, s, in), Fired{}
	count := 0
	m.branch(m.db, m.strata, &count, use)
	return m.finish()
}

func (m *Machine) branch(db database, strata []stratum, count *int, use func(database)) {
	for i := range strata {
		t := &strata[i]
		if t.choice == nil {
			m.close(t, db, func(r *rule) *Set { return m.derive(r, db) })
			continue
		}
		options := db[t.choice.options]
		if options == nil || (options.size == 1 && !t.choice.Optional) {
			db[t.Relations[0]] = options
			continue
		}
		fired := m.fired
		m.eachSelection(t.choice, options, func(selected *Set) bool {
			m.fired = fired
			taken := slices.Clone(db)
			taken[t.Relations[0]] = selected
			m.branch(taken, strata[i+1:], count, use)
			if *count > maxOutcomes {
				m.fail(fmt.Errorf("the rule at %s has too many options in one step", t.choice.Pos.Short()))
			}
			return m.err == nil
		})
		return
	}
	*count++
	use(db)
}

// eachSelection yields each set of options that a choice can take: one of each group for choose, and
// any subset for a may rule.
func (m *Machine) eachSelection(c *choice, options *Set, yield func(*Set) bool) {
	if c.sendsOnly {
		yield(options)
		return
	}
	var groups [][][]value
	for _, row := range m.rows(options) {
		pattern := slices.Clone(row)
		for _, column := range c.Columns {
			pattern[column] = unbound
		}
		i := slices.IndexFunc(groups, func(g [][]value) bool { return matches(pattern, g[len(g)-1]) })
		if c.Optional {
			groups = append(groups, [][]value{nil, row})
		} else if i < 0 {
			groups = append(groups, [][]value{row})
		} else {
			groups[i] = append(groups[i], row)
		}
	}
	var pick func(groups [][][]value, cells []value) bool
	pick = func(groups [][][]value, cells []value) bool {
		if len(groups) == 0 {
			return yield(m.set(options.arity, cells))
		}
		return !slices.ContainsFunc(groups[0], func(row []value) bool {
			return !pick(groups[1:], append(cells, row...))
		})
	}
	pick(groups, nil)
}

// locatedAt returns the tuples of a set whose first column is a node.
func (m *Machine) locatedAt(node, s *Set) *Set {
	if m.nextMatch(s, 0, node.cells) == s.Len() {
		return nil
	}
	return m.filter(s, func(row []value) bool { return row[0] == node.cells[0] })
}

func (m *Machine) ownMessages(o *Outcome, node *Set) (list []*Packet) {
	for i, sent := range o.sent {
		own := m.locatedAt(node, sent)
		if own == nil || m.Program.PartOf(m.messages[i]) != nil {
			continue
		}
		for _, row := range m.rows(own) {
			list = append(list, m.Message(o, m.messages[i], m.set(len(row), row)))
		}
	}
	return list
}

// Silent reports whether the step sends nothing.
func (o *Outcome) Silent() bool { return o.sent == nil }

// Sends reports whether a step sends a message with exactly its parts.
func (m *Machine) Sends(o *Outcome, p *Packet) bool {
	if !m.sent(o, p.Relation).has(p.Tuple.cells) {
		return false
	}
	for i, parts := range p.Parts {
		if m.enclosed(o, &m.Program.Parts[i], p.Relation, p.Tuple) != parts {
			return false
		}
	}
	return true
}

// Message returns a header with the parts that a step sends, or nil if it does not send the header.
func (m *Machine) Message(o *Outcome, id datalog.RelID, header *Set) *Packet {
	if !m.sent(o, id).has(header.cells) {
		return nil
	}
	var parts []*Set
	for i := range m.Program.Parts {
		parts = append(parts, m.enclosed(o, &m.Program.Parts[i], id, header))
	}
	return m.packet(id, header, parts)
}

func (m *Machine) sent(o *Outcome, id datalog.RelID) *Set {
	if i := slices.Index(m.messages, id); i >= 0 && o.sent != nil {
		return o.sent[i]
	}
	return nil
}

// enclosed returns the parts of one declaration that a step sends with a header.
func (m *Machine) enclosed(o *Outcome, d *datalog.Part, id datalog.RelID, header *Set) *Set {
	if d.Header != id {
		return nil
	}
	args := m.tuple(header.cells)
	return m.filter(m.sent(o, d.Relation), func(row []value) bool { return d.Matches(args, m.tuple(row)) })
}
