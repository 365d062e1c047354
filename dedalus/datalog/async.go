package datalog

import (
	"fmt"
	"slices"

	"molly/failure"
)

// This file lists the faults of an asynchronous network. They are inputs that no rule reads: the
// evaluator applies them when it delivers a message, so that lineage has true message edges, and
// [Program.WithPool] expresses the same in plain rules.

// maxMessageFaults limits the messages of a program, times the rounds in which they can have faults.
const maxMessageFaults = 2_000_000

// messageFaults adds the relations of the faults, for each relation that is sent.
func (w *rewriter) messageFaults() error {
	w.rewritten.messages = true
	for i := range w.Rules {
		r := &w.Rules[i]
		if r.Timing != Asynchronous || w.PartOf(r.Head.Relation) != nil {
			continue
		}
		if slices.ContainsFunc(r.Head.Args, func(a HeadTerm) bool { return a.Aggregate == Sum }) {
			return fmt.Errorf("%s: an asynchronous network cannot deliver a sum, because its terms are separate messages: "+
				"send the terms, and add them up at the receiver", r.Pos)
		}
		if w.messageHelper(r, LoseHelper) == NoRelation {
			served, _ := w.Lookup(w.SourceName(r.Head.Relation))
			w.helper(served, LoseHelper, w.messageTypes(r)...)
			w.helper(served, ArriveHelper, w.messageTypes(r)...)
		}
	}
	return nil
}

// messageTypes returns the types of an @async rule's sender and message. An aggregate column holds
// one contribution.
func (p *Program) messageTypes(r *Rule) []Type {
	types, variables := append([]Type{Text}, p.Relations[r.Head.Relation].Types...), p.VariableTypes(r)
	for i, a := range r.Head.Args {
		if a.Aggregate == Count {
			types[i+1] = a.Term.Type(variables)
		}
	}
	return types
}

// messageHelper returns the helper for the messages of an @async rule, or NoRelation.
func (p *Program) messageHelper(r *Rule, purpose Purpose) RelID {
	name, types := p.SourceName(r.Head.Relation), p.messageTypes(r)
	return RelID(slices.IndexFunc(p.Relations, func(h Relation) bool {
		return h.For == name && h.Purpose == purpose && slices.Equal(h.Types, types)
	}))
}

// MessageName returns the name of a message in the faults of an asynchronous network. The relation
// can be a helper.
func (p *Program) MessageName(r RelID, from Value, args []Value) string {
	served, _ := p.Lookup(p.SourceName(r))
	return failure.MessageName(FormatTuple(p.SourceName(r), args[:p.Relations[served].Arity()]), from.Text())
}

// Unreliable reports whether an asynchronous network can disturb the messages between two locations.
func Unreliable(spec failure.Spec, nodes []string, from, to Value) bool {
	isNode := func(v Value) bool { return v.Type() == Text && slices.Contains(nodes, v.Text()) }
	return from != to && isNode(from) && isNode(to) && spec.Lossy.Has(from.Text(), to.Text())
}

// messages over-approximates the messages of a program and the times at which they are sent.
type messages struct {
	*domains
	list   []Input // a loss and an arrival for each message, in the order of their first times
	index  map[string]int
	faults int
	limit  int // on faults
	err    error
}

// send adds the messages that a rule can send in a round.
func (m *messages) send(r *Rule, now int) {
	if now >= m.spec.EFF || m.err != nil || m.program.PartOf(r.Head.Relation) != nil {
		return
	}
	columns := append([]Term{*r.Location}, r.Head.terms()...)
	var unbound []VarID
	for _, column := range columns {
		column.Variables(func(v VarID) {
			if !slices.Contains(unbound, v) {
				unbound = append(unbound, v)
			}
		})
	}
	lose, arrive := m.program.messageHelper(r, LoseHelper), m.program.messageHelper(r, ArriveHelper)
	complete := m.bind(r, slices.Repeat(box{anyValue}, len(r.Vars)), unbound, now, func(vars box) {
		var args []Value
		for _, column := range columns {
			args = append(args, vars.term(column).values...) // none after a division by zero
		}
		if len(args) == len(columns) {
			m.add(lose, arrive, args, now)
		}
	})
	if !complete {
		m.err = fmt.Errorf("%s: too many possible messages %s for an asynchronous network: "+
			"take its columns from relations with few values, shorten the run, or use prove", r.Pos, m.program.SourceName(lose))
	}
}

// bind yields the domains in which the unbound variables have single values that can satisfy the
// premises. It reports false if there are too many.
func (m *messages) bind(r *Rule, vars box, unbound []VarID, now int, yield func(box)) bool {
	switch {
	case !m.narrow(r, vars, now):
		return true
	case m.exhausted(), m.faults > m.limit:
		return false
	case len(unbound) == 0:
		yield(vars)
		return true
	}
	// A variable that an equality binds has few values only after the others are fixed.
	i := max(0, slices.IndexFunc(unbound, func(v VarID) bool { return !vars[v].all }))
	v, rest := unbound[i], slices.Delete(slices.Clone(unbound), i, i+1)
	for _, value := range vars[v].values {
		fixed := slices.Clone(vars)
		fixed[v] = domain{values: []Value{value}}
		if !m.bind(r, fixed, rest, now, yield) {
			return false
		}
	}
	return !vars[v].all
}

func (m *messages) add(lose, arrive RelID, args []Value, now int) {
	if !Unreliable(m.spec, m.names, args[0], args[1]) {
		return
	}
	name := m.program.MessageName(lose, args[0], args[1:])
	m.spend(nameCost + m.spec.EFF - now)
	if m.spec.Reliable {
		m.addHolds(lose, name, args, now)
		return
	}
	i, known := m.index[name]
	if !known {
		i, m.index[name] = len(m.list), len(m.list)
		arrival := Input{Relation: arrive, Args: args, Repeats: failure.Unlimited, Fault: failure.ArriveAt(name, 0)}
		for t := now + 1; t < m.spec.EFF; t++ {
			arrival.Times = append(arrival.Times, t)
		}
		m.faults += len(arrival.Times)
		m.list = append(m.list, Input{Relation: lose, Args: args, Repeats: failure.Unlimited, Fault: failure.LoseMessage(name, 0)}, arrival)
	}
	m.addTime(&m.list[i], now)
}

// addTime allows a fault in the latest round, and reports whether that is new.
func (m *messages) addTime(in *Input, now int) bool {
	if n := len(in.Times); n > 0 && in.Times[n-1] == now {
		return false
	}
	in.Times = append(in.Times, now)
	m.faults++
	return true
}

// inputs returns the faults of all messages.
func (m *messages) inputs() ([]Input, error) {
	if m == nil {
		return nil, nil
	}
	return slices.DeleteFunc(m.list, func(in Input) bool { return in.Times == nil }), m.err
}
