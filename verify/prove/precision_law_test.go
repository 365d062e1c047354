package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sentset"
	"molly/verify"
)

// A concrete run ends the search for lemmas at the first precision, so a flawed program never reaches the higher
// ones. Those remove runs from the abstract system, which is where a false proof could come from. This law
// therefore runs each precision alone, and follows no lead.

// forcedOutcome is the result of one precision and window.
type forcedOutcome string

const (
	forcedProof     forcedOutcome = "proved"
	forcedStuck     forcedOutcome = "stuck"
	forcedUndecided forcedOutcome = "undecided"
)

// forceProgress seeks a proof of progress at one precision, with the window of some index.
func forceProgress(
	ctx context.Context, m *model, p *datalog.Program, precision sentset.Precision, window int,
) forcedOutcome {
	ctx, cancel := meter.WithLimit(ctx, meter.Second/4)
	defer cancel()
	progress, err := proofcheck.ProgressProperties(m.Model)
	if err != nil {
		return forcedUndecided
	}
	x, err := newInduction(ctx, m, p, attempt{level: level{precision: precision}, progress: progress})
	if err == nil {
		_, err = x.search.Prove(ctx)
	}
	if err == nil {
		_, _, err = x.search.ProveProgress(ctx, *progress, x.windows()[window])
	}
	switch {
	case err == nil:
		return forcedProof
	case errors.As(err, new(*lemmas.StuckError)):
		return forcedStuck
	}
	return forcedUndecided
}

// isStuck reports whether the exact prover has a loop that violates a progress property.
func isStuck(t *testing.T, p *datalog.Program, o Options) bool {
	r, err := decideRules(t, p, o, portfolio.OnlyCircuit, meter.Second/8)
	if errors.As(err, new(*verify.InternalError)) {
		t.Error(err)
	}
	return r != nil && r.Verdict == Counterexample && r.Witness.Loop.To > 0
}

// checkPrecisions forces each precision on the programs that are stuck under the options that flawed returns.
func checkPrecisions(t *testing.T, first, count int, flawed func(Options) Options, report func(string)) map[string]int {
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source, p, o := recoveringProblem(t, seed)
		m, err := newModel(p.Datalog(), o)
		// A loop beyond a cap does not contradict a proof within it.
		if err != nil || o.Caps != nil || !isStuck(t, p.Datalog(), flawed(o)) {
			continue
		}
		for i, l := range m.freeLevels(sentset.Untimed) {
			precision := l.precision
			for window := range 2 {
				outcome := forceProgress(t.Context(), m, p.Datalog(), precision, window)
				counts[fmt.Sprint(outcome, " at the precision ", precision)]++
				if outcome == forcedStuck && i > 0 {
					counts["stuck at a higher precision"]++
				}
				if outcome == forcedProof {
					report(fmt.Sprintf("seed %d: the precision %d with the window %d proves a stuck program:\n%s",
						seed, precision, window, source))
				}
			}
		}
	}
	return counts
}

func TestLawNoPrecisionProvesAStuckProgram(t *testing.T) {
	const programsForAllPrecisions = 150
	count := cmp.Or(*programs, volume.Tiered(12, programsForAllPrecisions, 2000))
	same := func(o Options) Options { return o }
	counts := checkPrecisions(t, *firstSeed, count, same, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if finished := counts["stuck at a higher precision"]; finished < max(count/10, 1) {
		t.Errorf("%d searches of %d programs finished at a higher precision, want at least a tenth", finished, count)
	}
	for precision := sentset.EverSent; precision <= sentset.CountedCopies; precision++ {
		if count >= programsForAllPrecisions && counts[fmt.Sprint(forcedStuck, " at the precision ", precision)] == 0 {
			t.Errorf("no stuck program has reached the precision %d", precision)
		}
	}
}

// A program that is stuck only after a further crash has a proof, which the law must report.
func TestLawNoPrecisionProvesAStuckProgramCanFail(t *testing.T) {
	failures := 0
	checkPrecisions(t, 0, 8, withAnotherCrash, func(string) { failures++ })
	if failures == 0 {
		t.Error("no precision proves a program that is stuck only under a wider failure model")
	}
}
