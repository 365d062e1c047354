package livecmd

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/shell"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/shardfile"
	"molly/internal/front/usage"
	"molly/internal/live"
	"molly/internal/live/check"
	"molly/internal/live/search"
	"molly/internal/live/tcp"
	"molly/internal/live/workload"
)

// duration is a flag that also accepts a bare number in the unit that Maelstrom uses.
type duration struct {
	value *time.Duration
	unit  time.Duration
}

func (duration) Type() string { return "time" }

func (d duration) String() string {
	if *d.value == 0 {
		return "0"
	}
	return d.value.String()
}

func (d duration) Set(text string) (err error) {
	if n, err := strconv.ParseFloat(text, 64); err == nil && math.Abs(n) < 1e9 {
		*d.value = time.Duration(n * float64(d.unit))
		return nil
	}
	if *d.value, err = time.ParseDuration(text); err != nil {
		return errors.New("expected a number or a duration, such as 500ms")
	}
	return nil
}

// replayFlags are common to live, minimize and replay.
type replayFlags struct {
	bin     string
	replays int
	peek    bool
}

const defaultReplays = 5

func (f *replayFlags) register(c *cobra.Command, bin string) {
	c.Flags().StringVar(&f.bin, "bin", "", bin)
	c.Flags().IntVar(&f.replays, "replays", defaultReplays,
		"measure reproduction rates with `N` replays in each mode")
	if c.Name() != "replay" {
		c.Flags().BoolVar(&f.peek, "peek", false,
			"find absent events before each ordered candidate, at one more run per input")
	}
}

// apply validates the flags and sets the program. --bin is a file name or a command line.
func (f *replayFlags) apply(c *live.Config) (err error) {
	if f.replays < 1 {
		return fmt.Errorf("--replays %d: must be at least 1", f.replays)
	}
	if info, err := os.Stat(f.bin); err == nil && !info.IsDir() {
		c.Command = []string{f.bin}
		if filepath.Base(f.bin) == f.bin { // not a program on PATH, such as node
			c.Command[0] = "./" + f.bin
		}
	} else if f.bin != "" {
		if c.Command, err = shell.Split(f.bin); err != nil {
			return fmt.Errorf("--bin %s: %w", shell.Quote(f.bin), err)
		}
	}
	return nil
}

type flags struct {
	replayFlags
	output
	config      live.Config
	search      search.Options
	concurrency string
	models      []string
	strategy    string
	noMinimize  bool
	save        string
	jobs        uint
	shard       shardfile.Flags
}

func (f *flags) register(c *cobra.Command) {
	f.config, f.search.Plan.TimeLimit = live.Defaults(), 5*time.Second
	set, config, plan := c.Flags(), &f.config, &f.search.Plan
	list := func(words []string) string { return strings.Join(words, ", ") }
	seconds := func(d *time.Duration, name, help string) { set.Var(duration{d, time.Second}, name, help) }

	f.replayFlags.register(c, "run `program` as each node: a file, a command line or a .wasm module")
	set.StringVar(&config.Cluster, "cluster", "", "run the TCP servers of a cluster `file` instead")
	set.StringVarP(&config.Workload, "workload", "w", "", "`name` of the workload: "+list(workload.Names()))
	set.IntVar(&config.Nodes, "nodes", config.Nodes, "run `N` nodes")
	set.IntVar(&config.Nodes, "node-count", config.Nodes, "same as --nodes `N`")
	seconds(&plan.TimeLimit, "time-limit", "duration of a run's operations and faults")
	set.StringVar(&f.save, "save", "", "save failing traces in `dir`")
	f.draw = &cli.DrawFlag{}
	f.draw.Register(c, "the first failure")
	f.draw.RegisterWidth(c)
	set.StringVar(&f.lineage, "lineage", "", "draw the lineage of a lost value to `file`")
	cli.RegisterJSON(c, &f.json)

	set.Float64Var(&plan.Rate, "rate", 10, "invoke `N` operations per second")
	set.StringVar(&f.concurrency, "concurrency", "2n", "run `N` clients; 2n is two for each node")
	set.StringVar(&config.Topology, "topology", config.Topology,
		"`graph` for broadcast and openflow: "+list(workload.Topologies))
	set.StringSliceVar(&f.models, "consistency-models", []string{config.Consistency},
		"`models` for transactions: "+list(check.Isolations))
	set.IntSliceVar(&config.Isolate, "isolate", nil, "openflow: `hosts` that must not reach each other")
	usage.Flags(c, "Workload",
		"node-count", "rate", "concurrency", "topology", "consistency-models", "isolate")

	set.StringSliceVar(&plan.Faults, "nemesis", []string{live.Partition},
		"`faults` to inject: "+list(live.Faults)+", or none")
	seconds(&plan.Interval, "nemesis-interval", "mean duration of a fault (default: a third of --time-limit)")
	set.Var(duration{&config.Latency, time.Millisecond}, "latency", "mean message latency; a number is in ms")
	set.StringVar(&config.LatencyDist, "latency-dist", config.LatencyDist,
		"latency `distribution`: "+list(live.LatencyDists))
	usage.Flags(c, "Network and faults", "nemesis", "nemesis-interval", "latency", "latency-dist")

	set.StringVar(&f.strategy, "strategy", "random", "`name` of the search: random or ldfi")
	set.IntVar(&f.search.Runs, "runs", 0, "stop after `N` runs (default: 3, or 100 for ldfi)")
	set.Uint64Var(&config.Seed, "seed", config.Seed, "`seed` of the first run")
	set.BoolVar(&f.search.KeepGoing, "keep-going", false,
		"continue after a failure, and group equal failures")
	set.BoolVar(&f.search.Crash, "crash", false, "ldfi: allow one node to crash permanently")
	usage.Flags(c, "Search", "strategy", "runs", "seed", "keep-going", "crash")

	set.BoolVar(&f.noMinimize, "no-minimize", false, "only measure the reproduction rate of a failure")
	set.UintVarP(&f.jobs, "jobs", "j", 0,
		"run `N` replays at a time (default: up to 50 nodes, or one cluster)")
	seconds(&config.Epsilon, "epsilon", "how long an ordered replay waits for a late event")
	set.StringArrayVar(&config.LogEvents, "log-event", nil,
		"record and await log lines that match `regexp` (repeatable)")
	set.StringSliceVar(&config.Unmask, "unmask", nil,
		"also compare these body `fields` when matching messages")
	usage.Flags(c, "Replay and minimization",
		"no-minimize", "replays", "jobs", "epsilon", "peek", "log-event", "unmask")

	seconds(&config.InitTimeout, "init-timeout", "time for a node to start")
	seconds(&config.RequestTimeout, "request-timeout", "time for a reply to a client")
	seconds(&config.Settle, "settle", "time for the nodes to converge after the faults end")
	set.IntVar(&config.MaxMessages, "max-messages", config.MaxMessages, "give up on a run after `N` messages")
	process.TimeFlag(c)
	process.MemoryFlag(c)
	usage.Flags(c, "Limits",
		"init-timeout", "request-timeout", "settle", "max-messages", "timeout", "max-memory")
	f.shard.Register(c, "seeds")

	flagvalue.Complete(c, "workload", workload.Names()...)
	flagvalue.Complete(c, "topology", workload.Topologies...)
	flagvalue.Complete(c, "consistency-models", check.Isolations...)
	flagvalue.Complete(c, "nemesis", live.Faults...)
	flagvalue.Complete(c, "latency-dist", live.LatencyDists...)
	flagvalue.Complete(c, "strategy", "random", "ldfi")
}

// clusterOptions are the flags that a cluster file may set.
var clusterOptions = strings.Fields("workload nodes time-limit rate concurrency consistency-models " +
	"nemesis nemesis-interval runs replays epsilon log-event init-timeout request-timeout settle")

func (f *flags) applyCluster(set *pflag.FlagSet) error {
	cluster, err := tcp.Load(f.config.Cluster)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(cluster.Options)) {
		err := live.OneOf("option", name, clusterOptions)
		if err == nil && !set.Changed(name) && !(name == "nodes" && set.Changed("node-count")) {
			err = set.Set(name, cluster.Options[name])
		}
		if err != nil {
			return fmt.Errorf("%s: %w", f.config.Cluster, err)
		}
	}
	for _, fault := range f.search.Plan.Faults {
		if err := live.OneOf("--cluster with --nemesis", fault, tcp.Faults); err != nil && fault != "none" {
			return err
		}
	}
	if f.config.Latency != 0 {
		return errors.New("--latency does not apply to --cluster")
	}
	return nil
}

// resolve completes and validates the settings.
func (f *flags) resolve(set *pflag.FlagSet, args []string) error {
	c, plan := &f.config, &f.search.Plan
	if c.Cluster != "" {
		if err := f.applyCluster(set); err != nil {
			return err
		}
	}
	if err := f.apply(c); err != nil {
		return err
	}
	c.Command = append(c.Command, args...)
	if slices.Equal(plan.Faults, []string{"none"}) {
		plan.Faults = nil
	}
	count, perNode := strings.CutSuffix(f.concurrency, "n")
	clients, err := strconv.ParseInt(count, 10, 32)
	if err != nil {
		return fmt.Errorf("--concurrency %q: expected a number, such as 10 or 2n", f.concurrency)
	}
	if c.Clients = int(clients); perNode {
		c.Clients *= c.Nodes
	}
	for i, model := range f.models {
		if err := live.OneOf("--consistency-models", model, check.Isolations); err != nil {
			return err
		}
		if i == 0 || slices.Index(check.Isolations, model) > slices.Index(check.Isolations, c.Consistency) {
			c.Consistency = model
		}
	}
	switch {
	case f.search.Crash && f.strategy != "ldfi":
		return errors.New("--crash requires --strategy ldfi; random runs have --nemesis kill")
	case set.Changed("runs") && f.search.Runs < 1:
		return fmt.Errorf("--runs %d: must be at least 1", f.search.Runs)
	case f.strategy == "ldfi":
		f.search.Runs = cmp.Or(f.search.Runs, 100)
	default:
		f.search.Runs = cmp.Or(f.search.Runs, 3)
	}
	return cmp.Or(c.Validate(), plan.Validate(), f.output.validate(),
		live.OneOf("--strategy", f.strategy, []string{"random", "ldfi"}))
}
