package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sentset"
	"molly/verify"
)

// As for the precisions (precision_law_test.go), a concrete run would keep a flawed program from reaching the
// later timings. So this law runs each level alone, and follows no lead.

// forceSafety returns the certificate of a proof of the never invariants at one level, or nil.
func forceSafety(t *testing.T, m *model, p *dedalus.Program, l level) *Certificate {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/8)
	defer cancel()
	x, err := newInduction(ctx, m, p.Datalog(), attempt{level: l})
	if err != nil {
		return nil
	}
	inv, err := x.search.Prove(ctx)
	if err != nil {
		return nil
	}
	r := &Result{Verdict: Proved, Options: m.Options, Invariant: x.export(inv)}
	c, err := ParseCertificate(r.Certificate(p).Bytes())
	must(t, err)
	return c
}

// violatesEarly reports whether a bounded search finds a violation, and whether it has finished.
func violatesEarly(ctx context.Context, p *datalog.Program, o Options) (violated, finished bool) {
	ctx, cancel := meter.WithLimit(ctx, meter.Second)
	defer cancel()
	v, err := verify.Verify(ctx, p, verify.Options{Spec: o.Bounded(9, 8), Nodes: o.Nodes, NoMinimize: true})
	violated = errors.As(err, new(*verify.ProgramError)) || (err == nil && v.Kind == verify.Counterexample)
	return violated, violated || (err == nil && v.Kind == verify.Certified)
}

// checkTimings compares the first proof of each program with a bounded search under the options that wider returns.
func checkTimings(t *testing.T, first, count int, wider func(Options) Options, report func(string)) map[string]int {
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source := randprog.Clocked(rand.New(rand.NewPCG(151, uint64(seed)))).Source()
		p, problems := dedalus.ParseString("test.ded", source)
		if p == nil {
			t.Fatalf("seed %d: %v\n%s", seed, problems, source)
		}
		o := optionsOfDirective(t, p)
		o.skipProbe = true
		m, err := newLemmaModel(p.Datalog(), o)
		must(t, err)
		coarsest, err := m.coarsest()
		if err != nil {
			counts["refused"]++
			continue
		}
		var proof *Certificate
		for _, l := range append(m.freeLevels(coarsest.Timing), m.lockstepLevels(coarsest)...) {
			if proof = forceSafety(t, m, p, l); proof != nil {
				break
			}
		}
		if proof == nil {
			counts["not proved"]++
			continue
		}
		if err := proof.Check(t.Context(), p); err != nil {
			t.Errorf("seed %d: the certificate is rejected: %v\n%s", seed, err, source)
		}
		violated, finished := violatesEarly(t.Context(), p.Datalog(), wider(o))
		if violated {
			report(fmt.Sprintf("seed %d: the timing %q proves a flawed program:\n%s", seed, proof.Abstraction.Timing, source))
		}
		if !finished {
			counts["not compared"]++
			continue
		}
		counts["proved with the timing "+proof.Abstraction.Timing]++
		if proof.Abstraction.Timing != "" {
			counts["proved only with a timing"]++
		}
	}
	return counts
}

func TestLawNoTimingProvesAFlawedProgram(t *testing.T) {
	const programsForAllTimings = 200
	count := cmp.Or(*programs, volume.Tiered(50, programsForAllTimings, 2000))
	same := func(o Options) Options { return o }
	counts := checkTimings(t, *firstSeed, count, same, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if proved := counts["proved only with a timing"]; proved < count/10 {
		t.Errorf("only a timing proves %d of %d programs, want at least a tenth", proved, count)
	}
	for _, name := range proofcheck.TimingNames[sentset.Clocks:] {
		if count >= programsForAllTimings && counts["proved with the timing "+name] == 0 {
			t.Errorf("no program needs the timing %s", name)
		}
	}
}

func TestLawNoTimingProvesAFlawedProgramCanFail(t *testing.T) {
	failures := 0
	skewed := func(o Options) Options {
		o.Spec.Skew, o.Spec.Delay = o.Spec.Skew+2, o.Spec.Delay+2
		return o
	}
	checkTimings(t, 0, 30, skewed, func(string) { failures++ })
	if failures == 0 {
		t.Error("no timing proves a program that fails only under more skew and delay")
	}
}
