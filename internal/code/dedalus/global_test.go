package dedalus_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"molly"
	"molly/explore/fuzz"
	"molly/internal/code/dedalus"
	"molly/internal/dev/bundled"
	"molly/node"
)

// The tuple that a violation names is explained, and the explanation agrees with the invariant checker.
func TestViolationsAreExplained(t *testing.T) {
	explained := map[bool]int{} // by whether the tuple holds
	for i, proto := range bundled.Bounded() {
		p, err := molly.Load(t.Context(), proto.Name)
		if err != nil {
			t.Fatal(err)
		}
		q, err := p.Question(molly.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if q.Datalog().HasUnsynced() {
			continue // asynchronous nodes refuse `synced by`
		}
		s, err := dedalus.System(proto.Name, q.Datalog(), q.Nodes, dedalus.Options{Until: q.Spec.EOT})
		if err != nil {
			t.Fatal(err)
		}
		for seed := range uint64(6) {
			w, err := node.Begin(s)
			if err != nil {
				t.Fatal(err)
			}
			fuzz.Plan{Events: 200, Timer: 0.7, Drop: 0.1, Crash: 0.02, Restart: 0.2}.Run(w, rand.New(rand.NewPCG(uint64(i), seed)))
			if w.Violation() == nil {
				continue
			}
			tuple, missing := strings.CutPrefix(w.Violation().Fingerprint, "no ")
			g, holds := ask(t, historyOf(t, w), tuple)
			if holds == missing {
				t.Errorf("%s: the violation is %q, but the explanation is\n%s", proto.Name, w.Violation().Text, brief(g))
			}
			explained[holds]++
			grounded(t, proto.Name, w, g)
		}
	}
	if explained[true] == 0 || explained[false] == 0 {
		t.Errorf("explained %v, want tuples of both never and post", explained)
	}
	t.Log(explained)
}
