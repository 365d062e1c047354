package prove

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"molly/failure"
	"molly/internal/spec/implies"
)

// In leases, b can send a part without its header, which aborts a run only under async.
const leases = `part item(N, U) of grant(N, U);
	may ask("b")@1..; may hurry("b")@1..;
	grant("a", T + 2)@async :- ask(N), now(N, T);
	item("a", T + 2)@async :- hurry(N), now(N, T);
	never("long") :- grant(N, U), item(N, U), now(N, T), U > T + 2;`

func TestTimedPartsAreProvedOnlyOnTheirNetwork(t *testing.T) {
	p := parse(t, "// molly: nodes=a,b delay=1 pauses=1\n"+leases)
	r := byLemmas(t, p, nil)
	if r.Verdict != Proved || r.Invariant.Abstraction.ConsumesMessages {
		t.Fatalf("got %s (%s), want a proof in which messages stay ever sent", r.Verdict, r.NoLemmas)
	}
	if slices.Contains(r.ExcludedWarnings, "no-header") {
		t.Error("the proof excludes a part without its header")
	}

	file := r.Certificate(p).Bytes()
	read := func() *Certificate {
		c, err := ParseCertificate(file)
		must(t, err)
		return c
	}
	must(t, read().Check(t.Context(), p))
	extent, asked := read().Result(t.Context(), p.Datalog()).Extent(p.Datalog()), r.Options.Spec
	morePauses, reliable := asked, asked.WithAsync()
	morePauses.Pauses, reliable.Reliable = 3, true
	if !extent.Covers(p.Datalog(), morePauses) {
		t.Error("the proof does not cover more pauses")
	}
	for _, spec := range []failure.Spec{asked.WithAsync(), asked.AddAsync(), reliable} {
		if extent.Covers(p.Datalog(), spec) || extent.CoversSafety(p.Datalog(), spec) {
			t.Errorf("the proof covers %v", spec)
		}
		forged := read()
		forged.Spec = implies.Unbounded(spec)
		wantRejection(t, forged.Check(t.Context(), p), "the part declaration at test.ded:2")
	}

	unmarked := read()
	unmarked.Abstraction.IgnoresParts = false // its extent would have every network
	wantRejection(t, unmarked.Check(t.Context(), p), "the part declaration at test.ded:2")
	if _, err := ParseCertificate(bytes.Replace(file, []byte(" 14\n"), []byte(" 12\n"), 1)); err == nil {
		t.Error("version 12 has the field ignores_parts")
	}
}

func TestTimedPartsThatMatterAreTheObstacle(t *testing.T) {
	sound := strings.Replace(leases, ":- hurry(N)", ":- ask(N)", 1)
	for _, source := range []string{
		asyncPair + sound,
		"// molly: nodes=a,b async=reliable\n" + sound,
		"// molly: nodes=a,b\n" + sound + "queue grant;",
	} {
		r := byLemmas(t, parse(t, source), nil)
		if r.Verdict != Unknown || !strings.Contains(r.NoLemmas, "the part declaration at test.ded:2") {
			t.Errorf("got %s (%s), want the declaration as the obstacle of\n%s", r.Verdict, r.NoLemmas, source)
		}
	}
}
