package datalog

import "slices"

// This file finds the inputs that can matter, among the possible tuples.

// queueHelpers returns the helpers with a suffix for the relations of a queue, in their order.
func (p *Program) queueHelpers(number int, suffixes ...string) (list []RelID) {
	for _, r := range p.Queues[number-1].Relations {
		for _, suffix := range suffixes {
			if id, exists := p.rewritten.queues.helpers[queueHelper{r, suffix}]; exists {
				list = append(list, id)
			}
		}
	}
	return list
}

// choiceDependencies orders each input relation after the relations that determine its tuples.
func (x *possibilities) choiceDependencies() (list []Dependency) {
	p := x.program
	after := func(head RelID, bodies ...RelID) {
		for _, body := range bodies {
			list = append(list, Dependency{Head: head, Body: body})
		}
	}
	for id, r := range p.Relations {
		if r.Choice == nil {
			continue
		}
		options, _ := p.Lookup(r.Choice.Options)
		after(RelID(id), options)
		if r.Choice.Taken != "" {
			after(RelID(id), p.queueHelpers(r.Queue, "option", "rival", "unfair", "waiting")...)
		}
	}
	return list
}

func (x *possibilities) alternatives(input RelID, time, room int) (list [][]Value, ok bool) {
	r := &x.program.Relations[input]
	options, _ := x.program.Lookup(r.Choice.Options)
	sorted := slices.SortedFunc(slices.Values(x.at(options, time).rows), func(a, b []Value) int {
		if x.interrupted() {
			return 0 // a sort of equal elements ends quickly
		}
		return CompareTuples(a, b)
	})
	groups := map[string]bool{}
	for _, args := range sorted {
		if x.interrupted() {
			return nil, false
		}
		group := slices.Clone(args)
		for _, column := range r.Choice.Columns {
			group[column] = Value{}
		}
		key := string(x.values.key(nil, group))
		smallest := !groups[key]
		groups[key] = true
		switch {
		case r.Choice.Optional, !smallest, r.Envelope > 0:
		case !r.Choice.Outranked, r.Choice.Taken != "" && x.takenByDefault(r.Queue, options, args):
			continue
		}
		list = append(list, args)
	}
	return list, len(list) <= room && !x.exhausted()
}

// takenByDefault reports whether a queue takes the smallest option of a relation whenever it can.
func (x *possibilities) takenByDefault(queue int, options RelID, option []Value) bool {
	p, node := x.program, option[:1]
	all := p.queueHelpers(queue, "option")
	own := slices.Index(all, options)
	if x.count(all[:own], node) > 0 {
		return false
	}
	unfair := p.queueHelpers(queue, "unfair")
	alone := x.count(p.queueHelpers(queue, "option", "rival"), node) == 1
	return alone || unfair == nil || x.count(unfair[own:own+1], option) == 0
}

// count returns the number of tuples of some relations that begin with a prefix in this round.
func (x *possibilities) count(relations []RelID, prefix []Value) (n int) {
	columns := make([]int, len(prefix))
	for i := range columns {
		columns[i] = i
	}
	for _, r := range relations {
		n += len(x.at(r, x.now).matching(columns, prefix))
	}
	return n
}

// uncontested returns a test for the nodes at which a relation of deferred messages is empty, because
// only one message can be waiting. Three-valued logic alone would keep an uncertain message forever.
func (x *possibilities) uncontested(deferred RelID) func(node Value) bool {
	p := x.program
	if p.Relations[deferred].Purpose == DeferredHelper {
		for i := range p.Queues {
			if slices.Contains(p.queueHelpers(i+1, "deferred"), deferred) {
				waiting := p.queueHelpers(i+1, "waiting")
				return func(node Value) bool { return x.count(waiting, []Value{node}) == 1 }
			}
		}
	}
	return func(Value) bool { return false }
}
