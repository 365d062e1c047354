package molly_test

import (
	"context"
	"fmt"
	"log"

	"molly"
)

func ExampleProgram_Tolerance() {
	ctx := context.Background()
	program, err := molly.Load(ctx, "delivery/retry")
	if err != nil {
		log.Fatal(err)
	}
	table, err := program.Tolerance(ctx, molly.Options{Crashes: new(0)}, molly.ToleranceOptions{RowTime: -1})
	if err != nil {
		log.Fatal(err)
	}
	for _, name := range []string{"loss", "crashes=1", "skew"} {
		row := table.Row(name)
		fmt.Println(name, row.Verdict)
		if row.Verdict == molly.ToleranceBreaks {
			fmt.Println(row.Decisive().Scenario)
		}
	}
	// Output:
	// loss proved
	// crashes=1 breaks
	// {O(a,b,1), C(a,2)}
	// skew not applicable
}
