package datalog

import (
	"slices"

	"molly/failure"
)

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
