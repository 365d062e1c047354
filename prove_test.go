package molly_test

import (
	"context"
	"fmt"
	"log"

	"molly"
	"molly/verify/prove"
)

func ExampleProgram_Prove() {
	ctx := context.Background()
	program, err := molly.Load(ctx, "delivery/ack")
	if err != nil {
		log.Fatal(err)
	}
	result, err := program.Prove(ctx, molly.Options{Delay: new(1)}, prove.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(result.Verdict, "with recovery time", result.Recovery)
	// Output: proved with recovery time 2
}
