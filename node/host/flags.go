package host

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
)

// coreFlags take precedence over a program's own flags of the same name. All other flags yield, so
// that a new built-in flag never breaks an existing program. Do not extend these lists.
var coreFlags = map[string]string{
	"debug":   "browser open port until",
	"explore": "after budget do drops duplicates events executions fires lockstep ordered output",
	"fuzz": "all command crash cut drop duplicate events externals fair heal junit lose partition " +
		"plan restart reunite runs save seed show-plan skew time timer until wait",
	"minimize": "any executions exhaust match no-diverge output runs schedules seed timing",
	"replay":   "accept jobs junit shard timeout-each",
	"step":     "save script verbose",
	"trace":    "check",
}

// wrap returns a command that parses the flags of inner, renamed if they clash with target flags.
// inner stays outside the command tree, so looking up a flag by name never finds the program's.
func wrap(tool *cli.Tool, inner *cobra.Command, targetFlags *pflag.FlagSet) *cobra.Command {
	outer := &cobra.Command{
		Use: inner.Use, Short: inner.Short, Long: inner.Long, Example: inner.Example,
		Args: inner.Args, Annotations: inner.Annotations,
		RunE: func(c *cobra.Command, args []string) error {
			inner.SetContext(c.Context())
			if err := tool.Bound(inner); err != nil {
				return err
			}
			if inner.PreRunE != nil {
				if err := inner.PreRunE(inner, args); err != nil {
					return err
				}
			}
			return inner.RunE(inner, args)
		},
	}
	core := strings.Fields(coreFlags[inner.Name()])
	inner.Flags().VisitAll(func(f *pflag.Flag) {
		if targetFlags.ShorthandLookup(f.Shorthand) != nil {
			f.Shorthand = ""
		}
		if targetFlags.Lookup(f.Name) != nil && !slices.Contains(core, f.Name) {
			f = &pflag.Flag{
				Name: "molly-" + f.Name, Shorthand: f.Shorthand, Usage: f.Usage,
				Value: flagvalue.Alias{Flag: f}, NoOptDefVal: f.NoOptDefVal, Annotations: f.Annotations,
			}
		}
		outer.Flags().AddFlag(f)
	})
	return outer
}
