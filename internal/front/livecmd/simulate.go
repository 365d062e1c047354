package livecmd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/code/live"
	"molly/internal/front/cli"
)

const defaultCluster = "cluster.yaml"

// Simulate returns molly simulate.
func Simulate(t *cli.Tool) *cobra.Command {
	var f flags
	c := &cobra.Command{
		Use:   "simulate [CLUSTER-FILE] [-- ARG…]",
		Short: "Build Go servers and test them in the deterministic simulator",
		Long: `Build the Go programs of a cluster file if they are missing or stale, and run them with simulated
sockets, disks and clocks. Each run injects faults and checks the history and the assertions. A
failure is minimized, and its seed always gives the same run.

CLUSTER-FILE is cluster.yaml by default, in the current or a given directory. Its options replace
the defaults below, and flags replace its options, except that conditions of --never and patterns
of --log-event add up. The arguments after -- become {{.Args}}.

The guides are docs/tutorial-server.md, docs/clusters.md and docs/simulator.md.

Exit codes: 0 all runs pass, 1 violation, 2 invalid input, or a program does not build or start,
3 inconclusive, 130 interrupted.`,
		Example: `  molly simulate
  molly simulate deploy/cluster.yaml --runs 200 --save found
  molly simulate --nemesis power,partition --never 'any.leads == any.leads' -- -no-fsync`,
		RunE: func(c *cobra.Command, args []string) (err error) {
			files, args := splitAtDash(c, args)
			if f.bin != "" || c.Flags().Changed("cluster") {
				return cli.Usagef("simulate takes the cluster file as its argument; molly live has --bin and --cluster")
			}
			if f.config.Cluster, err = findCluster(files); err != nil {
				return err
			}
			_ = c.Flags().Set("simulate", "true") // the value is valid
			if err := f.resolve(c.Flags(), args); err != nil {
				return err
			}
			built, err := buildCluster(t, f.config, nil)
			if len(built) > 0 {
				fmt.Fprintln(t.Stderr, "built", strings.Join(built, ", "))
			}
			if err != nil {
				return err
			}
			return run(t, &f)
		},
	}
	f.register(c)
	set := c.Flags()
	for name, option := range simulationDefaults {
		flag := set.Lookup(name)
		flag.DefValue = option.Values[0]
		flag.Usage, _, _ = strings.Cut(flag.Usage, " (default")
	}
	set.Lookup("nemesis").Usage = "`faults` to inject: " + strings.Join(live.SimulatedFaults, ", ") + ", all or none; " +
		"by name also " + live.ReplyLoss
	set.Lookup("jobs").Usage = "run `N` simulations at a time (default: all cores)"
	for name := range strings.FieldsSeq("bin cluster simulate isolate node-count test-count strategy crash " +
		"lineage epsilon peek unmask replays") {
		set.Lookup(name).Hidden = true
	}
	return c
}

func splitAtDash(c *cobra.Command, args []string) (before, after []string) {
	if n := c.ArgsLenAtDash(); n >= 0 {
		return args[:n], args[n:]
	}
	return args, nil
}

// findCluster returns the cluster file that the arguments name.
func findCluster(args []string) (string, error) {
	if len(args) > 1 {
		return "", cli.Usagef("unexpected argument %q: name one cluster file, "+
			"and put the arguments of its commands after --", args[1])
	}
	dir := "."
	if len(args) == 1 {
		if info, err := os.Stat(args[0]); err != nil || !info.IsDir() {
			return args[0], nil
		}
		dir = args[0]
	}
	for _, name := range []string{defaultCluster, "cluster.yml"} {
		if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return filepath.Join(dir, name), nil
		}
	}
	return "", errors.New(filepath.Join(dir, defaultCluster) + " does not exist: name a cluster file, or write one " +
		"(molly help clusters)")
}
