package rounds

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// schedule caches what the program itself provides in each round.
type schedule struct {
	facts  [][]given   // by time and node
	last   int         // all later rounds have the facts of this one
	offers []*Decision // by time: the may facts and clock faults
}

// given has the facts of a node that is up.
type given struct {
	own   *Bag
	clock *Bag // its tuple of now, for the observer
}

// factsAt returns the facts of each node, and then those of all other locations.
func (e *Engine) factsAt(time int) []given {
	time = min(time, e.schedule.last)
	for len(e.schedule.facts) <= time {
		var all []given
		for node := range len(e.Nodes) + 1 {
			all = append(all, e.factsOf(node, len(e.schedule.facts)))
		}
		e.schedule.facts = append(e.schedule.facts, all)
	}
	return e.schedule.facts[time]
}

func (e *Engine) factsOf(node, time int) given {
	p := e.Program
	var list []datalog.Fact
	visible := func(f datalog.Fact) bool {
		return e.nodeOf(f.Args[0]) == node || p.Relations[f.Relation].Purpose == datalog.RoleHelper
	}
	for _, f := range p.Facts {
		if f.Time == time && visible(f) {
			list = append(list, f)
		}
	}
	for _, f := range p.Lasting {
		if f.Time <= time && visible(f) {
			list = append(list, f)
		}
	}
	if node == len(e.Nodes) {
		return given{own: e.bagOf(append(list, e.otherLocations()...)...), clock: e.bagOf()}
	}
	name := datalog.String(e.Nodes[node])
	for _, other := range e.Nodes {
		list = append(list, fact(p.Member, name, datalog.String(other)))
	}
	// The clock stops once no rule can tell, so that steps recur.
	now := func(reader phase) datalog.Fact {
		return fact(p.Now, name, datalog.Int(int64(min(time, reader.horizon))))
	}
	list = append(list, fact(e.machine.Self(), name), now(e.node))
	return given{own: e.bagOf(list...), clock: e.bagOf(now(e.observer))}
}

// otherLocations lists the locations that are no nodes, and at which a rule can fire without a local premise.
func (e *Engine) otherLocations() (list []datalog.Fact) {
	add := func(location datalog.Value) {
		if location.Type() != datalog.Unknown && e.nodeOf(location) == len(e.Nodes) {
			list = append(list, fact(e.machine.Self(), location))
		}
	}
	for _, r := range e.Program.Rules {
		add(r.Head.Args[0].Term.Value)
	}
	for _, f := range e.Program.Lasting {
		if e.Program.Relations[f.Relation].Purpose == datalog.RoleHelper {
			add(f.Args[1])
		}
	}
	return list
}

// offersAt returns the options that need no premise.
func (e *Engine) offersAt(time int) *Decision {
	time = min(time, e.Spec.EOT+1)
	for len(e.schedule.offers) <= time {
		d, now := &Decision{Optional: true}, len(e.schedule.offers)
		for i, in := range e.Program.Inputs {
			if k, offered := slices.BinarySearch(in.Times, now); offered && in.Fault.Kind != failure.Pause {
				o := e.newOption(in, e.Spec.Inputs.At(i, now))
				o.Last = k == len(in.Times)-1
				d.Options = append(d.Options, o)
			}
		}
		e.schedule.offers = append(e.schedule.offers, d)
	}
	return e.schedule.offers[time]
}
