package provenance_test

import (
	"context"
	"fmt"
	"log"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/provenance"
)

// Node a repeats a broadcast in every round. If a correct node logs it, so must b.
const broadcast = `
	bcast("a", "hello")@1;
	bcast(N, P)@next :- bcast(N, P);
	log(N, P) :- bcast(N, P);
	log(M, P)@async :- bcast(N, P), member(N, M), M != N;
	log(N, P)@next :- log(N, P);

	pre("b", P) :- log(N, P), notin crash(N, N, _), notin crash("b", "b", _);
	post("b", P) :- log("b", P);`

// This is the loop of "Lineage-driven Fault Injection" (Alvaro, Rosen and Hellerstein, SIGMOD 2015), for one
// outcome. It runs the program, turns the lineage of the outcome into a formula, and injects faults that
// satisfy that formula. As in the paper, the formula ignores negation.
func Example_lineageDrivenFaultInjection() {
	ctx := context.Background()
	nodes, spec := []string{"a", "b", "c"}, failure.Spec{EOT: 4, EFF: 2, Crashes: 1}
	source, diagnostics := dedalus.ParseString("broadcast.ded", broadcast)
	if source == nil {
		log.Fatal(diagnostics)
	}
	program := source.Datalog()
	evaluator, err := eval.New(program, nodes, eval.Options{})
	if err != nil {
		log.Fatal(err)
	}
	outcome := []datalog.Value{datalog.String("b"), datalog.String("hello")}
	formulas := circuit.New()
	hypotheses := hazard.NewSearch(formulas, spec, nodes, solver.CDCL)

	var faults failure.Scenario // the first run has none
	for found := true; found; {
		// The forward step: run the program under these faults.
		run, err := evaluator.Run(ctx, spec, faults)
		if err != nil {
			log.Fatal(err)
		}
		_, required := run.Find(program.Pre, spec.EOT, outcome)
		goal, holds := run.Find(program.Post, spec.EOT, outcome)

		// The backward step: the next faults must cut every derivation that a run has shown.
		switch {
		case holds:
			cut := provenance.Clocks(run, []eval.FactID{goal}, spec, provenance.Ignore, formulas)[0]
			fmt.Printf("%v: the outcome holds\n", faults)
			hypotheses.Require(cut)
		case required:
			fmt.Printf("%v: counterexample\n", faults)
			return
		default:
			fmt.Printf("%v: the invariant is vacuous\n", faults)
			hypotheses.Exclude(faults)
		}
		if faults, found, err = hypotheses.Best(ctx); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println("no hypothesis is left")
	// Output:
	// {}: the outcome holds
	// {C(a,1)}: the invariant is vacuous
	// {O(a,b,1), C(a,2)}: counterexample
}
