package satsweep

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/corpus"
	"molly/internal/dev/randprog"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// TestDistribution compares the simulated scenarios with testdata. They change no result, but a
// poor distribution leaves more candidates to the solver. The query "drawn" describes the initial
// scenarios, and "neighbors" those derived from a model of the solver.
func TestDistribution(t *testing.T) {
	corpus.Run(t, "testdata/*.txtar", *update, func(name, source string) (corpus.Answer, error) {
		task, err := randprog.ParseTask(name, source)
		return func(query string) (string, error) {
			s := newSampler(task.Spec, task.Nodes)
			var list []failure.Scenario
			for range 300 {
				sc := s.scenario()
				if query == "neighbors" {
					sc = s.neighbor(sc)
				}
				list = append(list, sc)
			}
			return describeScenarios(list), nil
		}, err
	})
}

func describeScenarios(list []failure.Scenario) string {
	distinct, empty := map[string]bool{}, 0
	byKind, byTime, byNode := map[string]int{}, map[int]int{}, map[string]int{}
	for _, sc := range list {
		distinct[sc.String()] = true
		if len(sc) == 0 {
			empty++
		}
		for _, f := range sc {
			byKind[f.Kind.Flag()]++
			byTime[f.Time]++
			byNode[strings.TrimSuffix(f.Node+">"+f.To, ">")]++
		}
	}
	return fmt.Sprintf("%d distinct, %d empty\nkinds %v\ntimes %v\nnodes %v\n", len(distinct), empty, byKind, byTime, byNode)
}

// Models of the solver are kept in full lanes, and the oldest lanes give way to new ones.
func TestLearnedLanesAreBounded(t *testing.T) {
	c, spec := circuit.New(), failure.Spec{EOT: 9, EFF: 9}
	lost := c.Var(failure.Omit("a", "b", 1))
	p := &patterns{sampler: newSampler(spec, []string{"a", "b"}), circuit: c}
	const modelsPerLanes = circuit.LaneCount / neighbors
	var filled []*circuit.Lanes
	for i := 1; i <= (learnedLanes+2)*modelsPerLanes; i++ {
		lanes := p.learn(t.Context(), failure.NewScenario(failure.Omit("a", "b", 1)))
		if holds := lanes.Holds(lost); holds&1 == 0 || (holds == 1<<circuit.LaneCount-1 && i == 1) {
			t.Fatalf("the model and its neighbors have the fault in %b", holds)
		}
		if i%modelsPerLanes == 0 {
			filled = append(filled, p.learned[len(p.learned)-1])
		}
		if want := filled[max(0, len(filled)-learnedLanes):]; !slices.Equal(p.learned, want) {
			t.Fatalf("after %d models there are %d lanes, want the latest %d", i, len(p.learned), len(want))
		}
	}
	if alwaysFalse(p.learned[len(p.learned)-1:], lost) {
		t.Error("new lanes are not simulated")
	}
	later := c.And(lost, c.Var(failure.Omit("b", "a", 2)).Not())
	_ = p.Simulate(t.Context())
	if alwaysFalse(p.learned, later) || len(p.drawn) != drawnLanes || p.drawn[0].Holds(lost)&1 != 0 {
		t.Errorf("%d drawn lanes; new nodes must be simulated, and the first scenario has no faults", len(p.drawn))
	}
}
