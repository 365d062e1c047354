package symmetry_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/dev/pairs"
	"molly/verify/internal/symmetry"
)

// Two nodes with the same rules are symmetric unless a setting names one of them.
func TestSymmetryUnderEveryPairOfSettings(t *testing.T) {
	p, problems := dedalus.ParseString("spec.ded", `m(M)@async :- boot(N), member(N, M); never("x") :- m(N), boot(N);`)
	if p == nil {
		t.Fatal(problems)
	}
	nodes := []string{"a", "b"}
	for _, spec := range pairs.Specs(t) {
		spec.EOT, spec.EFF = 4, 3
		namesNodes := spec.Lossy != "" || spec.Crashable != "" || spec.Pausable != ""
		if symmetric := symmetry.Find(p.Datalog(), nodes, spec).Order().Int64() == 2; symmetric == namesNodes {
			t.Errorf("under %v, the nodes are symmetric: %t", spec, symmetric)
		}
	}
}
