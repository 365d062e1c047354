package livecmd

import (
	"runtime"
	"slices"

	"github.com/spf13/pflag"

	"molly/internal/code/live"
	"molly/internal/code/live/tcp"
)

// defaultFaults are those that every correct program must survive, because Maelstrom's network or a
// busy machine causes them too. Duplicates and kills need code that a program may rightly lack.
var defaultFaults = []string{live.Partition, live.Delay, live.Pause}

// availableFaults returns the kinds of faults that the backend of a configuration has.
func availableFaults(c live.Config) []string {
	switch {
	case c.Simulate:
		return live.SimulatedFaults
	case c.Cluster != "":
		return tcp.Faults
	}
	return live.Faults
}

// expandAll replaces the word "all" in a list of faults.
func expandAll(kinds, all []string) []string {
	if !slices.Contains(kinds, "all") {
		return kinds
	}
	others := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
		return kind == "all" || slices.Contains(all, kind)
	})
	return slices.Concat(all, others)
}

// diversify varies the load and the faults that the user has left to the defaults of molly live.
func (f *flags) diversify(set *pflag.FlagSet) {
	c, plan := f.config, &f.search.Plan
	if f.maelstrom || c.SimulatesServers() { // they have other defaults
		return
	}
	if !set.Changed("nemesis") {
		plan.Faults = []string{live.Partition}
	}
	// A correct program can miss --availability under more load or faults. OpenFlow's switches are
	// simulated, and its control connections keep their order.
	if f.availability != "" || c.OpenFlow() {
		return
	}
	plan.Varied = !set.Changed("rate") && plan.Rate > 0
	if set.Changed("nemesis") {
		return
	}
	// The other kinds overlap the partitions, because taking turns would make those rare.
	plan.Background = slices.DeleteFunc(slices.Clone(defaultFaults), func(kind string) bool {
		return kind == live.Partition || !slices.Contains(availableFaults(c), kind) ||
			(kind == live.Pause && runtime.GOOS == "windows" && !c.Exact())
	})
}

// untriedFaults returns the kinds of faults that the backend has, but that no run applied. Of the
// external kinds, it has the selected ones, and those of services if the nodes use any.
func untriedFaults(c live.Config, s live.Stats, selected []string) []string {
	if s.Faults > 0 && len(s.Applied) == 0 { // the shards of early releases do not record the kinds
		return nil
	}
	kinds := c.Applicable(availableFaults(c))
	for _, kind := range c.ExternalFaults() {
		if slices.Contains(selected, kind) || (s.ServiceMessages > 0 && live.Input{Fault: kind}.AffectsServices()) {
			kinds = append(kinds, kind)
		}
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return s.Applied[kind] })
}
