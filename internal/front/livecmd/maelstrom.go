package livecmd

import (
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/textfile"
	"molly/internal/code/live/workload"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
)

// maelstromDefaults are the settings in which Maelstrom differs from molly live.
var maelstromDefaults = map[string]string{
	"workload": "lin-kv", "nodes": "n1,n2,n3,n4,n5", "time-limit": "60", "rate": "5", "concurrency": "1n",
	"nemesis-interval": "10", "key-count": "10",
	"max-writes-per-key": "16", "store": "store", "max-messages": "100000000",
}

// Maelstrom returns molly maelstrom, which is molly live with Maelstrom's command line.
func Maelstrom(t *cli.Tool) *cobra.Command {
	const example = `  molly maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10
  molly maelstrom test -w broadcast --bin ./node --node-count 25 --time-limit 20 --rate 100 --latency 100`
	f := flags{maelstrom: true}
	test := &cobra.Command{
		Use:   "test --workload NAME --bin PROGRAM [ARG…]",
		Short: "Test a program with Maelstrom's flags and defaults",
		Long: `Run molly live with the flags and defaults of Maelstrom's test command: one run of 60 s, without
faults. The logs, history, results and plots of each run are written to store/, and store/latest
links to the last run. A failure is minimized only with --minimize, or later by molly minimize.

The guide is docs/live.md.

` + exitCodes,
		Example: example,
		RunE: func(c *cobra.Command, args []string) error {
			if err := f.mergeNodes(c.Flags()); err != nil {
				return err
			}
			if f.bin == "" {
				return errors.New("--bin is required: name the program that runs a node")
			}
			for _, arg := range args {
				if strings.HasPrefix(arg, "–") || strings.HasPrefix(arg, "—") { // copied from a web page
					t.Complain("warning: " + arg + " has a typographic dash, so it is passed to the program")
				}
			}
			if err := f.resolve(c.Flags(), args); err != nil {
				return err
			}
			if f.config.Workload == "lin-kv" && !c.Flags().Changed("request-timeout") {
				f.config.RequestTimeout = max(time.Second, 10*f.config.Latency)
			}
			if f.config.Workload == "lin-kv" && !c.Flags().Changed("settle") {
				f.config.Patience = time.Minute // the tutorial's Raft repairs logs one entry at a time
			}
			// These are the workloads for which Maelstrom has a final phase.
			f.config.Quiet = workload.Find(f.config.Workload).Converges || f.config.Workload == "kafka"
			f.search.Plan.Skewed, f.search.Plan.Recovery = true, f.search.Plan.Interval
			return run(t, &f)
		},
	}
	f.register(test)
	set := test.Flags()
	for name, value := range maelstromDefaults {
		flag := set.Lookup(name)
		_ = flag.Value.Set(value) // a test checks the values
		flag.DefValue = flag.Value.String()
		flag.Usage, _, _ = strings.Cut(flag.Usage, " (default")
	}
	// Maelstrom inherits these from Jepsen, and has no use for them either.
	for _, name := range []string{"username", "password", "ssh-private-key"} {
		set.String(name, "", "")
		set.Lookup(name).Hidden = true
	}
	for _, name := range []string{"no-ssh", "strict-host-key-checking"} {
		set.Bool(name, false, "")
		set.Lookup(name).Hidden = true
	}
	for name := range strings.FieldsSeq("cluster isolate runs no-minimize shard shard-dir campaign-id") {
		set.Lookup(name).Hidden = true
	}

	c := &cobra.Command{
		Use:     "maelstrom",
		Short:   "Run Maelstrom's test command line unchanged",
		Long:    "Replace ./maelstrom with molly maelstrom in a command. Only the command test is provided.",
		Example: example,
		Args:    flagvalue.Unknown,
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(test)
	return c
}

// mergeNodes combines the three ways to name nodes into --nodes.
func (f *flags) mergeNodes(set *pflag.FlagSet) error {
	names, file := f.nodeNames, f.nodesFile
	if set.Changed("nodes") {
		names = append([]string{f.nodes}, names...)
	}
	if file != "" {
		text, err := textfile.ReadFile(file, textfile.MaxSize)
		if err != nil {
			return err
		}
		names = append(strings.Fields(string(text)), names...)
	}
	if names != nil || file != "" {
		f.nodes = strings.Join(names, ",")
	}
	return nil
}
