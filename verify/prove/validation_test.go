package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/serial"
	"molly/internal/proof/validate"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

func init() {
	validateClaim = func(context.Context, validate.Statement, meter.Work) validate.Result { return validate.Result{} }
}

// withValidation enables the validation of proofs for a test, which must not be parallel.
func withValidation(t *testing.T) {
	previous := validateClaim
	validateClaim = validate.Check
	t.Cleanup(func() { validateClaim = previous })
}

func TestEachKindOfProofIsValidated(t *testing.T) {
	withValidation(t)
	validateClaim = func(_ context.Context, c validate.Statement, _ meter.Work) validate.Result {
		if c.System != nil && c.System().Circuit == nil {
			t.Error("a system has no circuit")
		}
		return validate.Result{Mismatch: errors.New("a run is odd")}
	}
	rejecting := validateClaim
	const source = `// molly: nodes=a,b async=yes
		queue m; may m("b")@async :- member("a", "a"); got(N)@next :- m(N); never(N) :- got(N), N != "b";`
	p := parse(t, source)
	o := optionsOfDirective(t, p)
	for _, o.engines = range []portfolio.Selection{portfolio.OnlyCircuit, portfolio.OnlyLemmas, portfolio.OnlySteps} {
		validateClaim = validate.Check
		proof, err := Prove(t.Context(), p.Datalog(), o)
		must(t, err)
		validateClaim = rejecting
		wantRejection(t, proof.Certificate(p).Check(t.Context(), p), "a run is odd")
		r, err := Prove(t.Context(), p.Datalog(), o)
		if err != nil || r.Verdict != Unknown || !strings.Contains(r.Reason, "please report it") {
			t.Errorf("%v: got %s (%s), %v", o.engines, r.Verdict, r.Reason, err)
		}
	}
	bounded, err := For(p.Datalog(), o.runOptions(4, 3))(t.Context())
	if err != nil || bounded.Holds || !strings.Contains(bounded.Reason, "withdrawn") {
		t.Errorf("under bounds: got %+v, %v", bounded, err)
	}
}

func TestOnlyADiscardedProofIsNotValidated(t *testing.T) {
	const source = `// molly: nodes=a,b
		m("b")@async :- member("a", "a"); got(N)@next :- m(N); never(N) :- got(N), N != "b";
		sometimes("got") :- got("%s");`
	withValidation(t)
	for _, test := range []struct {
		node                 string
		needsPass, validated bool
	}{{"b", true, true}, {"a", false, true}, {"a", true, false}} {
		p := parse(t, fmt.Sprintf(source, test.node))
		o := optionsOfDirective(t, p)
		o.Attempt = &portfolio.Attempt{NeedsPass: test.needsPass}
		r, err := Prove(t.Context(), p.Datalog(), o)
		if err != nil || r.Verdict != Proved || (r.Validation != Validation{}) != test.validated {
			t.Errorf("%+v: got %s after %+v, %v", test, r.Verdict, r.Validation, err)
		}
	}
}

func TestADiscardedAttemptIsNotValidated(t *testing.T) {
	withValidation(t)
	p, o := problem(t, "delivery/ack", "")
	o.Attempt = &portfolio.Attempt{Discarded: true}
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved || r.ValidationWork > 0 {
		t.Errorf("got %s after %+v, %v", r.Verdict, r.Validation, err)
	}
}

// A table keeps the proof of each cell, and a callback would keep all searches of that cell.
func TestAResultKeepsNoCallback(t *testing.T) {
	p, o := problem(t, "delivery/ack", "")
	o.Progress, o.Interim = func(Progress) {}, func(*Result) {}
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	if r.Options.Progress != nil || r.Options.Interim != nil {
		t.Error("the result has a callback")
	}
}

// unreviewed returns the result of the searches, which still has the system that they proved.
func unreviewed(t *testing.T, p *dedalus.Program, o Options, work meter.Work) *Result {
	ctx, cancel := meter.WithLimit(t.Context(), work)
	defer cancel()
	r := &Result{Verdict: Unknown, Options: o}
	_ = r.searchRanks(ctx, p.Datalog(), r.race(ctx, p.Datalog())) // an error leaves no proof
	return r
}

// kindsOf names the methods of a proof.
func kindsOf(r *Result) (kinds []string) {
	inv := cmp.Or(r.Invariant, &Invariant{})
	lemmas := cmp.Or(inv.Abstraction, &Abstraction{})
	for kind, applies := range map[string]bool{
		"circuit":   r.Invariant != nil && inv.Abstraction == nil && !inv.Interleaved,
		"deadlines": inv.Relative, "ranks": inv.Ranks != nil, "caps": r.Options.Caps != nil,
		"lemmas": inv.Abstraction != nil, "timed lemmas": lemmas.Timing != "", "progress by lemmas": lemmas.Progress != nil,
		"steps": inv.Interleaved,
	} {
		if applies {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func TestLawValidationKeepsTrueProofs(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	by := func(only portfolio.Selection, generate generator) generator {
		return func(t testing.TB, seed int) (string, *dedalus.Program, Options) {
			source, p, o := generate(t, seed)
			o.engines = only
			return source, p, o
		}
	}
	plain := func(t testing.TB, seed int) (string, *dedalus.Program, Options) {
		return randomProblem(t.(*testing.T), seed)
	}
	deadlines := func(t testing.TB, seed int) (string, *dedalus.Program, Options) { return plain(t, -1-seed) }
	clocked := func(t testing.TB, seed int) (string, *dedalus.Program, Options) {
		source := randprog.Clocked(rand.New(rand.NewPCG(25, uint64(seed)))).Source()
		p := parse(t, source)
		return source, p, optionsOfDirective(t, p)
	}
	capped := func(t testing.TB, seed int) (string, *dedalus.Program, Options) {
		c := randprog.Capped(seed)
		source := c.Source + `never("negative") :- term(_, K), K < 0;`
		p, o := problem(t, source, c.Settings+" cap=term=2")
		return source + "\n// " + c.Settings, p, o
	}
	generators := []generator{
		by(portfolio.OnlyCircuit, plain), by(portfolio.OnlyLemmas, plain), by(portfolio.OnlyCircuit, deadlines),
		by(portfolio.OnlyCircuit, countingProblem), by(portfolio.OnlyLemmas, clocked),
		by(portfolio.OnlyCircuit, capped), by(portfolio.OnlyLemmas, capped),
		by(portfolio.OnlyCircuit, recoveringProblem), by(portfolio.OnlyLemmas, recoveringProblem),
		by(portfolio.OnlySteps, messagingProblem), by(portfolio.OnlyLemmas, messagingProblem),
	}
	count, proofs, kinds := cmp.Or(*programs, volume.Tiered(22, 660, 6600)), 0, map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+count; seed++ {
		source, p, o := generators[seed%len(generators)](t, seed/len(generators))
		r := unreviewed(t, p, o, meter.Work(volume.Tiered(1, 5, 5))*meter.Second/20)
		for _, claim := range r.claims(p.Datalog()) {
			if found := validate.Check(t.Context(), claim, 0); objection(found) != nil {
				t.Errorf("seed %d, under %v: %v\n%s", seed, o.Spec, objection(found), source)
			}
			proofs++
			for _, kind := range kindsOf(r) {
				kinds[kind]++
			}
		}
	}
	t.Log(proofs, "proofs:", kinds)
	if allKinds := 8; proofs < count/5 || (count >= 660 && len(kinds) < allKinds) {
		t.Errorf("%d programs have only these %d proofs: %v", count, proofs, kinds)
	}
}

// A translation that forgets a kind of fault proves the system of a narrower failure model.
func TestValidationCatchesAForgottenFault(t *testing.T) {
	withValidation(t)
	const (
		violation = iota
		onlyImage // no run violates a property
	)
	restarts := func(s *failure.Spec) { s.Crashes, s.Restarts = 1, 1 }
	for _, c := range []struct {
		program, settings string
		only              portfolio.Selection
		forgotten         func(*failure.Spec)
		want              int
	}{
		{"delivery/simple", "loss=no", portfolio.OnlyCircuit, func(s *failure.Spec) { s.NoLoss = false }, violation},
		{"delivery/ack", "loss=no crashes=0", portfolio.OnlyCircuit, func(s *failure.Spec) { s.Delay = 1 }, onlyImage},
		{"starter/2pc", "crashes=0 restarts=0", portfolio.OnlyCircuit, restarts, onlyImage},
		{election, "crashes=0 restarts=0", portfolio.OnlyLemmas, restarts, onlyImage},
		{lease, "skew=0", portfolio.OnlyLemmas, func(s *failure.Spec) { s.Skew = 1 }, onlyImage},
	} {
		p, o := problem(t, c.program, c.settings)
		o.engines = c.only
		r := unreviewed(t, p, o, 2*meter.Second)
		if replaced, err := r.review(t.Context(), p.Datalog(), 0); r.Verdict != Proved || replaced != nil {
			t.Fatalf("%s: got %s, and then %v", c.program, r.Verdict, err)
		}
		c.forgotten(&r.Options.Spec)
		replaced, err := r.review(t.Context(), p.Datalog(), 0)
		switch {
		case replaced == nil:
			t.Errorf("%s: the proof stands", c.program)
		case c.want == violation:
			if err != nil || replaced.Verdict != Counterexample || replaced.Witness.Loop.To == 0 {
				t.Errorf("%s: got %s, %v", c.program, replaced.Verdict, err)
			}
		case !obstacle.Withdrawn.Has(err) || strings.Contains(err.Error(), "recovered"):
			t.Errorf("%s: got %s, %v", c.program, replaced.Verdict, err)
		}
		if again, _ := r.review(t.Context(), p.Datalog(), 0); !reflect.DeepEqual(again, replaced) {
			t.Errorf("%s: two validations differ", c.program)
		}
	}
}

func TestValidationRefutesAFalseProofBySteps(t *testing.T) {
	withValidation(t)
	for name, condition := range map[string]serial.Condition{"batch": serial.CompleteSteps, "self": serial.LateSelfMessages} {
		source, err := os.ReadFile("testdata/corner/" + name + ".ded")
		must(t, err)
		p := parse(t, string(source))
		o := optionsOfDirective(t, p)
		o.waived, o.engines = condition, portfolio.OnlySteps
		if got := summary(Prove(t.Context(), p.Datalog(), o)); got != "never" {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestValidationReportsAnOverflow(t *testing.T) {
	withValidation(t)
	p, o := problem(t, `n("a", 1)@1; n(N, K * 1000)@next :- n(N, K); never(N) :- n(N, 0);`, "nodes=a")
	forged := &Result{Verdict: Proved, Options: o, Invariant: &Invariant{}}
	r, err := forged.review(t.Context(), p.Datalog(), 0)
	if !errors.As(err, new(*verify.ProgramError)) || r.Witness == nil {
		t.Errorf("got %v", err)
	}
	forged.Options.Caps = Caps{"n": 1000}
	if r, err := forged.review(t.Context(), p.Datalog(), 0); r != nil {
		t.Errorf("under a cap: got %s, %v", r.Verdict, err)
	}
}

func TestValidationRejectsACertificate(t *testing.T) {
	withValidation(t)
	p, o := problem(t, "delivery/ack", "")
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	c := r.Certificate(p)
	checked := proofcheck.Checked{Program: p.Datalog()}
	must(t, c.validate(t.Context(), checked, nil))
	c.Recovery--
	wantRejection(t, c.validate(t.Context(), checked, nil), "has not recovered")
}

func TestValidationCountsItsRuns(t *testing.T) {
	withValidation(t)
	p, o := problem(t, "delivery/ack", "")
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	if v := r.Validation; min(v.Searches, v.LongRuns, v.ShortRuns, v.Images) == 0 {
		t.Errorf("a phase has done nothing: %+v", v)
	}
	if v := r.Validation; v.Images < 130 || r.ValidationWork > meter.Second/20 {
		t.Errorf("repeated runs are tested again: %+v take %d", v, r.ValidationWork)
	}
}

func TestAFailedValidationIsNoPass(t *testing.T) {
	withValidation(t)
	p, o := problem(t, "delivery/ack", "")
	proof, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	for want, spoil := range map[obstacle.Kind]func(*Options){
		obstacle.Unvalidated: func(o *Options) { o.MaxFacts = 1 },
		obstacle.Withdrawn:   func(o *Options) { o.Spec.Crashes = -1 },
	} {
		r := *proof
		spoil(&r.Options)
		if replaced, err := r.review(t.Context(), p.Datalog(), 0); replaced == nil || !want.Has(err) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	validateClaim = func(context.Context, validate.Statement, meter.Work) validate.Result {
		return validate.Result{Err: errors.New("the evaluator has failed")}
	}
	if err := proof.Certificate(p).Check(t.Context(), p); !errors.As(err, new(*UnsupportedError)) {
		t.Errorf("the check of the certificate gives %v", err)
	}
}
