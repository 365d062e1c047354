package crosscheck

import (
	"testing"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/front/verification"
	"molly/verify"
)

// Law 11 holds for the sum of the search, its warnings and the search with one more node.
func TestAPassKeepsItsWholeBudget(t *testing.T) {
	tier.Second(t, "large specs")
	const effort = 2
	for _, name := range []string{"multipaxos", "zab"} {
		p, err := molly.Load(t.Context(), "../../runs/guided/testdata/"+name+".ded")
		if err != nil {
			t.Fatal(err)
		}
		var spent meter.Work
		ctx := meter.Counting(t.Context(), &spent)
		q, err := p.Choose(ctx, molly.Options{}, molly.ChooseOptions{Effort: effort})
		if err != nil {
			t.Fatal(err)
		}
		searched := spent
		r := verification.Run(ctx, q, nil, verify.Options{})
		if r.Err != nil || r.Kind != verify.Certified {
			t.Fatalf("%s: got %+v, %v", name, r.Verdict, r.Err)
		}
		r.LookFurther(ctx, func(string) {})
		if searched < effort*meter.Second || spent == searched || spent > effort*meter.Second*3/2 {
			t.Errorf("%s: the search takes %d, and all steps %d, of %d", name, searched, spent, effort*meter.Second)
		}
	}
}
