package main

import (
	"context"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/worktrace"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
	"molly/internal/front/livecmd"
	"molly/internal/front/process"
	"molly/internal/front/target"
	"molly/internal/front/terminal"
	"molly/internal/output/sariflog"
	"molly/internal/output/text"
	"molly/protocols"
)

// tool is one invocation of molly.
type tool struct {
	cli.Tool
	style text.Style       // of standard output
	args  []string         // the command line
	trace *worktrace.Trace // of the searches; nil unless the command reports them
	// suggestsRanges means that the command would accept ranges, but has none.
	suggestsRanges bool
	// refutation is the status of a search that has a counterexample, which the progress display shows.
	refutation atomic.Pointer[string]
}

func newTool(p *process.Process) *tool {
	about := sariflog.Tool{Version: build().Version, Docs: docs, Shipped: isBundled}
	t := &tool{Process: p, About: about, PanicHint: howToReport}
	t.style = text.Style{Colour: t.Colour(), Boxes: terminal.Dynamic(p.Stdout), Width: terminal.Width(p.Stdout)}
	return t
}

// run runs a command line and returns the exit code.
func run(args []string, stdin io.Reader, stdout, stderr io.Writer) (code int) {
	t := newTool(process.New("molly", stdin, stdout, stderr))
	t.args = bareTwice(args)
	return t.Run(func(context.Context) int {
		return t.Execute(t.rootCommand(), t.args, classify)
	}, t.Abandon)
}

// rootCommand returns the tree of commands that t.args can reach.
func (t *tool) rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use:               "molly",
		Short:             "Find the faults that break a distributed protocol, or prove that none do",
		Version:           build().Version,
		SilenceUsage:      true,
		SilenceErrors:     true,
		Args:              flagvalue.Unknown,
		RunE:              func(c *cobra.Command, _ []string) error { return c.Help() },
		PersistentPreRunE: func(c *cobra.Command, _ []string) error { return t.Bound(c) },
		DisableAutoGenTag: true,

		SuggestionsMinimumDistance: 2,
	}
	root.SetVersionTemplate("molly {{.Version}}\n")
	root.SetGlobalNormalizationFunc(normalizeFlag)
	root.SetFlagErrorFunc(t.flagError)
	help := t.helpCommand(root)
	describe(help)
	root.SetHelpCommand(help)
	t.addCommands(root)
	describe(root)
	groupHelp(root)
	flagvalue.Arguments(root, isError[*cli.Outcome])
	adviseOnFiles(root)
	return root
}

// quickCommands builds the commands that usually finish in milliseconds, by name.
var quickCommands = map[string]func(*tool) *cobra.Command{
	"check":             (*tool).checkCommand,
	"check-certificate": (*tool).checkCertificateCommand,
	"compile":           (*tool).compileCommand,
	"count":             (*tool).countCommand,
	"coverage":          (*tool).coverageCommand,
	"draw":              (*tool).drawCommand,
	"explain":           (*tool).explainCommand,
	"fmt":               (*tool).fmtCommand,
	"hazard":            (*tool).hazardCommand,
	"lint":              (*tool).lintCommand,
	"prove":             (*tool).proveCommand,
	"run":               (*tool).runCommand,
	"tolerance":         (*tool).toleranceCommand,
	"verify":            (*tool).verifyCommand,
	"version":           (*tool).versionCommand,
}

func (t *tool) addCommands(root *cobra.Command) {
	// Building all commands takes longer than verifying a small spec.
	if len(t.args) > 0 && quickCommands[t.args[0]] != nil {
		root.AddCommand(quickCommands[t.args[0]](t))
		return
	}
	for _, name := range slices.Sorted(maps.Keys(quickCommands)) {
		root.AddCommand(quickCommands[name](t))
	}
	root.AddCommand(
		t.reportCommand(), t.repairCommand(), t.sweepCommand(), t.reproCommand(), t.testCommand(),
		t.newCommand(), t.watchCommand(), t.mcpCommand(), t.lspCommand(), t.playgroundCommand(),
		t.protocolsCommand(), t.schemaCommand(), t.completionCommand(), t.manCommand(),
	)
	mergers := map[string]command.Merger{"live": livecmd.Merge, "test": mergeTests}
	t.nodeCommands().WithMergers(mergers).Mount(root)
	root.AddCommand(livecmd.Command(&t.Tool), livecmd.Maelstrom(&t.Tool), livecmd.Build(&t.Tool),
		livecmd.Simulate(&t.Tool))
}

func (t *tool) nodeCommands() *command.Set {
	return command.New(&t.Tool, livecmd.Resolver{Resolver: target.Resolver{Tool: &t.Tool}}).
		WithLive(livecmd.NewTraces(&t.Tool))
}

// normalizeFlag accepts the prototype's spellings --EOT and --EFF.
func normalizeFlag(_ *pflag.FlagSet, name string) pflag.NormalizedName {
	switch name {
	case "EOT", "EFF":
		name = strings.ToLower(name)
	}
	return pflag.NormalizedName(name)
}

// docs is the URL of the documentation, with a trailing slash. The linker sets it for a release:
// -ldflags "-X main.docs=https://…/docs/".
var docs string

// isBundled reports whether a name refers to a bundled protocol and not to a file on disk.
func isBundled(file string) bool {
	if _, err := os.Stat(file); err == nil {
		return false
	}
	_, err := fs.Stat(protocols.Library(), file)
	return err == nil
}
