package livecmd

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"molly/internal/base/shell"
	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/option"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/internal/code/simulator"
	"molly/node/predicate"
)

// simulationDefaults replace the defaults of flags for a simulated cluster, whose runs are cheap.
var simulationDefaults = map[string]cluster.Option{
	"nodes": {Values: []string{"3"}}, "nemesis": {Values: []string{"all"}}, "runs": {Values: []string{"30"}},
	"time-limit": {Values: []string{"20s"}}, "nemesis-interval": {Values: []string{"3s"}},
}

// applyCluster sets the flags that the command line leaves to the cluster file.
func (f *flags) applyCluster(set *pflag.FlagSet, args []string) error {
	c, plan := &f.config, &f.search.Plan
	file, err := cluster.Load(c.Cluster)
	if err != nil {
		return err
	}
	for _, arg := range args {
		c.Args = strings.TrimSpace(c.Args + " " + shell.Quote(arg))
	}
	if c.Args != "" && !file.UsesArgs() {
		return fmt.Errorf("%s: no command has {{.Args}}, which stands for the arguments after --", c.Cluster)
	}
	if !set.Changed("simulate") {
		c.Simulate = simulator.Implied(file)
	}
	sources := []map[string]cluster.Option{file.Options}
	if c.Simulate {
		sources = []map[string]cluster.Option{file.Simulation, file.Options, simulationDefaults}
	}
	f.optionLines = map[string]int{}
	for _, options := range sources {
		f.defaultNemesis = !set.Changed("nemesis") && c.Simulate // the defaults are the last source
		if err := f.applyOptions(set, options); err != nil {
			return err
		}
	}
	plan.Operations = file.Operations
	if len(file.Operations) > 0 || file.Client == "" {
		if c.Workload != "" {
			return fmt.Errorf("%s: --workload %s needs a client, and excludes operations", c.Cluster, c.Workload)
		}
		c.Workload = workload.Custom
		if file.Client == "" {
			plan.Rate = 0
		}
	}
	switch {
	case c.Workload == workload.Custom && file.Client != "" && len(file.Operations) == 0:
		return fmt.Errorf("%s: a custom workload needs operations", c.Cluster)
	case c.Simulate:
		plan.Overlap, plan.Recovery = true, plan.Interval
	case c.Latency != 0:
		return errors.New("--latency does not apply to --cluster without --simulate")
	}
	return nil
}

// resolveFaults checks the flags that depend on the backend. A module from molly build always runs in
// the simulator.
func (f *flags) resolveFaults(set *pflag.FlagSet) error {
	c, plan := &f.config, &f.search.Plan
	if c.Cluster == "" && len(c.Command) > 0 {
		var module []byte
		if strings.HasSuffix(c.Command[0], ".wasm") {
			module, _ = os.ReadFile(c.Command[0]) // reported when it is compiled
		}
		built := wasm.ManifestOf(module) != nil
		if c.Simulate && !built {
			return errors.New("--simulate needs --cluster, or --bin with a module from molly build")
		}
		c.Simulate = built
	}
	available := availableFaults(*c)
	if c.Simulate {
		c.Revision = live.Revision
	}
	f.diversify(set)
	plan.Faults = splitList(plan.Faults...)
	switch strings.Join(plan.Faults, ",") {
	case "none", "no":
		plan.Faults = nil
	case "all":
		f.search.AllFaults = true
	}
	plan.Faults = expandAll(plan.Faults, available)
	available = slices.Concat(available, c.ExternalFaults())
	for _, fault := range plan.Faults {
		if !slices.Contains(available, fault) {
			return unavailableFault(*c, fault, available)
		}
	}
	if !c.Simulate && (len(c.Never) > 0 || c.StrictDisk) {
		return option.Errorf("never",
			" and --strict-disk need the simulator; in a cluster file, put them under simulation")
	}
	return nil
}

func unavailableFault(c live.Config, fault string, available []string) error {
	problem := option.Unlisted(fault, available)
	if slices.Contains(live.SimulatedFaults, fault) {
		problem += "; " + fault + " needs the simulator (docs/simulator.md)"
	} else if (live.Input{Fault: fault}).AffectsServices() {
		problem += "; only Maelstrom programs use services"
	} else {
		problem += ", all or none"
	}
	if c.Cluster != "" && !c.Simulate {
		return option.Errorf("cluster", " with --nemesis %s", problem)
	}
	return option.Errorf("nemesis", " %s", problem)
}

func validateConditions(c live.Config) error {
	for _, text := range c.Never {
		if _, err := predicate.Parse(text, c.Names()); err != nil {
			return option.Errorf("never", ": %w", err)
		}
	}
	return nil
}
