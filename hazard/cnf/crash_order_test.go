package cnf

import (
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
)

// Two nodes cannot be ordered by their crashes if only one of them has its crashes encoded.
func TestCrashOrderNeedsBothNodes(t *testing.T) {
	nodes := []string{"a", "b"}
	for _, encoded := range nodes {
		c := circuit.New()
		q := New(c, failure.Spec{EOT: 2, Crashes: 2}, nodes, solver.New(solver.CDCL))
		q.Require(c.Var(failure.CrashAt(encoded, 1)))
		if _, ok := q.crashInOrder("a", "b"); ok {
			t.Errorf("the nodes are ordered although only %s can crash", encoded)
		}
	}
}
