package main

import (
	"time"

	"github.com/spf13/cobra"

	"molly/internal/front/process"
	"molly/mcp"
)

// callTimeout leaves time to deliver a partial result to a client of the TypeScript SDK, which
// abandons a request after 60 seconds.
const callTimeout = 50 * time.Second

func (t *tool) mcpCommand() *cobra.Command {
	c := &cobra.Command{
		Use:               "mcp",
		Short:             "Run the Model Context Protocol server",
		Args:              cobra.NoArgs,
		PersistentPreRunE: func(*cobra.Command, []string) error { return nil }, // limits apply to each call, not to the server
	}
	c.Flags().Duration("timeout", callTimeout, "default `time` limit for each call")
	process.MemoryFlag(c)
	c.RunE = func(*cobra.Command, []string) error {
		limits, err := process.LimitsOf(c)
		if err != nil {
			return err
		}
		return mcp.Serve(c.Context(), t.Stdin, t.Stdout, mcp.Options{Version: build().Version, Time: limits.Time, Memory: limits.Memory})
	}
	return c
}
