package main

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"molly/eval"
	"molly/internal/front/process"
)

// checkBounds rejects limit flags that were set to less than 1.
func checkBounds(c *cobra.Command) error {
	for _, name := range []string{"max-executions", "max-facts", "limit", "depth", "steps", "max-nodes", "max-values", "effort"} {
		f := c.Flags().Lookup(name)
		if f == nil || !f.Changed {
			continue
		}
		if n, err := strconv.Atoi(f.Value.String()); err != nil || n < 1 {
			return usageError("--%s %s: must be at least 1", name, f.Value)
		}
	}
	return nil
}

// registerSizeLimits adds --max-facts and --max-memory.
func registerSizeLimits(c *cobra.Command, limit *int) {
	process.MemoryFlag(c)
	c.Flags().IntVar(limit, "max-facts", 0, fmt.Sprintf("stop after deriving `N` facts (default %d)", eval.DefaultMaxFacts))
}
