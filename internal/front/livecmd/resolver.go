package livecmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/dedalus/datalog"
	"molly/explore/fuzz"
	"molly/internal/code/live"
	"molly/internal/code/live/adapter"
	"molly/internal/code/live/wasm"
	"molly/internal/front/command"
)

// Resolver adds WebAssembly programs to the targets of another resolver. They need no ExecPolicy,
// because they have no access to files or sockets.
type Resolver struct{ command.Resolver }

func targetFlags(set *pflag.FlagSet, c *live.Config) {
	set.StringVar(&c.Workload, "workload", "", "WebAssembly: `name` of the workload")
	set.StringVar(&c.Consistency, "consistency-models", "",
		"WebAssembly: `model` for transactions (default strict-serializable)")
}

// Register implements command.Resolver.
func (r Resolver) Register(c *cobra.Command) {
	r.Resolver.Register(c)
	targetFlags(c.Flags(), &live.Config{})
}

// Help implements command.Resolver.
func (r Resolver) Help() command.Help {
	h := r.Resolver.Help()
	h.Targets += "\n  FILE.wasm [ARG…]    a Maelstrom program, with --workload (docs/simulator.md)"
	return h
}

func isModule(s command.Settings) bool {
	i := slices.IndexFunc(s, func(x command.Setting) bool { return x.Flag == "" })
	return i >= 0 && strings.HasSuffix(s[i].Value, ".wasm")
}

// Replaces implements command.Resolver. Another module keeps the recorded workload and nodes.
func (r Resolver) Replaces(given command.Settings) bool {
	return !isModule(given) && r.Resolver.Replaces(given)
}

// Open implements command.Resolver.
func (r Resolver) Open(
	ctx context.Context, own command.Settings, common command.Common,
) (*command.Target, error) {
	if !isModule(own) {
		if own.Has("workload", "consistency-models") {
			return nil, fmt.Errorf("--workload and --consistency-models apply only to a .wasm target")
		}
		return r.Resolver.Open(ctx, own, common)
	}
	if common.Spec+common.SpecInvariants != "" {
		return nil, fmt.Errorf("--spec and --spec-invariants do not apply to a .wasm target")
	}
	var set pflag.FlagSet
	var c live.Config
	targetFlags(&set, &c)
	c = live.Defaults()
	set.IntVar(&c.Nodes, "nodes", 3, "")
	for _, x := range own {
		if x.Flag == "" {
			c.Command = append(c.Command, x.Value)
		} else if set.Set(x.Flag, strings.Trim(x.Value, `"`)) != nil { // --nodes quotes numbers
			return nil, fmt.Errorf("--%s %s does not apply to a .wasm target", x.Flag, x.Value)
		}
	}
	if err := c.Validate(); err != nil {
		return nil, err
	}
	program, err := wasm.Compile(ctx, c.Command[0], wasm.CacheDir())
	if err != nil {
		return nil, err
	}
	t := &command.Target{Close: program.Close, Source: datalog.Position{File: c.Command[0], Line: 1, Column: 1}}
	t.System = adapter.System(ctx, program, c)
	t.Plan, t.Commands = adapter.Plan(c)
	t.Adapt = func(p *fuzz.Plan) {
		if adapter.UsesServices(t.System, *p) {
			p.Crash = fuzz.Default().Crash
		}
	}
	named := own.Filter(func(x command.Setting) bool { return x.Flag != "" })
	flags := slices.Concat(named.Words(), common.Settings().Words())
	t.Words = slices.Concat(c.Command, flags)
	if slices.ContainsFunc(c.Command, func(arg string) bool { return strings.HasPrefix(arg, "-") }) {
		t.Words = slices.Concat(flags, []string{"--"}, c.Command)
	}
	if err := common.Apply(ctx, t); err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}
