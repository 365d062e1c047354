package machine

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// recursion prepares one step of some rules on the edges of a graph.
func recursion(t *testing.T, rules string, edges [][2]int) (s *Stepper, given database) {
	t.Helper()
	source, problems := dedalus.ParseString("spec.ded", `edge("a", 0, 0)@1;`+rules)
	if source == nil {
		t.Fatal(problems.Errors())
	}
	p := source.Datalog()
	var list []*datalog.Rule
	for _, r := range p.Rules {
		list = append(list, &r)
	}
	m, phase, _, err := CompilePhases(p, list, nil)
	if err != nil {
		t.Fatal(err)
	}
	var tuples [][]datalog.Value
	for _, e := range edges {
		tuples = append(tuples, []datalog.Value{datalog.String("a"), datalog.Int(int64(e[0])), datalog.Int(int64(e[1]))})
	}
	edge, _ := p.Lookup("edge")
	given = make(database, m.relations)
	given[edge] = m.SetOf(tuples...)
	return m.NewStepper(phase), given
}

func path(vertices int) (edges [][2]int) {
	for i := range vertices - 1 {
		edges = append(edges, [2]int{i, i + 1})
	}
	return edges
}

const closure = `p(N, X, Y) :- edge(N, X, Y); p(N, X, Z) :- p(N, X, Y), edge(N, Y, Z);`

func TestSemiNaiveAgreesWithNaive(t *testing.T) {
	programs := []string{
		closure,
		`p(N, X, Y) :- edge(N, X, Y); p(N, X, Z) :- p(N, X, Y), p(N, Y, Z);`,
		`p(N, 0) :- edge(N, 0, _); q(N, Y) :- edge(N, X, Y), p(N, X); p(N, Y) :- q(N, X), edge(N, X, Y), notin edge(N, Y, 3);`,
		// q is empty for many passes, and p gains tuples from both premises of one rule.
		`p(N, 0) :- edge(N, 0, _); p(N, Y) :- p(N, X), edge(N, X, Y); q(N, X) :- p(N, X), X > 15;
		 p(N, X + Y) :- q(N, X), p(N, Y), X + Y < 70, Y % 7 == 0;`,
	}
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 0))
		edges := path(20 + r.IntN(20))
		for range r.IntN(4) {
			edges = append(edges, [2]int{r.IntN(40), r.IntN(40)})
		}
		rules := programs[int(seed)%len(programs)]
		s, given := recursion(t, rules, edges)
		if err := s.Apply(given, nil); err != nil {
			t.Fatal(err)
		}
		m, want := s.machine, slices.Clone(given)
		used := m.UsedRules()
		for i := range s.phase.layers {
			m.closeNaively(&s.phase.layers[i].stratum, want, func(r *rule) *Set { return m.derive(r, want) })
		}
		if !slices.Equal(s.Now, []*Set(want)) || used != m.UsedRules() {
			t.Errorf("seed %d: the results differ for %s", seed, rules)
		}
	}
}

// Twice the vertices give four times the tuples. Repeating whole joins would take eight times the effort.
func TestRecursionJoinsOnlyNewTuples(t *testing.T) {
	effort := func(vertices int) int {
		s, given := recursion(t, closure, path(vertices))
		if err := s.Apply(given, nil); err != nil {
			t.Fatal(err)
		}
		return s.machine.Effort()
	}
	if small, large := effort(40), effort(80); large > 5*small {
		t.Errorf("the effort grows from %d to %d", small, large)
	}
}

func TestLongStepFails(t *testing.T) {
	const limit = 10_000
	for _, rules := range []string{closure, `p(N, X) :- edge(N, X, _), edge(N, Y, _), edge(N, Z, _), X + Y + Z < 0;`} {
		s, given := recursion(t, rules, path(200))
		s.MaxEffort = limit
		for steps := 1; steps <= 2; steps++ {
			err := s.Apply(given, nil)
			if effort := s.machine.Effort(); !errors.Is(err, ErrLongStep) || effort > steps*limit*3/2 {
				t.Errorf("%s: got %v after an effort of %d", rules, err, effort)
			}
		}
	}
}

func TestEndlessRecursionFails(t *testing.T) {
	s, given := recursion(t, `p(N, 0) :- edge(N, _, _); p(N, X + 1) :- p(N, X);`, path(2))
	if got, want := fmt.Sprint(s.Apply(given, nil)), "the recursion at spec.ded:1 does not end"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
