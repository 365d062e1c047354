package prove

import (
	"testing"

	"molly/verify"
)

// A proof and a bounded search model inputs and the network differently, but must agree on vacuity.
func TestVacuityAgreesWithBoundedSearch(t *testing.T) {
	const store = `role client = "c"; role server = "s"; persistent stored;
		put(S)@async :- client(_), server(S); stored(S)@next :- put(S);`
	const idle = `may reads(S) :- stored(S), boot(S);`
	for rules, vacuous := range map[string]bool{
		idle + `never(S) :- reads(S), notin put(S);`:                             true,
		idle + `seen(S) :- reads(S); never(S) :- seen(S), notin put(S);`:         true,
		idle + `stale(S) :- reads(S), notin put(S); never(S) :- stale(S);`:       true,
		idle + `never(S) :- reads(S);`:                                           false,
		`may reads(S) :- stored(S); never(S) :- reads(S), boot(S);`:              false,
		`alarm(C)@async :- stored(S), boot(S), client(C); never(C) :- alarm(C);`: false,
	} {
		for _, settings := range []string{"", "async=yes", "crashes=1"} {
			source, o := problem(t, store+rules, settings)
			proof, err := Prove(t.Context(), source.Datalog(), o)
			must(t, err)
			if proof.Verdict != Proved || (len(proof.Vacuous()) > 0) != vacuous {
				t.Errorf("%s %s: %v, vacuous %q", rules, settings, proof.Verdict, proof.Vacuous())
			}
			spec := o.Bounded(5, 3)
			p, err := source.Datalog().WithChoices(t.Context(), o.Nodes, spec)
			must(t, err)
			spec.Inputs = p.Choices()
			v, err := verify.Verify(t.Context(), p, verify.Options{Spec: spec, Nodes: o.Nodes})
			must(t, err)
			if v.Kind != verify.Certified || v.Vacuous != vacuous {
				t.Errorf("%s under %v: %v, vacuous %t", rules, spec, v.Kind, v.Vacuous)
			}
		}
	}
}
