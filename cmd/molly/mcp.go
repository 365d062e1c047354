package main

import (
	"time"

	"github.com/spf13/cobra"

	"molly/internal/front/process"
	"molly/mcp"
)

func (t *tool) mcpCommand() *cobra.Command {
	c := &cobra.Command{
		Use:               "mcp",
		Short:             "Run the Model Context Protocol server",
		Args:              cobra.NoArgs,
		PersistentPreRunE: func(*cobra.Command, []string) error { return nil }, // limits apply to each call, not to the server
	}
	c.Flags().Duration("timeout", time.Minute, "default `time` limit for each call")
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
