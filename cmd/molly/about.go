package main

import (
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/base/nearest"
	"molly/internal/front/cli"
	"molly/internal/front/usage"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

// release is set by the linker for a release: -ldflags "-X main.release=1.2.0". Other builds report
// the module version.
var release string

// build returns the version and build information of this executable.
func build() wire.Version {
	info, _ := debug.ReadBuildInfo()
	return wire.NewVersion(info, release)
}

func (t *tool) versionCommand() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "version",
		Short: "Print version and build information",
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if asJSON {
				return wire.Encode(&t.Out, build())
			}
			return text.Version(&t.Out, build())
		},
	}
	cli.RegisterJSON(c, &asJSON)
	return c
}

func (t *tool) schemaCommand() *cobra.Command {
	return &cobra.Command{
		Use:       "schema [COMMAND]",
		Short:     "Print the JSON Schema of --json output",
		Args:      cobra.MaximumNArgs(1),
		ValidArgs: wire.Commands(),
		RunE: func(_ *cobra.Command, args []string) error {
			command, known := strings.Join(args, ""), wire.Commands()
			if command != "" && !slices.Contains(known, command) {
				return usageError("no JSON schema for %s%s\nCommands with a schema: %s",
					text.Quote(command), nearest.Question(nearest.Word(command, known)), strings.Join(known, ", "))
			}
			schema, err := wire.JSONSchema(command)
			t.Out.Write(schema)
			return err
		},
	}
}

// manCommand is hidden, because it is only needed to build a release.
func (t *tool) manCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "man DIR",
		Short:  "Write man pages to a directory",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE:   func(c *cobra.Command, args []string) error { return usage.WriteManPages(args[0], c.Root()) },
	}
}

func (t *tool) completionCommand() *cobra.Command {
	return &cobra.Command{
		Use:       "completion bash|zsh|fish|powershell",
		Short:     "Generate a shell completion script",
		ValidArgs: []string{"bash", "zsh", "fish", "powershell"},
		Args:      cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		RunE: func(c *cobra.Command, args []string) error {
			root := c.Root()
			return map[string]func() error{
				"bash":       func() error { return root.GenBashCompletionV2(&t.Out, true) },
				"zsh":        func() error { return root.GenZshCompletion(&t.Out) },
				"fish":       func() error { return root.GenFishCompletion(&t.Out, true) },
				"powershell": func() error { return root.GenPowerShellCompletionWithDesc(&t.Out) },
			}[args[0]]()
		},
	}
}
