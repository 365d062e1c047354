package prove

import (
	"testing"

	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/proofcheck"
)

// Each forgery keeps the evidence of a true proof, and claims something that this kind of evidence
// cannot show. The test requires the reason, because another check could reject the example by
// accident and still accept a longer run.
func TestForgedClaimsAreRejected(t *testing.T) {
	type forgery struct {
		reason string
		rules  string // added to the program, whose identity the forger then states
		edit   func(*Certificate)
	}
	const (
		delivery = `persistent got;  m("b")@async :- member("a", "a");  got(N)@next :- m(N);
			never("echo") :- got("a");`
		recovers = `waits("b") :- member("b", "b"), notin got("b");  transient waits;`
		stuck    = `forever(N) :- got(N);  transient forever;`
	)
	for _, proof := range []struct {
		name, program, settings string
		engines                 portfolio.Selection
		forgeries               []forgery
	}{
		{"circuit", delivery, "", portfolio.OnlyCircuit, []forgery{
			{reason: "covers the invariants", edit: func(c *Certificate) {
				c.Properties = append(c.Properties, "unchecked")
			}},
			{reason: "covers the invariants", edit: func(c *Certificate) { c.Properties = nil }},
			{reason: "initial state", edit: func(c *Certificate) { c.Clauses = [][]int{{}} }},
			{reason: "unless the cap ends at EFF", edit: func(c *Certificate) { c.CapsUntilEFF = true }},
		}},
		{"cap", epochs + `never(N) :- e(N, 4);`, "cap=e=3", portfolio.OnlyCircuit, []forgery{
			{reason: "unless the cap ends at EFF", edit: func(c *Certificate) { c.Recovery = 1 }},
		}},
		{"steps", `queue m;  persistent got;  m("b")@async :- boot("a");  got(N)@next :- m(N);
			never("echo") :- got("a");`, "async=reliable", portfolio.OnlySteps, []forgery{
			{reason: "of steps violates", rules: stuck, edit: func(c *Certificate) {
				c.Recovery = UnknownRecovery
			}},
			{reason: "of rounds violates", rules: stuck, edit: func(c *Certificate) { c.Recovery = 9 }},
			{reason: "only for pre, post", edit: func(c *Certificate) { c.Recovery = 1 }},
			{reason: "no capacity", edit: func(c *Certificate) { c.Capacity = 1 }},
			{reason: "field inboxes", edit: func(c *Certificate) { c.Inboxes = false }},
			{reason: "only a proof on the circuit", edit: func(c *Certificate) { c.CapsUntilEFF = true }},
		}},
		{"lemmas of safety", delivery, "", portfolio.OnlyLemmas, []forgery{
			{reason: "only never invariants", rules: stuck, edit: func(*Certificate) {}},
			{reason: "only never invariants", edit: func(c *Certificate) { c.Recovery = 1 }},
			{reason: "only never invariants", edit: func(c *Certificate) { c.Recovery = UnknownRecovery }},
			{reason: "field progress needs", edit: func(c *Certificate) {
				c.Recovery, c.Abstraction.Progress = UnknownRecovery, &proofcheck.ProgressProof{}
			}},
			{reason: "only clauses and an abstraction", edit: func(c *Certificate) { c.States = 1 }},
			{reason: "field inboxes", edit: func(c *Certificate) { c.Inboxes = true }},
			{reason: "also counts restarts", edit: func(c *Certificate) {
				c.Abstraction.ConsumesMessages, c.Abstraction.CountsRestarts = true, false
			}},
			{reason: "also consumes the others", edit: func(c *Certificate) {
				c.Abstraction.ConsumesQueued, c.Abstraction.ConsumesMessages = true, false
			}},
			{reason: "also consumes queued", edit: func(c *Certificate) {
				c.Abstraction.CountsCopies, c.Abstraction.ConsumesQueued = true, false
			}},
		}},
		{"lemmas of progress", delivery + recovers, "settle", portfolio.OnlyLemmas, []forgery{
			{reason: "timing proves no progress", edit: func(c *Certificate) {
				c.Abstraction.Timing = "clocks"
			}},
			{reason: "timing proves no progress", edit: func(c *Certificate) {
				c.Abstraction.Timing = "timers"
			}},
			{reason: "no recovery time", edit: func(c *Certificate) { c.Recovery = 0 }},
		}},
	} {
		t.Run(proof.name, func(t *testing.T) {
			settings := "nodes=a,b crashes=0 " + proof.settings
			p, o := problem(t, proof.program, settings)
			o.engines, o.Eventually = proof.engines, o.Settle
			r, err := Prove(t.Context(), p.Datalog(), o)
			must(t, err)
			if r.Verdict != Proved {
				t.Fatalf("got %s (%s), want a proof", r.Verdict, r.Reason)
			}
			must(t, r.Certificate(p).Check(t.Context(), p))
			for _, forged := range proof.forgeries {
				claimed, _ := problem(t, proof.program+forged.rules, settings)
				c, err := ParseCertificate(r.Certificate(claimed).Bytes())
				must(t, err)
				forged.edit(c)
				wantRejection(t, c.Check(t.Context(), claimed), forged.reason)
			}
		})
	}
}
