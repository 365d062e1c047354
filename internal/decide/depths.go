package decide

import (
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/clock"
	"molly/internal/spec/implies"
)

// This file defines the depths of a problem: the bounds that allow faults until a horizon, and then some slack for
// recovery.

// traits are the properties of a problem that determine its depths.
type traits struct {
	eventual bool         // some invariant needs time to recover
	within   int          // the largest bound of a transient relation
	everyEFF bool         // a later EFF can hide a violation
	named    int          // the latest time that the program or the failure model names
	reach    int          // see clock.ReachWithMilestones; 0 under given bounds
	first    failure.Spec // the bounds at the first depth
}

func traitsOf(p Problem) traits {
	kinds := implies.For(p.Program, p.Nodes)
	t := traits{eventual: !kinds.LaterEOT(), within: longestBound(p.Program), everyEFF: !kinds.LaterEFF()}
	t.named = max(lastNamed(p.Program), p.Spec.CrashUntil)
	if p.IsOpen() {
		t.reach = min(clock.ReachWithMilestones(p.Program), dedalus.LargestEOT/8)
	}
	return t
}

// lastNamed returns the latest constant time in a program.
func lastNamed(p *datalog.Program) int {
	return min(clock.LastNamed(p), dedalus.LargestEOT/8) // several multiples of it must be valid times
}

func (s *setup) boundsAt(horizon, slack int) failure.Spec {
	spec := s.Spec
	if s.OpenEFF {
		spec.EFF = horizon
	}
	// A crash after EFF can make a tuple exceed its bound, which no time to react would undo.
	last := max(horizon, spec.EFF) + s.within
	if s.OpenEOT {
		spec.EOT = last + slack
	}
	if s.settled {
		spec.CrashUntil = last
	}
	return spec
}

// depthOf returns the least horizon and slack whose bounds include some others.
func (s *setup) depthOf(spec failure.Spec) (horizon, slack int) {
	horizon = max(spec.EFF, 1)
	if s.settled && !s.OpenEFF {
		horizon = max(horizon, spec.CrashUntil)
	}
	return horizon, max(spec.EOT-horizon-s.within, 0)
}

// nextHorizon returns the horizon that follows a certified one.
func (s *setup) nextHorizon(horizon int) int {
	if s.everyEFF && s.OpenEFF {
		return horizon + 1
	}
	return horizon + (horizon+1)/2
}

func (s *setup) firstDepth() (horizon, slack int) {
	if s.eventual {
		slack = 1
	}
	switch {
	case !s.OpenEFF:
		return max(s.Spec.EFF, 1), slack
	case s.everyEFF || !s.OpenEOT:
		return 1, slack
	}
	return 2, slack
}
