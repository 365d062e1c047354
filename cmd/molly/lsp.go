package main

import (
	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/internal/front/lsp"
	"molly/internal/front/process"
)

func (t *tool) lspCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "lsp",
		Short: "Run the language server",
		Args:  cobra.NoArgs,
		RunE:  func(c *cobra.Command, _ []string) error { return t.lsp(c) },
		// The memory limit applies to each evaluation, not to the session.
		PersistentPreRunE: func(*cobra.Command, []string) error { return nil },
	}
	c.Flags().Bool("stdio", true, "use standard input and output (always on; accepted for editor compatibility)")
	process.MemoryFlag(c)
	return c
}

// lsp serves one session. The protocol requires exit code 1 if the client exits without a shutdown
// request.
func (t *tool) lsp(c *cobra.Command) error {
	limits, err := process.LimitsOf(c)
	if err != nil {
		return err
	}
	err = lsp.Serve(t.Context(), t.Stdin, t.Stdout, lsp.Options{Version: build().Version, Docs: docs, Memory: limits.Memory})
	if err == lsp.ErrNoShutdown {
		return cli.Exit(1, err.Error())
	}
	return err
}
