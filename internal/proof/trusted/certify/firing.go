package certify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
)

// firing evaluates a rule instance. It returns nil if no admissible run has it.
func (g *grounder) firing(i naive.Instance, now int, read func(datalog.Atom) []naive.Tuple) *firing {
	f := &firing{instance: naive.Firing{Rule: i.Rule.ID, Time: now, Premises: i.Premises}}
	judgement := i.Judge(func(a datalog.Atom, p naive.Pattern) bool {
		first := len(f.absent)
		for _, t := range read(a) {
			g.work.Looked++
			if p.Matches(t) {
				f.absent = append(f.absent, g.facts[t.Key()])
			}
		}
		matched := f.absent[first:]
		slices.SortFunc(matched, func(x, y *Fact) int { return datalog.CompareTuples(x.Args, y.Args) })
		// Only a fact of every run rules the instance out. Other matches become conditions.
		return slices.ContainsFunc(matched, func(x *Fact) bool { return x.certain })
	})
	if judgement == naive.Fails {
		return nil
	}
	for _, t := range i.Premises {
		f.Premises = append(f.Premises, g.facts[t.Key()])
	}
	f.overflow = judgement == naive.Overflowed
	f.conditional = len(f.absent) > 0
	return f
}

// deriveHead derives a firing's head, once per possible arrival time for a message, and reports
// whether any fact is new.
func (g *grounder) deriveHead(i naive.Instance, f *firing) (changed bool) {
	r, now := i.Rule, f.instance.Time
	// An outage affects no ghost, even if generated protocol rules read it, as they read a pool.
	observer := r.Timing == datalog.Deductive && !g.protocol[r.Head.Relation]
	protocol := !g.program.GhostRule(r) && !observer
	home := instanceLocation(i)
	if protocol {
		f.needs = g.network.ifUp(home, now)
	}
	headTime := now
	if r.Timing != datalog.Deductive {
		headTime++
	}
	// An overflow counts once the rule runs, even if its head would be lost.
	if f.overflow {
		g.addFiring(r, f, headTime, nil)
		return false
	}
	args := i.Head()
	switch {
	case r.Timing == datalog.Asynchronous:
		if !g.network.isNode(i.Place()) || !g.network.isNode(args[0]) {
			return false
		}
		l := link{home, args[0].Text()}
		for _, at := range g.network.arrivals(l, now) {
			received := *f
			received.needs = append(slices.Clip(f.needs), g.network.ifArrives(l, now, at)...)
			changed = g.addFiring(r, &received, at, args) || changed
		}
		return changed
	case r.Timing == datalog.Inductive && protocol:
		f.needs = append(f.needs, g.ifKept(r.Head.Relation, home, locationOf(args), headTime)...)
	case protocol:
		f.needs = append(f.needs, g.network.ifUp(locationOf(args), now)...)
	}
	return g.addFiring(r, f, headTime, args)
}

// instanceLocation returns the node at which an instance runs: the first column of its first positive atom
// without an absolute time, else of its first positive atom, else of its head.
func instanceLocation(i naive.Instance) string {
	if len(i.Premises) == 0 {
		return locationOf(i.Head())
	}
	other := func(l datalog.Literal) bool { return l.Kind != datalog.Positive }
	atoms := slices.DeleteFunc(slices.Clone(i.Rule.Body), other)
	current := slices.IndexFunc(atoms, func(l datalog.Literal) bool { return l.Atom.At == 0 })
	return locationOf(i.Premises[max(current, 0)].Args)
}

// ifKept returns the conditions for an @next head to hold at a node: the node is up or, for a stable
// relation, was up in the previous round. If the rule ran on that node, the latter is implied.
func (g *grounder) ifKept(relation datalog.RelID, home, node string, headTime int) []need {
	switch {
	case !g.network.mayBeDown(node, headTime):
		return nil
	case !slices.Contains(g.program.Stable, relation):
		return g.network.ifUp(node, headTime)
	case home == node:
		return nil
	}
	return []need{{kind: written, node: node, time: headTime}}
}

// addFiring records a firing and reports whether its head is a new fact.
func (g *grounder) addFiring(r *datalog.Rule, f *firing, headTime int, args []datalog.Value) bool {
	g.firings++
	b := g.batch(r.ID, headTime)
	b.firings = append(b.firings, f)
	f.keeps = g.keeps(r)
	switch {
	case f.overflow:
		return false
	case r.Aggregates():
		// addRows derives the heads when the group is complete.
		b.collect(r, f, args)
		return false
	}
	return g.add(naive.Tuple{Relation: r.Head.Relation, Time: headTime, Args: args}, &f.Support)
}

// keeps reports whether a rule writes to stable storage.
func (g *grounder) keeps(r *datalog.Rule) bool {
	return r.Timing == datalog.Inductive && slices.Contains(g.program.Stable, r.Head.Relation)
}

func (g *grounder) batch(rule, headTime int) *batch {
	key := [2]int{rule, headTime}
	if g.batches[key] == nil {
		g.batches[key] = &batch{}
	}
	return g.batches[key]
}
