package solver_test

import (
	"errors"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"molly/hazard/solver"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
)

// threeSAT returns a random formula at the satisfiability threshold.
func threeSAT(r *rand.Rand, variables int) [][]int {
	clauses := make([][]int, variables*426/100)
	for i := range clauses {
		for _, v := range r.Perm(variables)[:3] {
			clauses[i] = append(clauses[i], (v+1)*(1-2*r.IntN(2)))
		}
	}
	return clauses
}

// checkAnswers validates each answer by its model or its proof. The lemmas are random, so most are
// false.
func checkAnswers(t *testing.T, b solver.Backend, formulas, variables int) {
	t.Helper()
	proofs := 0
	for seed := range uint64(formulas) {
		r := rand.New(rand.NewPCG(seed, 3))
		clauses := threeSAT(r, variables)
		guide := solver.Guide{Constraints: len(clauses) - r.IntN(20)}
		for _, c := range threeSAT(r, variables)[:seed%2*5] {
			lits := []solver.Literal{solver.Literal(c[0]), solver.Literal(c[1])}
			guide.Lemmas = append(guide.Lemmas, lits[:1+r.IntN(2)])
		}
		model, proof, err := b.Prove(t.Context(), variables, clauses, guide)
		if err == nil && model == nil {
			proofs++
			plain := certify.Plain{Variables: variables, Clauses: clauses}
			err = plain.CheckHintedProof(t.Context(), proof.Steps, proof.Hints, nil)
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		holds := func(l int) bool { return model[max(l, -l)-1] == (l > 0) }
		for _, c := range clauses {
			if model != nil && !slices.ContainsFunc(c, holds) {
				t.Fatalf("seed %d: the model violates %v", seed, c)
			}
		}
	}
	if proofs == 0 || proofs == formulas {
		t.Errorf("%d of %d formulas are unsatisfiable", proofs, formulas)
	}
}

func TestCDCLModelsAndProofs(t *testing.T) {
	checkAnswers(t, solver.CDCL, volume.Tiered(30, 100, 5000), 40)
	checkAnswers(t, solver.CDCL, volume.Tiered(3, 6, 100), 170) // large enough to delete learned clauses
}

func TestBudget(t *testing.T) {
	const variables = 120
	limited, reference := solver.New(solver.CDCL), solver.New(solver.Gini)
	for _, s := range []solver.Solver{limited, reference} {
		for range variables {
			s.NewVar()
		}
		for _, c := range threeSAT(rand.New(rand.NewPCG(1, 1)), variables) {
			s.Add(solver.Literal(c[0]), solver.Literal(c[1]), solver.Literal(c[2]))
		}
	}
	want, _ := reference.Solve(t.Context())
	for calls := 1; ; calls++ {
		limited.(solver.Limited).Limit(200)
		if got, err := limited.Solve(t.Context()); !errors.Is(err, solver.ErrBudget) {
			if err != nil || got != want || calls < 3 {
				t.Errorf("call %d: got %v, %v; want %v after several calls", calls, got, err, want)
			}
			return
		}
	}
}

func TestCaDiCaL(t *testing.T) {
	for _, format := range []string{"--binary", "--no-binary"} {
		b, err := solver.External("cadical", format)
		if err != nil {
			t.Skip(err)
		}
		checkAnswers(t, b, 8, 80)
	}
}

func TestExternalSolverAtItsLimit(t *testing.T) {
	const variables = 200
	clauses := threeSAT(rand.New(rand.NewPCG(1, 1)), variables)
	for _, command := range [][]string{
		{"sh", "-c", "echo s UNKNOWN"},
		{"sh", "-c", "echo c UNKNOWN"},
		{"sh", "-c", "echo s INDETERMINATE; exit 15"},
		{"cadical", "-c", "1"},
		{"cryptominisat5", "--maxconfl", "0"},
	} {
		t.Run(strings.Join(command, " "), func(t *testing.T) {
			b, err := solver.External(command[0], command[1:]...)
			if err != nil {
				t.Skip(err)
			}
			_, _, err = b.Prove(t.Context(), variables, clauses, solver.Guide{})
			if !errors.Is(err, solver.ErrUnknown) || errors.Is(err, solver.ErrFailed) {
				t.Errorf("got %v, want %v", err, solver.ErrUnknown)
			}
		})
	}
}

func TestBrokenExternalSolver(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip(err)
	}
	for script, want := range map[string]string{
		"true":                                    "expected one line",
		"echo c UNKNOWN; exit 1":                  "exit status 1",
		"echo c UNKNOWN; exit 20":                 "expected one line",
		"echo s UNSATISFIABLE; exit 15":           "exit code 15 means INDETERMINATE",
		"echo s UNKNOWN; exit 20":                 "exit code 20 means UNSATISFIABLE",
		"echo s UNSATISFIABLE; exit 10":           "exit code 10 means SATISFIABLE",
		"echo s SATISFIABLE; echo v 1 0; exit 20": "exit code 20 means UNSATISFIABLE",
		"echo s SATISFIABLE; echo v -1 0":         "violates clause 1",
		"echo s UNSATISFIABLE; exit 1":            "exit status 1",
		"echo bad option >&2; exit 1":             "bad option",
		"echo s UNSATISFIABLE; exit 20":           "wrote no proof",
	} {
		b, err := solver.External("sh", "-c", script)
		if err == nil {
			_, _, err = b.Prove(t.Context(), 1, [][]int{{1}}, solver.Guide{})
		}
		if !errors.Is(err, solver.ErrFailed) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", script, err, want)
		}
	}
}
