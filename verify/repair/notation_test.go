package repair_test

import (
	"slices"
	"testing"

	"molly/verify/repair"
)

// Edits reach into branches, and find named and omitted arguments by their columns.
func TestEditsOfBranchesAndNamedArguments(t *testing.T) {
	const program = `// molly: eot=3 eff=0 crashes=0 nodes=a,b
		relation offer(node, low, high), open(node, level);
		offer("a", 1, 2)@1; offer("a", 2, 5)@1; open("a", 2)@1; force("a", 7)@1;
		never("too low") :- taken(_, 1);
		pre("b") :- member("b", "b");
		post("b") :- taken("b", 2)@2, taken("b", 7)@2;
		taken("b", L)@async :- `
	for _, c := range []struct {
		kind       repair.Kind
		body, want string
	}{
		{repair.Operator, `(force(N, L) or offer(N, low: L), open(N, M), L <= M)`, "replace L <= M with L == M"},
		{
			repair.Bind, `(force(N, L) or offer(N, L), open(N), open(N, M), offer(N, M))`,
			"replace open(N) with open(N, level: L)",
		},
		{
			repair.AddPremise, `(force(N, L) or offer(N, L) or open(N, L))`,
			"add open(N, L) to the branch offer(N, L) of the rule for taken",
		},
		{
			repair.DeleteRule, `(force(N, L) or open(N, L) or offer(N, L))`,
			"delete the branch offer(N, L) of the rule for taken",
		},
	} {
		got := titles(search(t, parse(t, program+c.body+";"), repair.Options{Kinds: []repair.Kind{c.kind}}))
		if !slices.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.body, got, c.want)
		}
	}
}
