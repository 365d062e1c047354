package datalog

import "slices"

// holdMessages lets a pause fall between a step and its messages. For each @async rule at a node N:
//
//	p(X)@async :- body, notin stalls(N, _);
//	p.outbox(N, X)@next :- body, stalls(N, _);
//	p.outbox(N, X)@next :- p.outbox(N, X), paused(N) or stalls(N, _);
//	p(X)@async :- p.outbox(N, X), notin paused(N), notin stalls(N, _);
//
// Invariant: each message either leaves or is in the next outbox, never both. It meets the faults of the
// round in which it leaves. The outbox is volatile, so an outage loses it.
func (p *pausing) holdMessages(rules int) {
	for i := range rules {
		r := &p.w.Rules[i]
		if r.Timing == Asynchronous && r.home() >= 0 && p.w.atNodes(r.Body[r.home()].Atom.Relation) {
			p.holdMessagesOf(i)
		}
	}
}

func (p *pausing) holdMessagesOf(i int) {
	r := *p.w.edit(i)
	sender := r.nameColumn(r.home(), 0)
	// The outbox is a set, so equal terms of a sum need their bindings to stay apart.
	columns := slices.Concat([]Term{sender}, r.summed(), r.Head.terms())
	variables, types := p.w.VariableTypes(&r), []Type{}
	for _, column := range columns {
		types = append(types, column.Type(variables))
	}
	outbox := p.w.helper(r.Head.Relation, OutboxHelper, types...)
	x := p.w.tuple(outbox)
	waits, paused := holds(outbox, x...), holds(p.paused, x[0])
	stalls := func(node Term) Literal { return holds(p.w.rewritten.stalls, node, wildcardTerm) }

	p.w.source = "the messages of a paused node leave when it resumes"
	p.w.add(Inductive, waits, waits, paused)
	p.w.add(Inductive, waits, waits, stalls(x[0]))
	release := p.w.rule(Asynchronous, holds(r.Head.Relation, x[len(x)-len(r.Head.Args):]...), waits, not(paused), not(stalls(x[0])))
	release.Pos, release.Source = r.Pos, r.Source

	held := r
	held.Head = headOf(outbox, columns, r.Head.Pos)
	if r.Aggregates() {
		// One rule must send both the new and the held bindings, so all pass through the outbox.
		for j, column := range r.Head.Args {
			release.Head.Args[j].Aggregate = column.Aggregate
		}
		held.Timing, p.w.Rules[i] = Deductive, release
		p.w.Rules = append(p.w.Rules, held)
		return
	}
	held.Timing, held.Body = Inductive, append(slices.Clip(r.Body), stalls(sender))
	r.Body = append(slices.Clip(r.Body), not(stalls(sender)))
	p.w.Rules[i] = r
	p.w.Rules = append(p.w.Rules, held, release)
}

// summed returns the variables that distinguish the bindings of a sum, after naming its wildcards.
// It returns nil if the head has no sum.
func (r *Rule) summed() (list []Term) {
	if !slices.ContainsFunc(r.Head.Args, func(a HeadTerm) bool { return a.Aggregate == Sum }) {
		return nil
	}
	for i, l := range r.Body {
		for j := 0; l.Kind == Positive && j < len(l.Atom.Args); j++ {
			if t := r.nameColumn(i, j); t.Kind == Variable && !slices.Contains(list, t) {
				list = append(list, t)
			}
		}
	}
	return list
}
