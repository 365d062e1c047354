package serial

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/obstacle"
)

// This file reduces progress to the absence of certain cycles.
//
// If a system has finitely many states, so have the runs that it covers. If no recovery time is enough for
// them, some violating run repeats a state between EFF and EOT, with no crash in between. Repeating those
// rounds leads the system into a cycle of moves, which is fair for the set of nodes that have crashed:
//
//  1. Every node takes a step, and there is no pause, outage or declared fault.
//  2. Each message that is received is also sent, because the network delivers no old message after EFF.
//  3. Each message that is sent is also received, because queues are fair.
//  4. Each letter that is [System.Due] is received.
//
// A message of a crashed node counts as sent only if it is for that node.
//
// So some recovery time exists if no fair cycle
//
//   - has the same tuple of [System.Transients] in all steps of a node that has not crashed, or
//   - leads to a round with a tuple in [System.Unmet], by steps that have no fault and receive only messages
//     that are sent in the cycle or later.
//
// That does not determine the recovery time. Nor need a run follow a fair cycle, in which nodes and messages
// have any speed.

// LaterCrashSets lists the sets of crashed nodes with which a run can end after a fair cycle.
func (s *System) LaterCrashSets(crashed NodeSet, outages int) (list []NodeSet) {
	if s.Settle || s.Spec.CrashUntil > 0 {
		return []NodeSet{crashed}
	}
	for _, set := range s.CrashSets(outages) {
		if set&crashed == crashed {
			list = append(list, set)
		}
	}
	return list
}

// exemptsCrashes reports whether a run with a crash need not make progress, because every rule of pre has the
// premise notin crash(_, _, _). That includes the rules for transient relations.
func exemptsCrashes(p *datalog.Program) bool {
	isPre := func(f datalog.Fact) bool { return f.Relation == p.Pre }
	noCrash := func(l datalog.Literal) bool {
		named := slices.ContainsFunc(l.Atom.Args, func(t datalog.Term) bool { return t.Kind != datalog.Wildcard })
		return l.Kind == datalog.Negative && l.Atom.Relation == p.Crash && l.Atom.At == 0 && !named
	}
	unguarded := func(r datalog.Rule) bool { return r.Head.Relation == p.Pre && !slices.ContainsFunc(r.Body, noCrash) }
	stated := slices.ContainsFunc(slices.Concat(p.Facts, p.Lasting), isPre) ||
		slices.ContainsFunc(p.Inputs, func(in datalog.Input) bool { return in.Relation == p.Pre })
	return !stated && !slices.ContainsFunc(p.Rules, unguarded)
}

// addProgress adds the relations of Unmet:
//
//	unmet(X) :- pre(X), notin post(X);
//	unmet'(N, X) :- p(N, X), notin crash(_, N, _);  // for each transient relation p
func (r *reducer) addProgress() error {
	p := r.source
	if !r.Progress {
		return nil
	}
	if len(r.Caps) > 0 {
		return obstacle.CappedProgress.New()
	}
	if p.Pre != datalog.NoRelation {
		r.UnmetPost = r.addUnmet(p.Pre, not(holds(p.Post, r.tuple(p.Pre)...)))
	}
	for _, t := range r.transients {
		if t.Bounded {
			return obstacle.CountsRounds.At(t.Pos)
		}
		var exemption []datalog.Literal
		if p.Relations[t.Relation].Types[0] == datalog.Text {
			exemption = append(exemption, not(holds(p.Crash, wildcard, variable(0), wildcard)))
		}
		r.unmetOf[t.Relation] = r.addUnmet(t.Relation, exemption...)
	}
	return nil
}

func (r *reducer) addUnmet(required datalog.RelID, premises ...datalog.Literal) datalog.RelID {
	unmet, x := r.relation(r.Program.Relations[required].Types...), r.tuple(required)
	r.addEvenIfDown(datalog.Deductive, holds(unmet, x...), slices.Insert(premises, 0, holds(required, x...))...)
	r.Unmet = append(r.Unmet, unmet)
	return unmet
}

// localizeTransients moves the transient relations that belong to single nodes from Unmet to Transients. The
// others have tuples only in whole rounds, so they keep the stronger obligation to stay empty in the end.
func (r *reducer) localizeTransients(p *placement) {
	for _, t := range r.transients {
		unmet, checked := r.unmetOf[t.Relation]
		if !checked {
			continue
		}
		if p.shared[t.Relation] {
			r.SharedTransients = append(r.SharedTransients, t.Relation)
			continue
		}
		r.Transients = append(r.Transients, t.Relation)
		r.Unmet = slices.DeleteFunc(r.Unmet, func(id datalog.RelID) bool { return id == unmet })
		r.rules = slices.DeleteFunc(r.rules, func(rule *datalog.Rule) bool { return rule.Head.Relation == unmet })
	}
}
