package explore_test

import (
	"strings"
	"testing"

	"molly/explore"
	"molly/node"
	"molly/node/actor"
)

func TestReadingTheClockIsNoPass(t *testing.T) {
	s := slipSystem(t, func(_ *slip, c *actor.Context) { c.Now() }, "a.Got > 0")
	r, err := explore.Explore(t.Context(), &explore.Space{System: s}, explore.Options{})
	if err != nil || r.Certified() {
		t.Errorf("a node reads the clock, but the result is a pass or an error: %v", err)
	}
}

func TestExecutionLimitIsNoPass(t *testing.T) {
	space := &explore.Space{
		System:    slipSystem(t, func(s *slip, _ *actor.Context) { s.Term++ }, "a.Got > 0"),
		Externals: []node.Action{{Kind: node.Crash}, {Kind: node.Restart}},
	}
	r, err := explore.Explore(t.Context(), space, explore.Options{Executions: 1})
	if err != nil || r.Certified() {
		t.Errorf("got %+v, %v; want an incomplete search", r, err)
	}
}

func TestStepsAreNotExternalEvents(t *testing.T) {
	s := slipSystem(t, func(*slip, *actor.Context) {}, "a.Got > 0")
	for _, kind := range []node.Kind{node.Deliver, node.Fire} {
		_, err := explore.Explore(t.Context(), &explore.Space{System: s, Externals: []node.Action{{Kind: kind}}}, explore.Options{})
		if err == nil || !strings.Contains(err.Error(), "not an external event") {
			t.Errorf("%v: %v", kind, err)
		}
	}
}

func TestExternalEventsNeedExistingNodes(t *testing.T) {
	s := slipSystem(t, func(*slip, *actor.Context) {}, "a.Got > 0")
	n := len(s.Nodes)
	for _, a := range []node.Action{{Node: -1}, {Node: n}, {To: -1}, {To: n}} {
		a.Kind = node.Cut
		_, err := explore.Explore(t.Context(), &explore.Space{System: s, Externals: []node.Action{a}}, explore.Options{})
		if err == nil || !strings.Contains(err.Error(), "there are") {
			t.Errorf("a cut from %d to %d: %v", a.Node, a.To, err)
		}
	}
}
