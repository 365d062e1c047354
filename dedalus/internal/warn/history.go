package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// lostHistory warns about volatile state that only invariants read, if losing it can hide a violation.
// A relation whose tuples expire is current state instead of history.
func (p *Spec) lostHistory(erasable func(datalog.RelID) bool) (list []report.Finding) {
	d := p.Loaded
	owner := func(r datalog.RelID) datalog.RelID {
		if id, generated := d.Lookup(d.Relations[r].For); generated {
			return id
		}
		return r
	}
	evidence := violationEvidence(d)
	used := make([]bool, len(d.Relations)) // by relation: a message or another relation's stored state depends on it
	for i := range d.Rules {
		r := &d.Rules[i]
		if r.Timing == datalog.Deductive || d.GhostRule(r) {
			continue
		}
		reads := d.Cone([]datalog.RelID{r.Head.Relation}, nil)
		for id, read := range reads {
			used[id] = used[id] || (read && (r.Timing == datalog.Asynchronous || datalog.RelID(id) != owner(r.Head.Relation)))
		}
	}
	var effects []datalog.RelID
	for _, r := range d.Relations {
		if id, synced := d.Lookup(r.SyncedBy); synced {
			effects = append(effects, id)
		}
	}
	for i := range d.Rules {
		if r := &d.Rules[i]; d.IsMayRule(r) && !d.GhostRule(r) { // its guard decides what a node can do
			effects = append(effects, r.Head.Relation)
		}
	}
	for _, l := range d.Linearizables { // a client's state is part of the protocol, and the monitor keeps the history
		effects = append(effects, l.Call, l.Done)
	}
	for id, read := range d.Cone(effects, nil) {
		used[id] = used[id] || read
	}
	for _, r := range d.Rules {
		if purpose := d.Relations[r.Head.Relation].Purpose; purpose == datalog.BacklogHelper || purpose.OrdersQueue() ||
			purpose == datalog.TickHelper {
			continue // neither a waiting message nor a timer is history
		}
		id := owner(r.Head.Relation)
		name := d.Relations[id].Name
		if r.Timing != datalog.Inductive || !evidence[id] || used[id] || d.Relations[id].Ghost ||
			id == d.Never || slices.Contains(d.Stable, id) || p.OffNodes[name] || p.configuration(id) || guardsItself(d, id) {
			continue
		}
		used[id] = true // report each relation only once
		if expires(d, id) || !erasable(id) {
			continue
		}
		w := p.warning(r.Pos, name, "lost-history",
			fmt.Sprintf("a restart erases %s, which only invariants read, so a violation can go unnoticed", name),
			GhostHint(d, id, "if it records past events")+
				"; if it is a status that ends with a crash, such as leadership, ignore this warning")
		if CanBeGhost(d, id) {
			w.Fixes = p.insertAbove(r.Pos, "ghost "+name+";")
		}
		list = append(list, w)
	}
	return list
}

// expires reports whether a relation's own @next rules decide how long its tuples last.
func expires(d *datalog.Program, id datalog.RelID) bool {
	return !slices.Contains(d.Persistent, id) && d.Relations[id].Key == nil && d.CarriesOver(id)
}

// violationEvidence marks the relations that must have tuples for a violation to be detected. It
// omits those that both pre and post depend on, because such an invariant checks for their loss.
func violationEvidence(d *datalog.Program) []bool {
	needs := func(roots ...datalog.RelID) []bool {
		return d.Cone(roots, func(_ *datalog.Rule, l *datalog.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.At == 0
		})
	}
	evidence, pre, post := needs(d.Never), needs(d.Pre), needs(d.Post)
	for id := range evidence {
		evidence[id] = evidence[id] || (pre[id] && !post[id])
	}
	return evidence
}

// guardsItself reports whether a relation decides its own updates, as protocol state does: it depends on
// its own negation, or on another relation that is derived from it.
func guardsItself(d *datalog.Program, id datalog.RelID) bool {
	sources := d.Cone([]datalog.RelID{id}, nil)
	return slices.ContainsFunc(d.Rules, func(r datalog.Rule) bool {
		other := d.SourceName(r.Head.Relation) != d.Relations[id].Name && len(r.Body) > 1 // a mere copy decides nothing
		return sources[r.Head.Relation] && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return (l.Kind == datalog.Negative || (l.Kind == datalog.Positive && other)) && l.Atom.Relation == id
		})
	})
}
