package roles_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/spec/roles"
)

func TestRangesStandForTheSameNodes(t *testing.T) {
	var many []string
	for i := range 1004 {
		many = append(many, fmt.Sprint("n", i+1))
	}
	p, _ := dedalus.ParseString("a.ded", `p("a")@1;`)
	for list, want := range map[string]string{
		"r1 r2 r3 r4 r5 r6":           "r1, r2, r3, r4, r5, r6",
		"l r1 r2 r3 r4 r5 r6":         "l, r1..r6",
		"r7 r8 r9 r10 c1 c2 c3":       "r7..r10, c1, c2, c3",
		"r1 r2 r3 r4 r6 r7 r8 r9":     "r1..r4, r6..r9",
		"r7 r6 r5 r4 r3 r2 r1":        "r7, r6, r5, r4, r3, r2, r1",
		"w08 w09 w10 w11 w012 w13 x":  "w08..w11, w012, w13, x",
		"r8 r9 r010 r011 r012 r013 x": "r8, r9, r010..r013, x",
		"a b c d x y z {":             "a..d, x, y, z, {",
		"1 2 3 4 d1n1 d1n2 d1n3 d1n4": "1..4, d1n1..d1n4",
		"a:1 a:2 a:3 a:4 a:5 a:6 a:7": "a:1, a:2, a:3, a:4, a:5, a:6, a:7",
		strings.Join(many, " "):       "n1..n1000, n1001..n1004",
	} {
		nodes := strings.Fields(list)
		if got := roles.List(nodes); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if got := p.ExpandRoles(dedalus.Settings{Nodes: roles.Ranges(nodes)}).Nodes; !slices.Equal(got, nodes) {
			t.Errorf("%s stands for %v", want, got)
		}
	}
}

func TestRangesInFailureModels(t *testing.T) {
	spec := failure.Spec{
		EOT: 3, EFF: 2, Crashes: 1, Pauses: 1,
		Crashable: "r1,r10,r2,r3,r4,r5,r6,r7,r8,r9", Pausable: "r1,r10,r2,r3,r4,r5,r6,r7,r8,r9,r9x",
	}
	if got, want := roles.WithRanges(spec).More(), "crashable r1..r10, pauses 1, pausable r1..r10,r9x"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got, want := roles.RangesIn(spec.Describe(), spec), roles.WithRanges(spec).Describe(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	spec.Crashable, spec.Pausable = "r1,r10,r2", ""
	if got := roles.WithRanges(spec); got != spec {
		t.Errorf("a short set changed to %v", got)
	}
}
