package laws

import (
	"slices"

	"molly/failure"
)

// A faultKind is a kind of fault that a failure model can enable.
type faultKind struct {
	name string
	// widen enables the kind, or raises its bound.
	widen func(*failure.Spec)
	// expose, if set, plans the forms through which the kind affects a run.
	expose func(*generator)
}

// faultKinds lists the built-in fault kinds. Declared faults are the form "fault rules".
var faultKinds = []faultKind{
	{"loss", func(s *failure.Spec) { s.NoLoss = false }, planMessages},
	{"delay", func(s *failure.Spec) { s.Delay++ }, planMessages},
	{"duplication", func(s *failure.Spec) { s.Twice = true }, planMessages},
	{asynchrony, func(s *failure.Spec) { s.Async = true }, planMessages},
	{reliability, addReliable, planMessages},
	{"crashes", func(s *failure.Spec) { s.Crashes = min(s.Crashes+1, 2) }, planMessages},
	{"restarts", addRestart, nil},
	{"lost writes", addRestart, planSync},
	{"pauses", func(s *failure.Spec) { s.Pauses = min(s.Pauses+1, failure.Unlimited) }, nil},
	{"skew", func(s *failure.Spec) { s.Skew++ }, guard(clock("localtime"))},
}

const (
	asynchrony  = "an asynchronous network"
	reliability = "a reliable asynchronous network"
)

// addReliable leaves an asynchronous network as it is, because that allows more.
func addReliable(s *failure.Spec) {
	if !s.Async {
		s.Async, s.Reliable = true, true
	}
}

// conflicts lists the pairs of features that no failure model combines.
var conflicts = [][2]string{{asynchrony, "fifo"}, {reliability, "fifo"}, {asynchrony, reliability}}

// restrictions lists the settings that narrow the enabled fault kinds.
var restrictions = []feature{
	{"fifo", func(g *generator) { g.spec.FIFO, g.spec.Delay = true, max(g.spec.Delay, 1) }},
	{"fault limit", func(g *generator) { g.spec.MaxFaults = pick(g.Rand, 1, 2, 2, 3) }},
	{"fault locations", restrictLocations},
}

func (k faultKind) plan(g *generator) {
	for range pick(g.Rand, 1, 1, 1, 2) {
		k.widen(&g.spec)
	}
	if k.expose != nil {
		k.expose(g)
	}
}

// varyFaults selects the variants of the planned fault kinds that exclude too much to be features.
func (g *generator) varyFaults() {
	s := &g.spec
	if s.Reliable && s.NoLoss && !s.Twice && s.Delay == 0 && !slices.Contains(g.excluded, "fifo") {
		s.FIFO = g.oneIn(2)
	}
	if s.Pauses > 1 && g.oneIn(2) {
		s.Pauses = failure.Unlimited
	}
}

func addRestart(s *failure.Spec) {
	s.Restarts = min(s.Restarts+1, 2)
	s.Crashes = max(s.Crashes, s.Restarts)
}

func restrictLocations(g *generator) {
	g.spec.Lossy = failure.Links(g.of("a->b", "b->a", "a->*"))
	if g.spec.Crashes > 0 {
		g.spec.Crashable = failure.NodeSet(g.of("a", "a", "b"))
		g.spec.CrashUntil = pick(g.Rand, 0, 0, 1, 2)
	}
	if g.spec.Pauses > 0 {
		g.spec.Pausable = failure.NodeSet(g.of("a", "b"))
	}
}
