package livecmd

import (
	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/internal/live/build"
)

// Build returns molly build.
func Build(t *cli.Tool) *cobra.Command {
	var o build.Options
	c := &cobra.Command{
		Use:   "build [PACKAGE…] [-- GO-BUILD-FLAG…]",
		Short: "Compile Go programs for the deterministic simulator",
		Long: `Compile each main package to a WebAssembly module NAME.wasm, whose sockets, files and clock are
simulated. The source is not changed. molly live --simulate runs the modules in place of the
programs of a cluster file. The guide is docs/simulator.md.

Exit codes: 0 success, 2 a package or the toolchain is not supported, 130 interrupted.`,
		Example: `  molly build ./cmd/server ./cmd/client
  molly build -o bin ./cmd/... -- -tags purego`,
		RunE: func(c *cobra.Command, args []string) error {
			if o.Packages = args; c.ArgsLenAtDash() >= 0 {
				o.Packages, o.Flags = args[:c.ArgsLenAtDash()], args[c.ArgsLenAtDash():]
			}
			if len(o.Packages) == 0 {
				o.Packages = []string{"."}
			}
			out := &console{stderr: t.Stderr}
			o.Warn = func(text string) { out.printf("warning: %s\n", text) }
			out.showProgress("compiling; the first build includes the standard library")
			files, err := build.Run(t.Context(), o)
			out.printf("")
			for _, file := range files {
				t.Printf("wrote %s\n", file)
			}
			return err
		},
	}
	c.Flags().StringVarP(&o.Output, "output", "o", ".", "write the modules to a directory, or one to a `file`.wasm")
	return c
}
