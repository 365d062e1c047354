package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// Slice is the part of a node's state and inputs on which some tuples depend, such as everything
// about one ballot. Within it, steps have the same results as in the whole spec.
type Slice struct {
	m        *Machine
	node     int
	patterns [][][]value // by relation
	states   map[*State]*State
}

// Slice returns the slice for a tuple that a node has, or that it sends.
func (m *Machine) Slice(node int, id datalog.RelID, tuple *Set, sent bool) *Slice {
	s := &Slice{m, node, make([][][]value, m.relations), map[*State]*State{}}
	s.demand(m.protocol(), id, tuple.cells, sent)
	return s
}

func (s *Slice) covers(id datalog.RelID, pattern []value) bool {
	return slices.ContainsFunc(s.patterns[id], func(p []value) bool { return matches(p, pattern) })
}

// demand adds a pattern, and those that the rules for it read. It propagates only constants.
func (s *Slice) demand(rules []*rule, id datalog.RelID, pattern []value, sent bool) {
	if !sent {
		if s.covers(id, pattern) {
			return
		}
		s.patterns[id] = append(s.patterns[id], pattern)
	}
	for _, t := range s.m.strata {
		if t.choice != nil && t.Relations[0] == id {
			s.demand(rules, t.choice.options, slices.Repeat([]value{unbound}, len(pattern)), false)
		}
	}
	for _, r := range rules {
		sends := r.Timing == datalog.Asynchronous
		if r.head != id || (sent && !sends) {
			continue
		}
		env := slices.Repeat([]value{unbound}, r.slots)
		if !r.unify(pattern, env) || (sends && !sent && !s.mayLoopBack(r, env)) {
			continue
		}
		for _, p := range r.body {
			if p.kind != datalog.Comparison {
				s.demand(rules, p.relation, instantiate(p.args, env), false)
			}
		}
	}
}

// mayLoopBack reports whether an @async rule may send to its own node, so that a received message also
// depends on the rule's premises. It binds the sender and the receiver, and tests roles and inequalities.
func (s *Slice) mayLoopBack(r *rule, env []value) bool {
	given := s.m.round(s.node, 1).db
	self := given[s.m.self].cells
	if !r.unify(self, env) {
		return false
	}
	if at := r.Location; at != nil && at.Kind == datalog.Variable {
		if env[at.Var] != unbound && env[at.Var] != self[0] {
			return false
		}
		env[at.Var] = self[0]
	}
	return !slices.ContainsFunc(r.body, func(p premise) bool {
		args := instantiate(p.args, env)
		switch {
		case slices.Contains(args, unbound):
			return false
		case p.kind == datalog.Comparison:
			return p.op == datalog.NotEqual && args[0] == args[1]
		}
		return p.kind == datalog.Positive && p.relation != s.m.self && s.m.Program.TestsRole(*p.source) &&
			!given[p.relation].has(args)
	})
}

// unify binds the variables of a rule's head to a pattern, and reports whether they can agree.
func (r *rule) unify(pattern, env []value) bool {
	for i, v := range pattern {
		t := r.result[i]
		switch {
		case v == unbound || r.Head.Args[i].Aggregate != datalog.NoAggregate:
		case t.kind == datalog.Constant && t.value != v:
			return false
		case t.kind == datalog.Variable && env[t.slot] != unbound && env[t.slot] != v:
			return false
		case t.kind == datalog.Variable:
			env[t.slot] = v
		}
	}
	return true
}

// instantiate returns the pattern of an atom, in which expressions match anything.
func instantiate(args []term, env []value) []value {
	pattern := slices.Repeat([]value{unbound}, len(args))
	for i, t := range args {
		if t.kind == datalog.Constant {
			pattern[i] = t.value
		} else if t.kind == datalog.Variable {
			pattern[i] = env[t.slot]
		}
	}
	return pattern
}

// Restrict returns the tuples of a relation that are in the slice.
func (s *Slice) Restrict(id datalog.RelID, set *Set) *Set {
	return s.m.filter(set, func(row []value) bool { return s.covers(id, row) })
}

// Project returns a state without the tuples outside the slice.
func (s *Slice) Project(state *State) *State {
	if s.states[state] == nil {
		carried := make([]*Set, len(state.carried))
		for i, id := range s.m.carried {
			carried[i] = s.Restrict(id, state.carried[i])
		}
		s.states[state] = s.m.state(state.node, state.time, state.boot, carried)
	}
	return s.states[state]
}

// Reads reports whether receiving a packet can affect the slice.
func (s *Slice) Reads(p *Packet) bool { return p.Parts != nil || s.covers(p.Relation, p.Tuple.cells) }

// Decides reports whether the slice has all the state and inputs on which sending a message depends.
func (s *Slice) Decides(p *Packet) bool {
	for id, patterns := range s.m.Slice(s.node, p.Relation, p.Tuple, true).patterns {
		id := datalog.RelID(id)
		outside := func(pattern []value) bool { return !s.covers(id, pattern) }
		if (s.m.slot[id] >= 0 || s.m.received(id)) && slices.ContainsFunc(patterns, outside) {
			return false
		}
	}
	return !slices.ContainsFunc(s.m.Program.Parts, func(d datalog.Part) bool { return d.Header == p.Relation })
}
