package expect_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/dev/tier"
	"molly/verify/expect"
)

// Only lemmas prove this spec. With a long wait, no bounded search reaches its claim.
const delayedFlood = `// molly: async=reliable fifo=yes
const Wait = 1;
role client = "c1", "c2";
role server = "s";
queue put;
persistent stored, acked;
put(S, C)@async :- client(C), server(S), notin acked(C);
stored(S, C)@next, acked(C)@async :- put(S, C);
rested(C) :- acked(C) after Wait;
never("early") :- acked(C), notin stored(_, C);
sometimes("rested") :- rested(_);
`

func TestProofSatisfiesWeakerExpectation(t *testing.T) {
	tier.Second(t, "it searches without bounds")
	for _, test := range []struct {
		wait    string
		verdict expect.Verdict
		holds   bool
	}{
		{"1", expect.Certified, true},
		{"1", expect.Vacuous, false},
		{"150", expect.Vacuous, true},
	} {
		p, _ := dedalus.Loader{Constants: map[string]string{"Wait": test.wait}}.ParseString("t.ded", delayedFlood)
		list, _ := expect.Parse(t.Context(), dedalus.Comments(t.Context(), "t.ded", "// expect: → "+string(test.verdict)), p)
		file := &expect.File{Name: "t.ded", Program: p, Expectations: list, Effort: 4}
		tested, _ := expect.Run(t.Context(), []*expect.File{file}, 1, func(expect.Tested) {})
		if r := tested[0].Results[0]; r.Holds() != test.holds || r.Found.Verdict != expect.Certified {
			t.Errorf("%+v: found %v; %s", test, r.Found, r.Difference)
		}
		judged := expect.Judge(tested)
		old := expect.NewBaseline(judged)
		old[0].Verdict = test.verdict
		if changes := old.Compare(judged, nil); (len(changes) == 0) != test.holds {
			t.Errorf("%+v: changes %v", test, changes)
		}
	}
}
