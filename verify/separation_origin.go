package verify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/spec/clock"
)

// A node can send two messages in one round by coincidence, because it handles two independent events.
// A part declaration would join those, and so hide the runs in which one overtakes the other.

// commonOrigin reports whether two messages of one sender and round can be the effects of one event.
func commonOrigin(p *datalog.Program, a, b eval.Message) bool {
	first, second := originOf(p, a), originOf(p, b)
	if first.events != nil || second.events != nil {
		return nested(first.events, second.events)
	}
	unconditional := first.state == nil && second.state == nil
	sharesState := slices.ContainsFunc(first.state, func(t pattern) bool {
		return first.changes(t.relation) && slices.ContainsFunc(second.state, t.matches)
	})
	return unconditional || sharesState || nested(first.state, second.state)
}

// nested reports whether neither list is empty, and one includes the other.
func nested(a, b []pattern) bool {
	includes := func(all, some []pattern) bool {
		return !slices.ContainsFunc(some, func(t pattern) bool { return !slices.ContainsFunc(all, t.matches) })
	}
	return a != nil && b != nil && (includes(a, b) || includes(b, a))
}

// pattern is a tuple of which only some columns are known.
type pattern struct {
	relation datalog.RelID
	known    map[int]datalog.Value
}

func (t pattern) matches(other pattern) bool {
	for column, v := range t.known {
		if w, known := other.known[column]; known && v != w {
			return false
		}
	}
	return t.relation == other.relation
}

// origin has the premises that make a node send a message, with views replaced by their own premises.
type origin struct {
	program *datalog.Program
	events  []pattern // messages, inputs and other tuples that hold for one round
	state   []pattern
	visited map[datalog.RelID]bool
}

func originOf(p *datalog.Program, m eval.Message) *origin {
	o := &origin{program: p.WithoutFaults(), visited: map[datalog.RelID]bool{}}
	sent := pattern{known: map[int]datalog.Value{}}
	for column, v := range m.Args {
		sent.known[column] = v
	}
	// The rewriting for faults renumbers the rules, and adds premises that they all share.
	rewritten := &p.Rules[m.Rule]
	for i, r := range o.program.Rules {
		sameSource := r.Pos == rewritten.Pos && slices.Equal(r.Branches, rewritten.Branches)
		sameHead := o.program.SourceName(r.Head.Relation) == p.SourceName(m.Relation)
		if r.Timing == datalog.Asynchronous && sameSource && sameHead {
			o.addPremises(&o.program.Rules[i], sent)
		}
	}
	return o
}

// addPremises adds the premises under which a rule derives a tuple.
func (o *origin) addPremises(r *datalog.Rule, head pattern) {
	values := map[datalog.VarID]datalog.Value{}
	for column, h := range r.Head.Args {
		v, known := head.known[column]
		if known && h.Term.Kind == datalog.Constant && h.Term.Value != v {
			return
		}
		if known && h.Term.Kind == datalog.Variable && h.Aggregate == datalog.NoAggregate {
			values[h.Term.Var] = v
		}
	}
	for _, l := range r.Body {
		if l.Kind != datalog.Positive {
			continue
		}
		premise := pattern{l.Atom.Relation, map[int]datalog.Value{}}
		for column, t := range l.Atom.Args {
			if v, known := values[t.Var]; known && t.Kind == datalog.Variable {
				premise.known[column] = v
			} else if t.Kind == datalog.Constant {
				premise.known[column] = t.Value
			}
		}
		o.add(premise)
	}
}

func (o *origin) add(premise pattern) {
	p, id := o.program, premise.relation
	relation := &p.Relations[id]
	everywhere := id == p.Now || id == p.Member || relation.Name == p.LocalTime || relation.Purpose == datalog.RoleHelper
	switch {
	case everywhere || o.visited[id]:
	case o.lasts(id):
		o.state = append(o.state, premise)
	case o.isView(id):
		o.visited[id] = true
		for _, r := range o.writers(id) {
			o.addPremises(r, premise)
		}
	case !relation.Purpose.OfTimer(): // the timers of two rules with the same body expire together
		o.events = append(o.events, premise)
	}
}

func (o *origin) writers(id datalog.RelID) (list []*datalog.Rule) {
	for i, r := range o.program.Rules {
		if r.Head.Relation == id {
			list = append(list, &o.program.Rules[i])
		}
	}
	return list
}

// lasts reports whether a relation is node state or configuration.
func (o *origin) lasts(id datalog.RelID) bool {
	p := o.program
	stays := func(r *datalog.Rule) bool { return r.Keeps() || (r.Everywhere && clock.LastRound(p, r) == 0) }
	stated := slices.ContainsFunc(p.Lasting, func(f datalog.Fact) bool { return f.Relation == id })
	return stated || p.Relations[id].Key != nil || slices.ContainsFunc(o.writers(id), stays)
}

// isView reports whether only the other tuples of the same round determine a relation.
func (o *origin) isView(id datalog.RelID) bool {
	writers := o.writers(id)
	return writers != nil && !slices.ContainsFunc(writers, func(r *datalog.Rule) bool {
		return r.Timing != datalog.Deductive || r.Everywhere || o.program.Dequeues(r)
	})
}

// changes reports whether a rule writes a lasting relation, which is then no mere configuration.
func (o *origin) changes(id datalog.RelID) bool {
	return slices.ContainsFunc(o.writers(id), func(r *datalog.Rule) bool { return !r.Keeps() && !r.Everywhere })
}
