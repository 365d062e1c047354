package prove

import (
	"slices"
	"strings"
	"testing"
)

const lease = `// molly: nodes=c,s skew=1
	persistent until(N, max<T>);  may asks("c")@1..;
	request("s", T)@async :- asks(C), localtime(C, T);
	until(S, T + 5)@next, grant("c", Sent)@async :- request(S, Sent), localtime(S, T);
	until(C, Sent + 3)@next :- grant(C, Sent);
	valid(N) :- until(N, U), localtime(N, T), T <= U;
	never("unprotected") :- valid("c"), notin valid("s");`

func TestTheCheckOfTimedLemmasRejectsDamage(t *testing.T) {
	p := parse(t, lease)
	proof := byLemmas(t, p, nil)
	if proof.Verdict != Proved || proof.Vacuous() != nil || proof.Invariant.Abstraction.Timing != "clocks" {
		t.Fatalf("got %+v", proof)
	}
	file := proof.Certificate(p).Bytes()
	stored := func() *Certificate {
		c, err := ParseCertificate(file)
		must(t, err)
		return c
	}
	must(t, stored().Check(t.Context(), p))
	if _, err := ParseCertificate([]byte(strings.Replace(string(file), " 14\n", " 8\n", 1))); err == nil {
		t.Error("version 8 has the field timing")
	}
	for reason, damage := range map[string]func(*Abstraction){
		"is unknown":          func(a *Abstraction) { a.Timing = "sundial" },
		"has no floors":       func(a *Abstraction) { a.Timing = "" },
		"reads localtime":     func(a *Abstraction) { a.Timing, a.Floors = "", nil },
		"not fit the network": func(a *Abstraction) { a.CountsRestarts, a.ConsumesMessages = true, true },
		"need a floor":        func(a *Abstraction) { delete(a.Floors, "until/2") },
		"holds no times":      func(a *Abstraction) { a.Floors["valid/1"] = 0 },
		"do not imply":        func(a *Abstraction) { a.Floors["until/2"]-- },
		"not preserved":       func(a *Abstraction) { a.Floors["until/2"]++ },
	} {
		c := stored()
		damage(c.Abstraction)
		wantRejection(t, c.Check(t.Context(), p), reason)
	}
	skewed := stored()
	skewed.Spec.Skew++
	if err := skewed.Check(t.Context(), p); !isInvalid(err) {
		t.Errorf("with more skew: %v", err)
	}
	longer := parse(t, strings.Replace(lease, "Sent + 3", "Sent + 6", 1))
	if err := proof.Certificate(longer).Check(t.Context(), longer); !isInvalid(err) {
		t.Errorf("with a longer lease: %v", err)
	}
}

// Release 0.13.0 refused a term with a time that can reach 2⁶².
func TestLargeTermsHaveACertificate(t *testing.T) {
	const premises = `notin valid("s"), localtime("c", T), (T * 5000) % 7 != 3;`
	p := parse(t, strings.Replace(lease, `notin valid("s");`, premises, 1))
	proof := byLemmas(t, p, nil)
	if proof.Verdict != Proved {
		t.Fatalf("got %s (%s), want a proof", proof.Verdict, proof.NoLemmas)
	}
	c, err := ParseCertificate(proof.Certificate(p).Bytes())
	must(t, err)
	must(t, c.Check(t.Context(), p))
}

// The client's lease outlasts the server's only if its clock is ahead at first, and falls back later.
func TestALeadSetsTheClocks(t *testing.T) {
	r := byLemmas(t, parse(t, strings.Replace(lease, "T + 5", "T + 3", 1)), nil)
	if r.Verdict != Counterexample {
		t.Errorf("got %s (%s)", r.Verdict, r.NoLemmas)
	}
}

// The system replaces now by a relative clock. It has no tuples of now, but a run has.
func TestAnInvariantThatReadsNowIsExercised(t *testing.T) {
	const source = `// molly: nodes=a,b
		persistent until(N, max<T>);  may go("a")@1..;  until(N, T + 3)@next :- go(N), now(N, T);
		never("long") :- until(N, U), now(N, T), U > T + 3;
		never("late") :- until(N, U), now(N, 70), U > 73;
		never("idle") :- until("b", U), now("b", T), U > T;`
	r := byLemmas(t, parse(t, source), nil)
	if r.Verdict != Proved || !slices.Equal(r.Vacuous(), []string{"idle"}) {
		t.Errorf("got %s (%s), and the vacuous invariants %v", r.Verdict, r.NoLemmas, r.Vacuous())
	}
}

// A pattern that fixes a time must not be compared with its image, or the invariant would seem vacuous.
func TestAFixedTimeExercisesAnInvariant(t *testing.T) {
	const source = `// molly: nodes=a
		persistent seen;  may go("a")@1..;  seen(N, T)@next :- go(N), now(N, T);
		never("early") :- seen(N, 3), now(N, T), T < 3;`
	if r := byLemmas(t, parse(t, source), nil); r.Verdict != Proved || r.Vacuous() != nil {
		t.Errorf("got %s (%s), and the vacuous invariants %v", r.Verdict, r.NoLemmas, r.Vacuous())
	}
}
