package perf_test

import (
	"context"
	"fmt"
	"log"

	"molly/explore/perf"
	"molly/node/sample/randtree"
)

func ExampleAnalyze() {
	system := randtree.System(randtree.Options{Race: true})
	r, err := perf.Analyze(context.Background(), system, perf.Options{Seed: 1, Train: -1})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(r.Verdict, r.Slow.Path[0].Time, r.Slow.Path[0].Activity)
	// Output: slow 10s B waited for timer recover
}
