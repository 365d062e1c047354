// Package host turns a system of Go nodes into a program with molly's node commands: debug, step,
// trace, fuzz, minimize, explore, replay, perf and merge.
// Flags, output formats and exit codes are molly's.
//
//	func main() {
//		host.Main(host.Target{Name: "lock", System: func() (*node.System, error) { return lock.System(lock.Options{}), nil }})
//	}
package host

import (
	"context"
	"flag"
	"io"
	"os"
	"runtime/debug"

	"github.com/spf13/cobra"

	"molly/explore/fuzz"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/usage"
	"molly/node"
)

// Target describes the system that a program runs.
type Target struct {
	Name  string // of the program
	About string // a one-line description
	// Flags registers the flags that System reads; nil: there are none. If one takes the name of
	// a built-in flag such as --timeout or --json, the built-in flag becomes --molly-NAME. A command's
	// core flags, such as --seed and --runs of fuzz, keep their meaning.
	Flags func(*flag.FlagSet)
	// System builds the system after the flags are parsed. It is called again when the flags
	// change, for example for another trace, so a system must not read them after it is built.
	System func() (*node.System, error)
	// Commands are the client command types that the debugger offers.
	Commands []string
	// Plan is the default fuzzing plan.
	Plan fuzz.Plan
}

// Main runs the command line and exits. Ctrl-C and SIGTERM cancel the command.
func Main(t Target) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400) // executions are small and short-lived: 1.6 times as many events a second, for 40 MB
	}
	ctx, stop := process.Interruptible(context.Background())
	code := Run(ctx, t, os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// Run runs a command line and returns the exit code. It returns soon after ctx ends or a resource
// limit is exceeded, even if a node is still blocked.
func Run(ctx context.Context, t Target, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	tool := &cli.Tool{
		Process:   process.New(t.Name, stdin, stdout, stderr),
		PanicHint: "The stack shows whether the panic is in this program or in molly.",
	}
	root := rootCommand(tool, t)
	execute := func(context.Context) int { return tool.Execute(root, args, cli.Classify) }
	return tool.Supervise(ctx, execute, tool.Abandon)
}

func rootCommand(tool *cli.Tool, t Target) *cobra.Command {
	root := &cobra.Command{
		Use: t.Name, Short: t.About, SilenceUsage: true, SilenceErrors: true, Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	root.CompletionOptions.DisableDefaultCmd = true
	root.SetFlagErrorFunc(flagvalue.Foreign{}.Mistake)
	usage.Install(root)
	set := command.New(tool, &resolver{target: t})
	root.PersistentFlags().AddFlagSet(set.TargetFlags())
	for _, c := range set.Commands() {
		root.AddCommand(wrap(tool, c, set.TargetFlags()))
	}
	return root
}
