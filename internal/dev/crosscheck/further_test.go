package crosscheck

import (
	"testing"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/verify"
)

// lookFurther returns the result and the work of the further search of a spec that is certified under its directive.
func lookFurther(t *testing.T, name string) (*text.Further, meter.Work) {
	t.Helper()
	p, err := molly.Load(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r := verification.Run(t.Context(), q, nil, verification.Default())
	if r.Err != nil || r.Kind != verify.Certified {
		t.Fatalf("%s: got %+v, %v", name, r.Verdict, r.Err)
	}
	var spent meter.Work
	further := r.LookFurther(meter.Counting(t.Context(), &spent), func(string) {})
	return further, spent
}

func TestAFurtherSearchWithoutProspectEndsEarly(t *testing.T) {
	tier.Second(t, "several further searches")
	for _, name := range []string{"starter/kv", "starter/register", "starter/paxos", "starter/saga"} {
		if _, spent := lookFurther(t, name); spent > meter.Second*6/10 {
			t.Errorf("%s: it takes %.2f units", name, float64(spent)/float64(meter.Second))
		}
	}
}

func TestAPlausibleProofOutlastsItsTrial(t *testing.T) {
	tier.Second(t, "several further searches")
	for _, name := range []string{"replication/abd-atomic", "commit/3pc-patient"} {
		if further, _ := lookFurther(t, name); !further.Proves() {
			t.Errorf("%s is not proved", name)
		}
	}
}
