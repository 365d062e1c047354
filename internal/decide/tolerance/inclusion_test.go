package tolerance

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/spec/implies"
)

// chatter sends two messages in round 1 and one in round 2. A run is the times at which they arrive.
const chatter = `// molly: nodes=a,b eot=5 eff=3
m("b", 1)@async :- now("a", 1);
m("b", 2)@async :- now("a", 1);
m("b", 3)@async :- now("a", 2);
never(N) :- m(N, 4);
`

// arrivals returns the runs of chatter under a failure model, by the reference evaluator.
func arrivals(t *testing.T, spec failure.Spec) map[string]bool {
	source, o := load(t, chatter)
	p, err := source.Datalog().WithChoices(t.Context(), o.Nodes, spec)
	if err != nil {
		t.Fatal(err)
	}
	spec.Inputs = p.Choices()
	p = p.WithPool(spec)
	m, _ := p.Lookup("m")
	runs := map[string]bool{}
	for scenario := range spec.Each(o.Nodes) {
		run, err := naive.Run(p, o.Nodes, spec, scenario)
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		for time := 1; time <= 4; time++ {
			for n := range int64(3) {
				fmt.Fprint(&text, run.Holds(m, time, []datalog.Value{datalog.String("b"), datalog.Int(n + 1)}), " ")
			}
		}
		runs[text.String()] = true
	}
	return runs
}

func TestInclusionAgreesWithEnumeration(t *testing.T) {
	runs := map[failure.Spec]map[string]bool{}
	for _, spec := range []failure.Spec{
		{NoLoss: true}, {}, {NoLoss: true, Delay: 1}, {NoLoss: true, Delay: 2}, {NoLoss: true, Delay: 2, FIFO: true},
		{NoLoss: true, Twice: true}, {Delay: 1, Twice: true}, {NoLoss: true, Crashes: 1},
		{NoLoss: true, Async: true},
	} {
		for _, limit := range []int{0, 1, 2} {
			spec.EOT, spec.EFF, spec.MaxFaults, spec.Lossy, spec.Crashable = 4, 3, limit, "a->b", "a"
			if spec.Async {
				spec.EOT, spec.EFF = 5, 5
			}
			runs[spec] = arrivals(t, spec)
		}
	}
	claims := 0
	for wide := range runs {
		for narrow := range runs {
			if !includes(implies.Program{Nodes: []string{"a", "b"}}, &Row{Spec: wide}, &Row{Spec: narrow}) {
				continue
			}
			claims++
			missing := maps.Clone(runs[narrow])
			maps.DeleteFunc(missing, func(run string, _ bool) bool { return runs[wide][run] })
			if len(missing) > 0 {
				t.Errorf("%v lacks %d runs of %v", wide, len(missing), narrow)
			}
		}
	}
	if claims < 3*len(runs) {
		t.Errorf("only %d inclusions among %d failure models", claims, len(runs))
	}
}
