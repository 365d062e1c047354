package datalog

import (
	"slices"

	"molly/failure"
)

// This file selects the rewritings of earlier releases. Only the table of package legacy calls it.

// Weakened reports whether a failure model omits faults of this program because it has
// [failure.Spec.Legacy] set.
func (p *Program) Weakened(spec failure.Spec) bool {
	keyed := slices.ContainsFunc(p.Relations, func(r Relation) bool { return r.SyncedBy != "" && r.Key != nil })
	skew := spec.Skew > 0 && p.LocalTime != ""
	restarts := spec.Restarts > 0 && (spec.Crashes > 1 || keyed)
	return spec.Legacy && (spec.Pauses > 0 || skew || restarts)
}

// WithDueTimes returns the program as release 0.5.0 interprets it under a failure model with pauses,
// to check the certificates that it stored. There p(…)@k reads the facts and messages that were due in
// round k, even if they had to wait. It returns nil if the rules are the same. The program must not
// come from [Program.WithFaults].
func (p *Program) WithDueTimes(spec failure.Spec) *Program {
	readsPast := func(r Rule) bool {
		return slices.ContainsFunc(r.Body, func(l Literal) bool { return l.Kind != Comparison && l.Atom.At > 0 })
	}
	if spec.Pauses == 0 || spec.Legacy || !slices.ContainsFunc(p.Rules, readsPast) {
		return nil
	}
	q := *p
	q.rewritten.dueTimes = true
	return &q
}

// WithUnguardedBranches returns the program as release 0.6.0 interprets it under a failure model with
// pauses, in which a ghost rule with an aggregate and a disjunction also fires during a pause. It returns
// nil if there is no such rule.
func (p *Program) WithUnguardedBranches(spec failure.Spec) *Program {
	merges := func(r Relation) bool { return r.Ghost && r.Purpose == BranchHelper }
	if spec.Pauses == 0 || !slices.ContainsFunc(p.Relations, merges) {
		return nil
	}
	q := *p
	q.rewritten.unguardedBranches = true
	return &q
}

// WithMergedCopies returns the program as release 0.6.0 interprets it on a reliable asynchronous
// network, to check the certificates that it stored. It returns nil if the rules are the same.
func (p *Program) WithMergedCopies(spec failure.Spec) *Program {
	if !p.KeepsCopies(spec) || spec.FIFO {
		return nil
	}
	q := *p
	q.rewritten.mergedCopies = true
	return &q
}

// AsRelease7 returns the program as release 0.7.0 interprets it, or nil if that makes no difference under
// a failure model. There, a pause holds back a ghost rule whose timer has expired, and `per key` ignores the
// order that a client's operations on different keys have within one round.
func (p *Program) AsRelease7(spec failure.Spec) *Program {
	crosses := func(r Rule) bool { return p.Relations[r.Head.Relation].Purpose == CrossingHelper }
	timesGhost := func(r Rule) bool { return spec.Pauses > 0 && p.GhostRule(&r) && p.Timed(&r) }
	if !slices.ContainsFunc(p.Rules, crosses) && !slices.ContainsFunc(p.Rules, timesGhost) {
		return nil
	}
	q := *p
	q.rewritten.pausedGhostTimers = true
	q.Rules = slices.DeleteFunc(slices.Clone(p.Rules), crosses)
	for i := range q.Rules {
		q.Rules[i].ID = i
	}
	return &q
}
