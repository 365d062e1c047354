package lemmas

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	solvers "molly/hazard/solver"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/check"
	"molly/internal/proof/trusted/sentset"
)

const election = `
	queue ask, vote;
	persistent term(N, max<T>) default 0, voted(N, T, C) key(N, T), votes;
	ghost elected;
	may stands(N, T + 1) :- term(N, T), T < 2;
	term(N, T)@next, ask(M, T, N)@async :- stands(N, T), server(M);
	voted(N, T, C)@next, vote(C, T, N)@async :- ask(N, T, C), notin voted(N, T, _);
	votes(N, T, M) :- vote(N, T, M);
	elected(N, T) :- term(N, T), 2 * count<M : votes(N, T, M)> > count<M : server(M)>;
	never("two leaders") :- elected(N, T), elected(M, T), N != M;`

func electionSearch(t *testing.T, guess sample.Guess, nodes ...string) *Search {
	t.Helper()
	parsed, diagnostics := dedalus.ParseString("election.ded", `role server = "`+strings.Join(nodes, `", "`)+`";`+election)
	if parsed == nil {
		t.Fatal(diagnostics)
	}
	o := sentset.Options{Nodes: nodes, Spec: failure.Spec{}}
	p, err := parsed.Datalog().WithFaults(o.Nodes, o.Spec)
	if err != nil {
		t.Fatal(err)
	}
	model, err := sentset.New(p, o)
	if err != nil {
		t.Fatal(err)
	}
	sampler, err := sample.New(t.Context(), model, sample.Options{Symmetry: guess, MaxValues: 10})
	if err != nil {
		t.Fatal(err)
	}
	return New(sampler)
}

// unimplied returns the index of a clause of one invariant that another does not imply, or -1. It
// uses neither the solver of the search nor symmetry.
func unimplied(t *testing.T, tuples int, premise, conclusion check.Invariant) int {
	t.Helper()
	sat := solvers.New(solvers.Gini)
	var latches []solvers.Literal
	for range tuples {
		latches = append(latches, sat.NewVar())
	}
	encode := func(inv check.Invariant) (clauses [][]solvers.Literal) {
		literals := map[int]solvers.Literal{}
		for i, set := range inv.Sets {
			some := sat.NewVar()
			literals[i+1], literals[-i-1] = some, -some
			definition := []solvers.Literal{-some}
			for _, tuple := range set {
				sat.Add(some, -latches[tuple])
				definition = append(definition, latches[tuple])
			}
			sat.Add(definition...)
		}
		clauses = make([][]solvers.Literal, len(inv.Clauses))
		for i, clause := range inv.Clauses {
			for _, n := range clause {
				clauses[i] = append(clauses[i], literals[n])
			}
		}
		return clauses
	}
	for _, clause := range encode(premise) {
		sat.Add(clause...)
	}
	for i, clause := range encode(conclusion) {
		for k := range clause {
			clause[k] = -clause[k]
		}
		satisfiable, err := sat.Solve(t.Context(), clause...)
		if err != nil {
			t.Fatal(err)
		}
		if satisfiable {
			return i
		}
	}
	return -1
}

func TestDroppingImpliedLemmasKeepsTheInvariant(t *testing.T) {
	for _, guess := range []sample.Guess{sample.FromRules, sample.NoSymmetry} {
		s := electionSearch(t, guess, "a", "b", "c")
		kept, err := s.Prove(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		needed, _ := s.survey()
		all, system := s.export(needed), s.sampler.System
		if len(kept.Clauses) >= len(all.Clauses) {
			t.Errorf("symmetric=%v: Prove kept %d of %d clauses; want fewer", guess, len(kept.Clauses), len(all.Clauses))
		}
		if i := unimplied(t, len(system.Latches), kept.Invariant, all.Invariant); i >= 0 {
			t.Errorf("symmetric=%v: the kept clauses do not imply the dropped clause %d", guess, i)
		}
		if i := unimplied(t, len(system.Latches), all.Invariant, kept.Invariant); i >= 0 {
			t.Errorf("symmetric=%v: the clauses of the search do not imply the kept clause %d", guess, i)
		}
		if err := check.Check(t.Context(), system, kept.Invariant); err != nil {
			t.Errorf("symmetric=%v: Check of the kept clauses = %v; want nil", guess, err)
		}
		if unimplied(t, len(system.Latches), check.Invariant{}, kept.Invariant) < 0 {
			t.Errorf("symmetric=%v: the empty invariant implies the kept clauses", guess)
		}
	}
}
