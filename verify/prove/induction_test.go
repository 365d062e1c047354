package prove

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/proofcheck"
	"molly/verify"
)

const election = `// molly: crashes=1 restarts=1
	const Quorum = 2;  const MaxTerm = 2;
	role server = "a", "b", "c";
	queue ask, vote;
	stable persistent term(N, max<T>) default 0, voted(N, T, C) key(N, T);
	persistent votes;  ghost elected;
	may stands(N, T + 1) :- term(N, T), T < MaxTerm;
	term(N, T)@next, ask(M, T, N)@async :- stands(N, T), server(M);
	voted(N, T, C)@next, vote(C, T, N)@async :- ask(N, T, C), notin voted(N, T, _);
	votes(N, T, M) :- vote(N, T, M);
	elected(N, T) :- term(N, T), count<M : votes(N, T, M)> >= Quorum;
	never("two leaders") :- elected(N, T), elected(M, T), N != M;
	sometimes("a second term") :- elected(_, 2);`

// byLemmas returns the result of the search for lemmas alone.
func byLemmas(t *testing.T, p *dedalus.Program, caps Caps) *Result {
	t.Helper()
	o := optionsOfDirective(t, p)
	o.engines, o.Caps = portfolio.OnlyLemmas, caps
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	return r
}

func TestLemmasProveAnElection(t *testing.T) {
	p := parse(t, election)
	r := byLemmas(t, p, nil)
	if r.Verdict != Proved || r.Vacuous() != nil || r.Properties[1].Witness == nil || r.Invariant.Abstraction.CountsRestarts {
		t.Fatalf("got %+v", r)
	}
	if again := byLemmas(t, p, nil); !reflect.DeepEqual(again.Invariant, r.Invariant) {
		t.Error("two proofs differ")
	}
	forgetful := parse(t, strings.Replace(election, ", voted(N, T, C) key", "; persistent voted(N, T, C) key", 1))
	if r := byLemmas(t, forgetful, nil); r.Verdict != Counterexample || len(r.Witness.Scenario.Of(failure.Outage)) != 1 {
		t.Errorf("with volatile votes: %s (%s), %v", r.Verdict, r.NoLemmas, r.Witness)
	}
}

func TestTheCheckOfLemmasRejectsDamage(t *testing.T) {
	p := parse(t, election)
	proof := byLemmas(t, p, nil)
	file := proof.Certificate(p).Bytes()
	stored := func() *Certificate {
		c, err := ParseCertificate(file)
		must(t, err)
		return c
	}
	must(t, stored().Check(t.Context(), p))
	if _, err := ParseCertificate([]byte(strings.Replace(string(file), " 14\n", " 4\n", 1))); err == nil {
		t.Error("version 4 has the field abstraction")
	}
	for reason, damage := range map[string]func(*Certificate){
		"do not imply":  func(c *Certificate) { c.Clauses = nil },
		"initial state": func(c *Certificate) { c.Clauses = append(c.Clauses, []int{1}) },
		"not preserved": func(c *Certificate) { c.Clauses = append(c.Clauses, []int{-1}) },
		"does not list": func(c *Certificate) { c.Clauses, c.Abstraction = nil, &Abstraction{} },
		"not listed":    func(c *Certificate) { c.Abstraction.Sets[0][0] = 60000 },
		"does not fit":  func(c *Certificate) { c.Abstraction.Tuples[0] = []string{"sent", "ask", "1"} },
		"is repeated":   func(c *Certificate) { c.Abstraction.Tuples[0] = c.Abstraction.Tuples[1] },
		"only never":    func(c *Certificate) { c.Recovery = 3 },
		"only clauses":  func(c *Certificate) { c.Capacity = 1 },
	} {
		c := stored()
		damage(c)
		wantRejection(t, c.Check(t.Context(), p), reason)
	}

	// Some lemmas follow from the others, but every tuple is reachable.
	needed, tried, stride := 0, 0, volume.Tiered(21, 7, 7)
	for i := 0; i < len(proof.Invariant.Clauses); i, tried = i+stride, tried+1 {
		c := stored()
		c.Clauses = slices.Delete(c.Clauses, i, i+1)
		if isInvalid(c.Check(t.Context(), p)) {
			needed++
		}
	}
	if 2*needed < tried {
		t.Errorf("the check misses only %d of %d lemmas", needed, tried)
	}
	for i := 0; i < len(proof.Invariant.Abstraction.Tuples); i += stride {
		c := stored()
		c.Abstraction.Tuples[i] = []string{"stored", "votes", `"a"`, "99", `"a"`}
		if err := c.Check(t.Context(), p); !isInvalid(err) {
			t.Errorf("without tuple %d: %v", i, err)
		}
	}

	// A forger can state another program.
	for old, changed := range map[string]string{
		"Quorum = 2": "Quorum = 1", "MaxTerm = 2": "MaxTerm = 3", ", notin voted(N, T, _)": "", "queue ask, vote": "queue vote",
		"ghost elected;": "ghost elected; transient votes;",
	} {
		other := parse(t, strings.Replace(election, old, changed, 1))
		if err := proof.Certificate(other).Check(t.Context(), other); !isInvalid(err) {
			t.Errorf("with %q instead of %q: %v", changed, old, err)
		}
	}
}

// Each program needs a more precise abstraction, and fails under the faults of the less precise one.
func TestLemmasRefineTheAbstraction(t *testing.T) {
	const once = `persistent got;  m("b")@async :- boot("a");  got(N)@next :- m(N);  never("x") :- m(N), got(N);`
	const boots = `stable persistent boots(N, K) key(N) default 0;
		boots(N, K + 1)@next :- boot(N), boots(N, K), K < 3;  never("x") :- boots(_, K), K > 2;`
	for source, want := range map[string]string{
		"// molly: nodes=a,b crashes=1 restarts=1\n" + boots: "true false false",
		"// molly: nodes=a,b\n" + once:                       "true true false",
		"// molly: nodes=a,b\nqueue m;" + once:               "true true true",
	} {
		p := parse(t, source)
		r := byLemmas(t, p, nil)
		if r.Verdict != Proved {
			t.Fatalf("%s\n%s (%s)", source, r.Verdict, r.NoLemmas)
		}
		wider := r.Options.Spec.WithAsync()
		wider.EOT, wider.EFF, wider.Crashes, wider.Restarts = 8, 8, 4*wider.Crashes, 4*wider.Restarts
		a := r.Invariant.Abstraction
		if got := fmt.Sprint(a.CountsRestarts, a.ConsumesMessages, a.ConsumesQueued); got != want {
			t.Errorf("%s\nthe precision is %s, want %s", source, got, want)
		}
		if !violatedUnder(t, p, r.Options.Nodes, wider) {
			t.Errorf("%s\nit holds under %v", source, wider)
		}
		must(t, r.Certificate(p).Check(t.Context(), p))
		r.Options.Spec = wider
		if err := r.Certificate(p).Check(t.Context(), p); !isInvalid(err) {
			t.Errorf("%s\nunder %v: %v", source, wider, err)
		}
	}
}

func TestLemmasDecideClaimsWithinTheCap(t *testing.T) {
	p := parse(t, anySpeed+`
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K);
		never("x") :- ticks(_, 6);
		sometimes("three") :- ticks(_, 3);`)
	for limit, want := range map[int64]string{
		2: "proved0 <nil>; xtrue false 0; threefalse false 0",
		3: "proved0 <nil>; xtrue false 0; threetrue false 0",
		6: "violated",
	} {
		if got := conclusions(byLemmas(t, p, Caps{"ticks": limit}), nil); got != want {
			t.Errorf("cap %d: got %q, want %q", limit, got, want)
		}
	}
}

// In the abstract system a timer can expire at once, and a remainder of the time has any value. That gives
// neither a witness nor a counterexample.
func TestAnAbstractRunDecidesNothing(t *testing.T) {
	tier.Slow(t, "it searches for runs that do not exist")
	const early = "// molly: nodes=a\n" + `rings(N) :- member(N, N) after 3;  early(N) :- rings(N), boot(N);`
	const odd = "// molly: nodes=a\n" + `never("x") :- now(_, T), T % 2 == 0, T % 4 == 1;`
	if r := byLemmas(t, parse(t, odd), nil); r.Verdict != Unknown || r.Safety != nil || !strings.Contains(r.NoLemmas, `"x" fails`) {
		t.Errorf("as a violation: %+v", r)
	}
	r := byLemmas(t, parse(t, early+`never("x") :- rings(N), notin member(N, N);  sometimes("y") :- early(_);`), nil)
	if r.Verdict != Unknown || len(r.Safety) != 1 || !strings.Contains(r.NoLemmas, `"y"`) {
		t.Errorf("as a claim: %+v", r)
	}
}

func TestLemmasProveSafetyWithoutProgress(t *testing.T) {
	r := byLemmas(t, parse(t, election+`transient votes within 40;`), nil)
	if r.Verdict != Unknown || !slices.Equal(r.ProvedInvariants(), []string{"two leaders"}) {
		t.Errorf("got %+v", r)
	}
}

// The nodes differ only from the second round on, so the guessed symmetry is false.
func TestLemmasSurviveAFalseSymmetry(t *testing.T) {
	const source = "// molly: nodes=a,b\n" + `persistent hello, lower;
		hello(M, N)@async :- boot(N), member(N, M);  lower(N)@next :- hello(N, M), N < M;`
	for property, want := range map[string]Verdict{
		`never("x") :- lower(N), hello(N, M), M < N;`: Proved,
		`never("x") :- lower(N), hello(N, M), M > N;`: Counterexample,
	} {
		if r := byLemmas(t, parse(t, source+property), nil); r.Verdict != want {
			t.Errorf("%s: %s (%s), want %s", property, r.Verdict, r.NoLemmas, want)
		}
	}
}

// The ghost joins the nodes only once the universe has the second round. Until then they move singly.
func TestLemmasDropTheSamplesOfSingleMoves(t *testing.T) {
	p := parse(t, "// molly: nodes=a,b\n"+probes["lockstep"])
	if r := byLemmas(t, p, nil); r.Verdict != Proved {
		t.Errorf("%s (%s)", r.Verdict, r.NoLemmas)
	}
}

func TestLemmasExcludeOnlyImpossibleKeyConflicts(t *testing.T) {
	p := parse(t, anySpeed+`queue m;  persistent one(N, V) key(N), both(N, V) key(N);
		two(*, 0)@1..;  two(*, 1)@1..;
		m("b", choose<V>)@async :- boot("a"), two("a", V);
		one(N, V)@next :- m(N, W), two(N, V), V + 1 == W + 1;
		both(N, V)@next :- m(N, _), two(N, V);
		never("x") :- one(N, V), notin both(N, V);`)
	one, _ := p.Datalog().Lookup("one")
	r := byLemmas(t, p, nil)
	if len(r.UniqueKeys) != 1 || r.UniqueKeys[0] != one {
		t.Errorf("the keys %v of %v are unique; want only %d", r.UniqueKeys, p.Datalog().DoubtfulKeys(), one)
	}
	stored := r.Certificate(p)
	if got := stored.UniqueKeys(t.Context(), p.Datalog()); len(got) != 1 || got[0] != one {
		t.Errorf("the certificate shows the keys %v to be unique; want only %d", got, one)
	}
	stored.Clauses = append(stored.Clauses, nil) // false excludes every conflict, but does not hold initially
	if got := stored.UniqueKeys(t.Context(), p.Datalog()); got != nil {
		t.Errorf("a false lemma shows the keys %v to be unique", got)
	}
}

func TestLemmasReportAnAbort(t *testing.T) {
	p := parse(t, "// molly: nodes=a\n"+`may go("a", 1)@1..;  may go("a", 2)@1..;
		call(N, I, "read", 0) :- go(N, I);  done(N, 2, 0)@next :- go(N, 2);
		linearizable call, done as register from 0 up to 1 open;`)
	o := optionsOfDirective(t, p)
	o.engines = portfolio.OnlyLemmas
	if r, err := Prove(t.Context(), p.Datalog(), o); r.Verdict != Unknown || !errors.As(err, new(*verify.ProgramError)) {
		t.Errorf("got %s (%s), %v", r.Verdict, r.NoLemmas, err)
	}
}

func TestLemmasObserveTheirBudget(t *testing.T) {
	p := parse(t, strings.Replace(election, "MaxTerm = 2", "MaxTerm = 12", 1))
	o := optionsOfDirective(t, p)
	o.engines = portfolio.OnlyLemmas
	var work meter.Work
	ctx, cancel := meter.WithLimit(meter.Counting(t.Context(), &work), meter.Second/10)
	defer cancel()
	if r, _ := Prove(ctx, p.Datalog(), o); r.Verdict != Unknown || work > meter.Second/8 {
		t.Errorf("the verdict is %s after the work %d", r.Verdict, work)
	}
}

func TestLemmasAgree(t *testing.T) {
	tier.Slow(t, "many random programs")
	n, counts := volume.Of(40, 3000), map[string]int{}
	if *programs > 0 {
		n = *programs
	}
	for seed := *firstSeed; seed < *firstSeed+n; seed++ {
		source, p, o := messagingProblem(t, seed)
		if !proofcheck.OnlySafety(p.Datalog()) {
			continue
		}
		if seed%3 == 0 { // the more precise abstractions need a synchronous network
			o.Spec = failure.Spec{EOT: 1, Crashes: o.Spec.Crashes, Restarts: o.Spec.Restarts, Delay: seed % 2}
		}
		r, err := decideWith(t, p, o, portfolio.OnlyLemmas)
		if r == nil {
			counts["undecided"]++
			continue
		}
		counts[string(r.Verdict)]++
		if r.Verdict == Proved && r.Invariant.Abstraction.CountsCopies {
			counts["proved with counted copies"]++
		}
		if _, difference := disagreement(t, p, o, r, err); difference != "" {
			t.Errorf("seed %d under %v, caps %v:\n%s\n%s", seed, o.Spec, o.Caps, difference, source)
		}
		if r.Verdict == Proved {
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
	t.Log(n, "programs:", counts)
	if counts["proved"] < n/10 || counts["counterexample"] < n/10 {
		t.Error("too few programs were decided")
	}
}
