package verify

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/verify/internal/exclusion"
)

// learnedSearch evaluates a program with learning in every round. It returns nil at a size limit.
func learnedSearch(t *testing.T, p *datalog.Program, o Options) *search {
	o.satSweepAlways = true
	s, err := newSearch(t.Context(), p, o, eval.Options{MaxFacts: 100_000, SkipObservers: true})
	if err != nil {
		t.Fatal(err)
	}
	s.rounds.check = true
	free, err := s.begin()
	if err != nil || s.ground(free) != nil {
		return nil
	}
	return s
}

// The exclusions that the learner proves imply exactly the pairs of literals that no run has had so far.
func TestExclusionsAgreeWithEnumeration(t *testing.T) {
	n, exclusive := *programs/volume.Tiered(20, 5, 5), 0
	for i := range n {
		task := randprog.NewTask(rand.New(rand.NewPCG(*seed+uint64(i), 60)), randprog.Options{}, 500)
		s, ok := groundedSearch(t, task, Options{Spec: task.Spec, Nodes: task.Nodes, MaxFacts: 100_000})
		if !ok {
			continue
		}
		c, spec := s.space.Circuit, s.options.Spec
		var runs []*circuit.Lanes
		for part := range slices.Chunk(slices.Collect(spec.Each(task.Nodes)), circuit.LaneCount) {
			runs = append(runs, circuit.NewLanes(part))
			c.Simulate(runs[len(runs)-1])
		}
		together := func(a, b circuit.Lit) bool {
			return slices.ContainsFunc(runs, func(l *circuit.Lanes) bool { return l.Holds(a)&l.Holds(b) != 0 })
		}
		q, implies := hazard.NewSearch(c, spec, task.Nodes, solver.CDCL), implications{}
		both := func(ctx context.Context, a, b circuit.Lit) (failure.Scenario, bool, error) {
			sc, found, err := q.Both(ctx, a, b)
			if v := c.Evaluate(sc); found != together(a, b) || (found && !(v.Holds(a) && v.Holds(b))) {
				t.Fatalf("Both returned %v, %t\n%s", sc, found, task)
			}
			if !found {
				implies[a], implies[b] = append(implies[a], b.Not()), append(implies[b], a.Not())
			}
			return sc, found, err
		}
		x, seen := learning{learner: exclusion.NewLearner(c, spec, task.Nodes, both)}, map[[2]int]bool{}
		for x.time = 1; x.time <= spec.EOT; x.time++ {
			state := x.state(&s.space.Lineage)
			if err := x.learner.Round(t.Context(), x.time, state); err != nil {
				t.Fatal(err)
			}
			for j := range 2 * len(state) {
				a := state[j/2] ^ circuit.Lit(j%2)
				implied := implies.closure(a)
				for k := range j &^ 1 {
					switch b := state[k/2] ^ circuit.Lit(k%2); {
					case seen[[2]int{j, k}] || together(a, b):
						seen[[2]int{j, k}] = true
					case a.Node() == 0 || b.Node() == 0:
					case !implied[b.Not()]:
						t.Fatalf("time %d: no exclusion of %v and %v\n%s", x.time, x.tuples[j/2], x.tuples[k/2], task)
					default:
						exclusive++
					}
				}
			}
		}
	}
	t.Logf("%d exclusions in %d programs", exclusive, n)
	if exclusive < n {
		t.Error("too few exclusions were compared")
	}
}

type implications map[circuit.Lit][]circuit.Lit

func (g implications) closure(l circuit.Lit) map[circuit.Lit]bool {
	reached := map[circuit.Lit]bool{}
	for queue := []circuit.Lit{l}; len(queue) > 0; queue = queue[1:] {
		if !reached[queue[0]] {
			reached[queue[0]] = true
			queue = append(queue, g[queue[0]]...)
		}
	}
	return reached
}

// Learning changes no counterexample, and the exclusions that later solvers get hold in all runs.
func TestLearningChangesNothing(t *testing.T) {
	n, compared := *programs/volume.Tiered(66, 25, 25), map[bool]int{}
	for i := range n {
		source := randomQueueProgram(rand.New(rand.NewPCG(*seed+uint64(i), 61)))
		p, _ := dedalus.ParseString("queue.ded", source)
		setting, err := p.Setting(dedalus.Settings{})
		if err != nil {
			t.Fatal(err)
		}
		o := Options{Spec: setting.Spec, Nodes: setting.Nodes, Solver: solver.CDCL}
		s := learnedSearch(t, p.Datalog(), o)
		if s == nil || s.satSweep.learning.time == 0 {
			t.Fatalf("nothing was learned:\n%s", source)
		}
		if r := s.space.Circuit.Reduction(); r != nil {
			plain := hazard.NewSearch(r.Reduced, s.options.Spec, o.Nodes, solver.CDCL)
			for _, pair := range r.Exclusions {
				if sc, found, _ := plain.Both(t.Context(), pair[0], pair[1]); found {
					t.Fatalf("%v violates an exclusion:\n%s", sc, source)
				}
			}
		}
		got, found, err := s.firstOfAll()
		want, plainErr := Verify(t.Context(), p.Datalog(), o)
		if err != nil || plainErr != nil {
			t.Fatal(err, plainErr)
		}
		if found != (want.Kind == Counterexample) || (found && got.Compare(want.Findings[0].Scenario) != 0) {
			t.Fatalf("got %v, %t; want %v:\n%s", got, found, want.Findings, source)
		}
		compared[found]++
	}
	t.Logf("%d violated, %d certified", compared[true], compared[false])
	if n >= 6 && min(compared[true], compared[false]) == 0 {
		t.Error("only one verdict was compared")
	}
}

func TestForecast(t *testing.T) {
	for name, test := range map[string]struct {
		totals []meter.Work
		want   meter.Work
	}{
		"too few rounds": {[]meter.Work{100, 1000, 10_000}, 0},
		"linear":         {[]meter.Work{1000, 2000, 3000, 4000, 5000}, 0},
		"exponential":    {[]meter.Work{1, 10, 100, 400, 1400}, 2000 + 4000},
		"one hard query": {[]meter.Work{1, 2, 3, 4, 1_000_000}, 16 + 32},
	} {
		if got := (&learning{work: test.totals}).forecast(2); got != test.want {
			t.Errorf("%s: got %d, want %d", name, got, test.want)
		}
	}
}
