package prove_test

import (
	"fmt"
	"math/bits"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/dev/volume"
	"molly/verify"
	"molly/verify/prove"
)

// lastObserved is the last round in which TestReliableArrivals prescribes the arrivals.
const lastObserved = 6

// canArrive reports whether the messages that are sent in a set of rounds can cover a set of
// rounds with their arrivals. Any message that is not needed for that can arrive after the last observed round.
func canArrive(sent, uncovered uint) bool {
	if sent == 0 {
		return uncovered == 0
	}
	time := bits.TrailingZeros(sent)
	sent &^= 1 << time
	for at := time + 1; at <= lastObserved+1; at++ {
		if canArrive(sent, uncovered&^(1<<at)) {
			return true
		}
	}
	return false
}

// A message that is sent several times arrives once for each sending. The bounded network and that of
// proofs are built differently, and both must allow exactly those patterns of arrivals.
func TestReliableArrivals(t *testing.T) {
	var cases [][2]uint
	for sent := uint(2); sent < 1<<4; sent += 2 {
		for arrivals := uint(0); arrivals < 2<<lastObserved; arrivals += 4 {
			cases = append(cases, [2]uint{sent, arrivals})
		}
	}
	for _, c := range volume.Every(3, cases) {
		sent, arrivals := c[0], c[1]
		text := fmt.Sprintf("// molly: nodes=a,b eot=%d eff=%[1]d async=reliable\nm(\"b\")@async :- send(_N);\n", lastObserved+1)
		pattern := fmt.Sprintf(`never("pattern") :- now("b", %d)`, lastObserved)
		for time := 1; time <= lastObserved; time++ {
			if sent>>time&1 == 1 {
				text += fmt.Sprintf("send(\"a\")@%d;\n", time)
			}
			pattern += fmt.Sprintf(`, %sm("b")@%d`, []string{"notin ", ""}[arrivals>>time&1], time)
		}
		text += pattern + ";"
		p, found := dedalus.ParseString("pattern.ded", text)
		if p == nil {
			t.Fatal(found.Errors())
		}
		s, err := p.Setting(dedalus.Settings{})
		if err != nil {
			t.Fatal(err)
		}
		possible := canArrive(sent, arrivals)
		v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: s.Spec, Nodes: s.Nodes})
		if err != nil || (v.Kind == verify.Counterexample) != possible {
			t.Fatalf("verify: %v, %v; the pattern is possible: %t\n%s", v, err, possible, text)
		}
		r, err := prove.Prove(t.Context(), p.Datalog(), prove.Options{Spec: s.Spec, Nodes: s.Nodes})
		want := map[bool]prove.Verdict{true: prove.Counterexample, false: prove.Proved}[possible]
		approximate := bits.OnesCount(sent) > datalog.ExactCopies && !possible
		if err != nil || (r.Verdict != want && !(approximate && r.Verdict == prove.Unknown)) {
			t.Fatalf("prove: %v (%s), %v; want %v\n%s", r.Verdict, r.Reason, err, want, text)
		}
	}
}
