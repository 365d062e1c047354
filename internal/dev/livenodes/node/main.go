// Node runs a program of package livenodes. The variant "spin" never blocks.
package main

import (
	"context"
	"log"
	"os"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"

	"molly/internal/dev/livenodes"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: node WORKLOAD VARIANT")
	}
	for i := 0; os.Args[2] == "spin"; i++ {
	}
	if err := livenodes.Serve(context.Background(), maelstrom.NewNode(), os.Args[1], os.Args[2]); err != nil {
		log.Fatal(err)
	}
}
