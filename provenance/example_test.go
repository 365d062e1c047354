package provenance_test

import (
	"context"
	"fmt"
	"log"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/protocols"
	"molly/provenance"
)

// Explain why a broadcast does not reach b if one message is lost.
func Example() {
	ctx := context.Background()
	p, diagnostics := dedalus.Loader{Library: protocols.Library()}.Load("delivery/simple")
	if p == nil {
		log.Fatal(diagnostics)
	}
	evaluator, err := eval.New(p.Datalog(), []string{"a", "b", "c"}, eval.Options{})
	if err != nil {
		log.Fatal(err)
	}
	run, err := evaluator.Run(ctx, failure.Spec{EOT: 3, EFF: 2}, failure.NewScenario(failure.Omit("a", "b", 1)))
	if err != nil {
		log.Fatal(err)
	}
	goal, err := provenance.ParseGoal(p.Datalog(), run.EOT(), `post("b", "hello")`)
	if err != nil {
		log.Fatal(err)
	}
	graph, err := provenance.Explain(ctx, run, nil, goal)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(graph.BecauseLost(graph.Roots[0]))
	// Output: the message log from a to b, sent at 1, was lost to the omission O(a,b,1): it would have delivered log("b", "hello") at 2
}
