package target

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly"
	"molly/dedalus"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
)

// Resolver is the [command.Resolver] of molly.
type Resolver struct{ Tool *cli.Tool }

// Register implements [command.Resolver].
func (Resolver) Register(c *cobra.Command) {
	new(flags).register(c.Flags())
	for _, name := range []string{"define", "role", "eot", "nodes"} {
		flagvalue.Complete(c, name)
	}
	if err := c.MarkFlagDirname("include"); err != nil {
		panic(err)
	}
	c.ValidArgsFunction = flagvalue.CompleteFiles
}

// Replaces implements [command.Resolver].
func (Resolver) Replaces(given command.Settings) bool {
	return given.Has("", "process") || (given.Has("listen") && given.Has("nodes"))
}

// Open implements [command.Resolver].
func (r Resolver) Open(ctx context.Context, own command.Settings, common command.Common) (*command.Target, error) {
	f := flags{options: Options{Common: common, Stdin: r.Tool.Stdin, Tell: r.Tool.Complain}}
	var set pflag.FlagSet
	f.register(&set)
	args, err := own.Assign(&set)
	if err != nil {
		return nil, err
	}
	definitions := slices.Clone(common.SpecDefine)
	for _, x := range own {
		if x.Flag == "define" && !x.Recorded { // the trace of verify --without records its guard as a definition
			definitions = append(definitions, x.Value)
		}
	}
	if err := dedalus.RejectRemoval(definitions...); err != nil {
		return nil, err
	}
	fromTrace := slices.ContainsFunc(own, func(x command.Setting) bool { return x.Recorded })
	if fromTrace && !own.Has(editionFlag) {
		f.options.edition = 1
	}
	f.options.EOT, f.options.Nodes = f.eot.OrNil(), f.nodes.List
	f.options.Define = append(f.options.Define, f.roles.Definitions...)
	t, err := Open(ctx, args, f.options)
	var invalid *molly.LoadError
	switch {
	case errors.As(err, &invalid):
		return nil, &command.SourceError{Err: err, Diagnostics: invalid.Diagnostics}
	case err != nil && len(args) > 0:
		return nil, fmt.Errorf("%s: %w", strings.Join(args, " "), err)
	}
	return t, err
}

// Help implements [command.Resolver].
func (Resolver) Help() command.Help {
	return command.Help{Program: "molly", Examples: examples, Targets: `TARGET is one of:
  a Dedalus program   a file or bundled protocol, run asynchronously with one clock per node
  a sample            ` + strings.Join(sampleNames(), ", ") + `
  processes           one --process flag per node, or --listen (docs/nodes.md)`}
}

var examples = map[string]string{
	"debug": `  molly debug commit/3pc
  molly debug raft --until 'S2.role == "leader"'
  molly debug --process a="python3 node.py" --process b="python3 node.py"`,
	"step": `  echo 'until some log("c", _)' | molly step delivery/simple`,
	"fuzz": `  molly fuzz raft --nodes 5 --bug 42 --save traces
  molly fuzz --process a="python3 node.py" --process b="python3 node.py" --never 'a.x > 3'`,
	"perf": `  molly perf randtree --bug race
  molly perf raft --nodes 5 --timer election=150ms..151ms --until 'any.role == "leader"'`,
	"minimize": `  molly minimize long.trace raft --nodes 5 --bug 42`,
	"explore": `  molly explore raft --fires 0 --fires S1.election=1 --fires S2.election=1
  molly explore commit/2pc --eot 3 --do 'crash C'
  molly explore agreement/paxos --eot 3 --lockstep`,
}
