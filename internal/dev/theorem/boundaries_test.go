package theorem

import (
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// The law may require a text to name a limit only if a run beyond that limit fails.
func TestRunsBeyondBoundariesFail(t *testing.T) {
	fewerClients := func(r *rand.Rand) randprog.BoundaryProgram { return randprog.FewerClients(r, false) }
	for _, generate := range []func(*rand.Rand) randprog.BoundaryProgram{
		fewerClients, randprog.UnlimitedCounter, randprog.EndingInputs, randprog.EndingCrashes,
		randprog.NoTimeForLoss, randprog.OneSlowLink, randprog.LimitedCount, randprog.SlowFailover,
	} {
		for seed := range uint64(volume.Tiered(1, 10, 100)) {
			b := generate(rand.New(rand.NewPCG(seed, 0)))
			p, diagnostics := dedalus.ParseString(mainFile, b.Beyond)
			if p == nil {
				t.Fatalf("%v in\n%s", diagnostics, b.Beyond)
			}
			setting, err := p.UnlistedSetting(dedalus.Settings{EOT: &b.EOT, EFF: &b.EFF})
			if err != nil {
				t.Fatalf("%v in\n%s", err, b.Beyond)
			}
			r, err := evaluate(t.Context(), p.Datalog(), script{"planted", model{setting.Spec.Bounds(), b.Nodes}, b.Faults})
			if err != nil || !r.violates() {
				t.Errorf("the run with %v violates no property (error: %v) of\n%s", b.Faults, err, b.Beyond)
			}
		}
	}
}
