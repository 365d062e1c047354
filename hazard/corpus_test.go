package hazard_test

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/dev/corpus"
	"molly/internal/dev/randprog"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// TestCorpus compares the size of SAT queries and the number of solver calls with testdata/corpus.
// Bisection, lower bounds, folding and symmetry breaking change no result, so only these counts show
// that they work. They use gini, whose version is fixed. After an intended change, run the test with
// -update and check that the counts have not grown.
//
// A query names an operation on the violations of the program's invariant; see searchWork. With
// "reduced", the search uses the circuit that mutual exclusions have simplified. With "symmetric",
// it breaks the symmetry of all nodes but the first; whether they are symmetric does not matter here.
func TestCorpus(t *testing.T) {
	corpus.Run(t, "testdata/corpus/*.txtar", *update, func(name, source string) (corpus.Answer, error) {
		task, err := randprog.ParseTask(name, source)
		return func(query string) (string, error) {
			space, err := spaceFor(task, query)
			if err != nil {
				return "", err
			}
			return searchWork(space, query)
		}, err
	})
}

func spaceFor(task randprog.Task, query string) (*eval.Space, error) {
	options := eval.Options{SkipObservers: true, MaxFacts: 100_000}
	if strings.Contains(query, "reduced") {
		options.SATSweep.Always = true
		options.SATSweep.Ask = func(*circuit.Circuit, failure.Spec, []string) satsweep.Question {
			return func(context.Context, []circuit.Lit) (failure.Scenario, bool, error) {
				return nil, false, satsweep.ErrUndecided
			}
		}
	}
	e, err := eval.New(task.Program, task.Nodes, options)
	if err != nil {
		return nil, err
	}
	return e.Space(context.Background(), task.Spec)
}

// violations returns the condition of each never tuple, and of each pre tuple without its post.
func violations(space *eval.Space) (cases []circuit.Lit) {
	p, eot := space.Program(), space.EOT()
	for time := 1; p.Never != datalog.NoRelation && time <= eot; time++ {
		for _, f := range space.At(p.Never, time) {
			cases = append(cases, space.Lit(f))
		}
	}
	if p.Pre == datalog.NoRelation {
		return cases
	}
	for _, pre := range space.At(p.Pre, eot) {
		l := space.Lit(pre)
		if post, ok := space.Find(p.Post, eot, space.Args(pre)); ok {
			l = space.Circuit.And(l, space.Lit(post).Not())
		}
		cases = append(cases, l)
	}
	return cases
}

func searchWork(space *eval.Space, query string) (string, error) {
	var b strings.Builder
	ctx, space := context.Background(), space.Fresh()
	operation, _, _ := strings.Cut(query, " ")
	cases, models := violations(space), 0
	violated := space.Circuit.Or(cases...)
	s := hazard.NewSearch(space.Circuit, space.Spec, space.Nodes(), solver.Gini)
	s.Observe(func(failure.Scenario) { models++ })
	report := func(result any) {
		stats := s.Stats()
		fmt.Fprintf(&b, "%v: at least %d faults, %d variables, %d clauses, %d calls, %d models\n",
			result, s.Fewest(), stats.Variables, stats.Clauses, stats.Calls, models)
	}
	if sets := [][]string{space.Nodes()[1:]}; strings.Contains(query, "symmetric") && operation == "smallest" {
		s.Exchangeable(sets)
	} else if strings.Contains(query, "symmetric") {
		s.FirstOfExchangeable(sets)
	}
	if operation != "possible" && operation != "some" {
		s.Require(violated)
	}
	var err error
	switch operation {
	case "best": // the first four minimal counterexamples
		for range 4 {
			best, found, err := s.Best(ctx)
			if !found {
				report("none")
				return b.String(), err
			}
			report(best)
			s.Exclude(best)
		}
	case "smallest", "first", "justify":
		answer, found, err := s.Any(ctx)
		report(found)
		if !found {
			return b.String(), err
		}
		if operation == "justify" {
			for _, width := range []int{0, 2, -1} {
				l := hazard.Justify(space.Circuit, space.Circuit.Evaluate(answer), violated, width)
				fmt.Fprintf(&b, "width %d: %d nodes\n", width, len(space.Circuit.Cone(l)))
			}
			break
		}
		if answer, err = s.Smallest(ctx, answer); err == nil && operation == "first" {
			answer, err = s.First(ctx, answer, cases)
		}
		report(answer)
		return b.String(), err
	case "at-most":
		for faults := range 3 {
			_, found, err := s.AtMost(ctx, faults)
			report(found)
			if err != nil {
				return "", err
			}
		}
	case "ties":
		ties := 0
		err = s.Ties(ctx, func(failure.Scenario) error { ties++; return nil })
		report(ties)
	case "count":
		n, more, err := s.CountFewest(ctx, 5)
		report(fmt.Sprint(n, " more=", more))
		return b.String(), err
	case "possible":
		var possible []bool
		possible, err = s.Possible(ctx, cases)
		report(possible)
	case "some":
		for _, some := range []func(context.Context, []circuit.Lit) (failure.Scenario, bool, error){s.Some, s.SomeInTurn} {
			for _, lits := range [][]circuit.Lit{cases, {violated}, {violated, violated.Not()}} {
				_, found, err := some(ctx, lits)
				report(found)
				if err != nil {
					return "", err
				}
			}
		}
	default:
		err = fmt.Errorf("unknown operation %q", operation)
	}
	return b.String(), err
}
