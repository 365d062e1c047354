package text_test

import (
	"context"
	"log"
	"os"

	"molly"
	"molly/internal/output/text"
)

// A test can print a counterexample together with the command that reproduces it.
func ExampleVerdict() {
	ctx := context.Background()
	p, err := molly.Load(ctx, "delivery/simple")
	if err != nil {
		log.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		log.Fatal(err)
	}
	v, err := q.Verify(ctx, molly.Search{})
	if err != nil {
		log.Fatal(err)
	}
	if !v.Grade().Passes() {
		why, err := q.Explained(ctx, v)
		if err != nil {
			log.Fatal(err)
		}
		if err := text.Verdict(os.Stdout, text.Style{}, q.Subject(), text.Search{Verdict: v}, why); err != nil {
			log.Fatal(err)
		}
	}
	// Output:
	// counterexample: delivery/simple can violate its invariant under ⟨4,2,0⟩
	//   that is, 4 rounds (EOT), message faults only before round 2 (EFF), no crashes
	//
	// Faults
	//   messages from a to b at time 1 are lost
	//
	// Violated at time 4
	//   pre("b", "hello") holds, post("b", "hello") does not
	//     conflict: log("a", "hello"), but no log("b", "hello") [invariant.ded:15]
	//
	// Cause
	//   time 1  a  is given bcast(hello); stores log(hello); sends log(hello) to b (lost) and c
	//   time 2  c  receives log(hello) from a
	//   at end  a  cannot send log(hello) to b because bcast(hello) is missing, and no rule persists it;
	//                confirmed: a rerun that delivers log(hello) ends the wait
	//   time 4  violation: post("b", "hello") fails: log("a", "hello"), but no log("b", "hello")
	//
	// Execution
	//   time  a           b           c
	//      1  ●────log────✗───────────▶
	//      2  │           │           │
	//      3  │           │           │
	//      4  │           │           │
	//
	// To reproduce
	//   molly run delivery/simple --eot 4 --eff 2 --crashes 0 --nodes a,b,c --omit a:b:1
	//   molly explain delivery/simple --eot 4 --eff 2 --crashes 0 --nodes a,b,c --omit a:b:1
	//
	// Minimal: no scenario with fewer faults violates the invariant.
}
