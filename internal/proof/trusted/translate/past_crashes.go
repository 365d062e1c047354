package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// A rule that only asks whether a node has crashed by now needs neither the time of the crash nor the clock:
//
//	crash(M, S, T), now(M, U), T <= U   becomes   crash.past(M, S, 1), now(M, U)
//	crash(M, S, T), now(M, U), T < U    becomes   crash.past(M, S, 0), now(M, U)
//
// The environment supplies crash.past. Its last column is 1 if a crash in the current round counts.

// WithPastCrashes rewrites those rules. The relation is NoRelation if there are none.
func WithPastCrashes(p *datalog.Program) (_ *datalog.Program, past datalog.RelID) {
	q, past, rewritten := *p, datalog.RelID(len(p.Relations)), false
	q.Rules = slices.Clone(p.Rules)
	for i := range q.Rules {
		for readsPastCrash(p, &q.Rules[i], past) {
			rewritten = true
		}
	}
	if !rewritten {
		return p, datalog.NoRelation
	}
	q.Relations = append(slices.Clip(p.Relations), datalog.Relation{
		Name: "crash.past", Types: []datalog.Type{datalog.Text, datalog.Text, datalog.Integer},
		For: p.Relations[p.Crash].Name, Purpose: datalog.BuiltinHelper,
	})
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies())
	return &q, past
}

// readsPastCrash rewrites one comparison of a rule, and reports whether there was one.
func readsPastCrash(p *datalog.Program, r *datalog.Rule, past datalog.RelID) bool {
	premise := func(relation datalog.RelID, time datalog.Term) int {
		return slices.IndexFunc(r.Body, func(l datalog.Literal) bool {
			a := l.Atom
			return l.Kind == datalog.Positive && a.Relation == relation && a.At == 0 && a.Args[len(a.Args)-1] == time
		})
	}
	for i, l := range r.Body {
		earlier, later := l.Left, l.Right
		if l.Op == datalog.Greater || l.Op == datalog.GreaterEqual {
			earlier, later = later, earlier
		}
		if l.Kind != datalog.Comparison || l.Op == datalog.Equal || l.Op == datalog.NotEqual || earlier.Kind != datalog.Variable {
			continue
		}
		crash, now := premise(p.Crash, earlier), premise(p.Now, later)
		if crash < 0 || now < 0 || uses(r, earlier.Var) != 2 {
			continue
		}
		// Unlike crash, the helper is empty at a node that is down. So is now.
		args := r.Body[crash].Atom.Args
		if args[0].Kind != datalog.Wildcard && args[0] != r.Body[now].Atom.Args[0] {
			continue
		}
		inclusive := datalog.Term{Kind: datalog.Constant, Value: datalog.Int(0)}
		if l.Op == datalog.LessEqual || l.Op == datalog.GreaterEqual {
			inclusive.Value = datalog.Int(1)
		}
		r.Body = slices.Clone(r.Body)
		r.Body[crash].Atom.Relation, r.Body[crash].Atom.Args = past, []datalog.Term{args[0], args[1], inclusive}
		r.Body = slices.Delete(r.Body, i, i+1)
		return true
	}
	return false
}

// uses counts the terms of a rule that mention a variable.
func uses(r *datalog.Rule, v datalog.VarID) (n int) {
	var terms []datalog.Term
	for _, h := range r.Head.Args {
		terms = append(terms, h.Term)
	}
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison {
			terms = append(terms, l.Left, l.Right)
		} else {
			terms = append(terms, l.Atom.Args...)
		}
	}
	for _, t := range terms {
		if Mentions(t, v) {
			n++
		}
	}
	return n
}

// pastCrashTuples returns the tuples of crash.past in this round.
func (s *System) pastCrashTuples(nodes []nodeState) (list []eval.Conditional) {
	if s.pastCrash == datalog.NoRelation {
		return nil
	}
	for i, n := range nodes {
		for _, observer := range s.Nodes {
			tuple := func(inclusive int64) []datalog.Value {
				return []datalog.Value{datalog.String(observer), datalog.String(s.Nodes[i]), datalog.Int(inclusive)}
			}
			list = append(list,
				eval.Conditional{Relation: s.pastCrash, Args: tuple(1), Lit: n.crashed},
				eval.Conditional{Relation: s.pastCrash, Args: tuple(0), Lit: s.Circuit.And(n.crashed, n.crashes.Not())})
		}
	}
	return list
}
