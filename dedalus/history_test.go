package dedalus_test

import (
	"slices"
	"testing"

	"molly/dedalus"
)

func TestAGuardOfAnActionIsNoLostHistory(t *testing.T) {
	const protocol = `// molly: nodes=a,b crashes=1 restarts=1
		persistent lease;
		stable persistent granted;
		granted("b")@1;
		grant("a")@async :- granted("b");
		lease(N) :- grant(N);
		never("read without a grant") :- reads(_), notin granted("b");
	`
	for rule, want := range map[string]bool{
		`may reads(N) :- lease(N);`: false,
		`reads(N) :- lease(N);`:     true,
	} {
		_, found := dedalus.ParseString("spec.ded", protocol+rule)
		if found.HasErrors() {
			t.Fatal(rule, found)
		}
		warns := slices.ContainsFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == "lost-history" })
		if warns != want {
			t.Errorf("%s: got warning %v, want %v", rule, warns, want)
		}
	}
}
