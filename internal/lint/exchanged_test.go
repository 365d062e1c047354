package lint_test

import "testing"

func TestFactsWithExchangedColumns(t *testing.T) {
	const frame = `// molly: eot=3 eff=1 crashes=0 nodes=a,b
never(N) :- will(N, _), now(N, 1);
`
	checkCode(t, "no-node", frame, map[string]string{
		`will("a", "yes")@1; will("no", "b")@1;`:     `located at "no", which is not a node; the other facts`,
		`will("a", "yes")@1..; will("no", "b")@1..;`: "are two columns exchanged?",
		// Global data, and facts for a node that takes no part.
		`will("yes", "a")@1; will("no", "b")@1;`: "",
		`will("a", "yes")@1; will("c", "no")@1;`: "",
		`will("a", "b")@1; will("c", "a")@1;`:    "",
	})
}
