package crosscheck_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// Whatever facts a certificate claims to be impossible, its clauses have a refutation only if the
// claims are true and the program is correct.
func TestPruningCannotHideAnExecution(t *testing.T) {
	trueClaims, falseClaims := 0, 0
	for seed := uint64(0); min(trueClaims, falseClaims) < volume.Tiered(1, 5, 200); seed++ {
		r := rand.New(rand.NewPCG(seed, 41))
		task := randprog.NewTask(r, randprog.Options{Wide: seed%2 == 0, NoOverflow: true}, 60)
		var runs []*naive.Result
		for sc := range task.Spec.Each(task.Nodes) {
			run, err := naive.Run(task.Program, task.Nodes, task.Spec, sc)
			if err != nil {
				t.Fatal(err)
			}
			runs = append(runs, run)
		}
		lied := false
		claim := func(f *certify.Fact) bool {
			holds := func(run *naive.Result) bool { return run.Holds(f.Relation, f.Time, f.Args) }
			if !slices.ContainsFunc(runs, holds) {
				return r.IntN(4) > 0
			}
			lie := r.IntN(100) == 0
			lied = lied || lie
			return lie
		}
		q := &certify.Question{Nodes: task.Nodes, Spec: task.Spec, Outcomes: certify.AllOutcomes}
		plain, err := certify.AskPruned(t.Context(), task.Program, q, claim)
		if _, large := errors.AsType[*certify.SizeError](err); large {
			continue
		} else if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		v, err := verify.Verify(t.Context(), task.Program,
			verify.Options{Spec: task.Spec, Nodes: task.Nodes, Strategy: verify.Exhaustive})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		switch model, _, _ := solver.Prove(t.Context(), plain.Variables, plain.Clauses); {
		case model == nil && (lied || v.Kind != verify.Certified):
			t.Fatalf("seed %d: refuted after pruning %v\n%s", seed, plain.Impossible, task)
		case model == nil && len(plain.Impossible) > 0:
			trueClaims++
		case lied && v.Kind == verify.Certified:
			falseClaims++
		}
	}
}

// b has one count at a time, so every tuple of both is impossible.
const oneCount = `
	peer("a", "b")@1; got("b", 0)@1;
	peer(N, M)@next :- peer(N, M);
	beat(M)@async :- peer(N, M);
	got(N, K + 1)@next :- got(N, K), beat(N);
	got(N, K)@next :- got(N, K), notin beat(N);
	both(N, K - J) :- got(N, J), got(N, K), J < K;
	never(N) :- both(N, _), notin crash(N, "a", 1);`

func TestPrunedCertificateRejectsEdits(t *testing.T) {
	s := newSample(t, "one count", parse(t, oneCount),
		verify.Options{Spec: failure.Spec{EOT: 18, EFF: 18, Crashes: 1}, Nodes: []string{"a", "b"}})
	good := s.certificate
	if len(good.Impossible) < 2 {
		t.Fatalf("got %.300s", good.Bytes())
	}
	var lrat strings.Builder
	if err := certify.Check(t.Context(), s.program, good, &lrat); err != nil {
		t.Fatal(err)
	}
	if _, err := checkLRAT(good.CNF, lrat.String()); err != nil {
		t.Errorf("the LRAT export of a hinted proof: %v", err)
	}
	hints := func(line string) string { return strings.Repeat(line, strings.Count(good.Proof, "\n")) }
	with := func(name string) []string { return append(slices.Clip(good.Impossible), name) }
	for _, test := range []struct {
		impossible  []string
		hints, want string
	}{
		{good.Impossible, "", ""},
		{good.Impossible, hints("\n"), ""},
		{good.Impossible, hints("1\n"), "does not follow"},
		{good.Impossible, hints("1 0\n"), "line 1 of the hints"},
		{good.Impossible, hints("2 -1\n"), "line 1 of the hints"},
		{good.Impossible, hints("1 9223372036854775807\n"), "line 1 of the hints"},
		{good.Impossible, good.Hints + "1\n", "one line for each"},
		{good.Impossible[1:], good.Hints, "clauses do not match"},
		{with(good.Impossible[0]), good.Hints, "impossible facts"},
		{with(`crash("b", "a", 1)@0`), good.Hints, "impossible facts"},
		{with(`got("b", 0)@18`), good.Hints, "do not match"},
	} {
		edited := *good
		edited.Impossible, edited.Hints = test.impossible, test.hints
		got := s.check(edited.Bytes())
		if !strings.Contains(got, test.want) || (test.want == "" && got != "") {
			t.Errorf("hints %.30q: got %q, want %q", test.hints, got, test.want)
		}
	}
}

// A hint must not make a satisfiable formula refutable, whichever variables it leaves out.
func TestHintsCannotCauseConflicts(t *testing.T) {
	plain := certify.Plain{Variables: 3, Clauses: [][]int{{1, 2}, {1, -2}, {-1, 3}}}
	for _, hint := range []string{"", "1", "2", "3", "1 1", "1 2", "2 1", "1 1 1"} {
		err := plain.CheckHintedProof(t.Context(), "-1 0\n0\n", hint+"\n\n", nil)
		if err == nil || !strings.Contains(err.Error(), "line 1 of the proof does not follow") {
			t.Errorf("hint %q: got %v", hint, err)
		}
	}
}
