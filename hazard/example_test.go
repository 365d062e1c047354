package hazard_test

import (
	"context"
	"fmt"
	"log"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// Node a sends a message to b directly, and also through c. Find the fewest losses that cut both routes.
func Example() {
	c := circuit.New()
	lost := func(from, to string, time int) circuit.Lit { return c.Var(failure.Omit(from, to, time)) }
	search := hazard.NewSearch(c, failure.Spec{EOT: 3, EFF: 3}, []string{"a", "b", "c"}, solver.CDCL)
	search.Require(c.And(lost("a", "b", 1), c.Or(lost("a", "c", 1), lost("c", "b", 2))))
	cut, found, err := search.Best(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(found, cut)
	// Output: true {O(a,b,1), O(a,c,1)}
}
