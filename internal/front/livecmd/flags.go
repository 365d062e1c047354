package livecmd

import (
	"cmp"
	"errors"
	"fmt"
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
	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/option"
	"molly/internal/code/live/search"
	"molly/internal/code/live/workload"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/shardfile"
	"molly/internal/front/usage"
	"molly/viz/format"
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
		return option.Errorf("replays", " %d: must be at least 1", f.replays)
	}
	if info, err := os.Stat(f.bin); err == nil && !info.IsDir() {
		c.Command = []string{f.bin}
		if filepath.Base(f.bin) == f.bin { // not a program on PATH, such as node
			c.Command[0] = "./" + f.bin
		}
	} else if f.bin != "" {
		if c.Command, err = shell.Split(f.bin); err != nil {
			return option.Errorf("bin", " %s: %w", shell.Quote(f.bin), err)
		}
	}
	return nil
}

type flags struct {
	replayFlags
	output
	config       live.Config
	search       search.Options
	nodes        string
	nodeCount    int
	availability string
	concurrency  string
	models       []string
	strategy     string
	noMinimize   bool
	save         string
	jobs         uint
	shard        shardfile.Flags
	optionLines  map[string]int // by flag: the line of the cluster file that has set it

	defaultNemesis bool // simulationDefaults has set --nemesis

	warnings []string // about the settings

	store                          string
	logStderr, logSend, logReceive bool

	maelstrom bool // the command is maelstrom test
	minimize  bool
	nodeNames []string
	nodesFile string
}

func (f *flags) register(c *cobra.Command) {
	f.config, f.search.Plan.TimeLimit = live.Defaults(), 5*time.Second
	set, config, plan := c.Flags(), &f.config, &f.search.Plan
	list := func(words []string) string { return strings.Join(words, ", ") }
	seconds := func(d *time.Duration, name, help string) { set.Var(duration{d, time.Second}, name, help) }

	f.replayFlags.register(c, "run `program` as each node: a file, a command line or a .wasm module")
	set.StringVar(&config.Cluster, "cluster", "", "run the TCP servers of a cluster `file` instead")
	set.StringVarP(&config.Workload, "workload", "w", "", "`name` of the workload: "+list(workload.Names()))
	set.StringVar(&f.nodes, "nodes", fmt.Sprint(config.Nodes), "run `N` nodes, or a list of named ones")
	set.IntVar(&f.nodeCount, "node-count", 0, "run `N` nodes named n0, n1, …, whatever --nodes is")
	seconds(&plan.TimeLimit, "time-limit", "duration of a run's operations and faults")
	runs := "as --runs"
	if f.maelstrom {
		runs = "1 or enough for all faults, or 100 for ldfi"
		set.StringArrayVarP(&f.nodeNames, "node", "n", nil, "`name` of a node (repeatable)")
		set.StringVar(&f.nodesFile, "nodes-file", "", "read the names of the nodes from `file`, one on each line")
		set.BoolVar(&f.minimize, "minimize", false, "minimize a failure and measure its reproduction rate")
	} else {
		plan.Faults = defaultFaults
	}
	set.StringVar(&f.save, "save", "", "save failing traces and the first inconclusive one in `dir`")
	cli.Writes(set, "save", cli.Directory)
	f.draw = &cli.DrawFlag{}
	f.draw.Register(c, "the first failure")
	f.draw.RegisterWidth(c)
	set.StringVar(&f.lineage, "lineage", "", "draw the lineage of a lost value to `file`")
	cli.Writes(set, "lineage", format.Figure)
	cli.RegisterJSON(c, &f.json)

	set.StringVar(&f.store, "store", "", "write the logs, history, results and plots of each run to `dir`")
	cli.Writes(set, "store", cli.Directory)
	set.BoolVar(&f.logStderr, "log-stderr", false, "print the standard error of the nodes")
	set.BoolVar(&f.logSend, "log-net-send", false, "print each message when it is sent")
	set.BoolVar(&f.logReceive, "log-net-recv", false, "print each message when it is delivered")
	usage.Flags(c, "Logs", "store", "log-stderr", "log-net-send", "log-net-recv")

	set.Float64Var(&plan.Rate, "rate", 10, "invoke `N` operations per second")
	if c.Name() == "live" {
		rate := set.Lookup("rate")
		rate.Usage, rate.DefValue = rate.Usage+" (default: 10, 30 or 100 by seed, with bursts)", "0"
	}
	set.StringVar(&f.concurrency, "concurrency", "2n", "run `N` clients; 2n is two for each node")
	set.StringVar(&config.Topology, "topology", config.Topology,
		"`graph` for broadcast and openflow: "+list(workload.Topologies))
	set.StringSliceVar(&f.models, "consistency-models", []string{config.Consistency},
		"`models` for transactions: "+list(check.Isolations))
	set.IntSliceVar(&config.Isolate, "isolate", nil, "openflow: `hosts` that must not reach each other")
	set.StringVar(&f.availability, "availability", "",
		"require a `fraction` of the operations to succeed: 0 to 1, or total")
	set.IntVar(&plan.KeyCount, "key-count", 0, "kafka, txn: use `N` keys at a time (default: 2 or 3)")
	set.IntVar(&plan.MaxWritesPerKey, "max-writes-per-key", 0,
		"kafka, txn: retire a key after `N` writes (default: 128)")
	set.IntVar(&plan.MaxTxnLength, "max-txn-length", 4, "put at most `N` steps in a transaction")
	set.BoolVar(&config.NoCAS, "no-cas", false, "lin-kv: only read and write, for servers without compare-and-set")
	set.StringSliceVar(&config.Accept, "accept-finding", nil,
		"count findings of these `kinds`, such as stale-read, and check the rest of the history")
	usage.Flags(c, "Workload", "node-count", "rate", "concurrency", "topology", "consistency-models", "isolate",
		"availability", "key-count", "max-writes-per-key", "max-txn-length", "no-cas", "accept-finding")

	set.StringSliceVar(&plan.Faults, "nemesis", plan.Faults,
		"`faults` to inject: "+list(live.Faults)+", all or none; by name also "+list(live.ExternalFaults)+
			" (more in docs/simulator.md)")
	seconds(&plan.Interval, "nemesis-interval", "mean duration of a fault (default: a third of --time-limit)")
	set.Var(duration{&config.Latency, time.Millisecond}, "latency", "mean message latency; a number is in ms")
	set.StringVar(&config.LatencyDist, "latency-dist", config.LatencyDist,
		"latency `distribution`: "+list(live.LatencyDists))
	usage.Flags(c, "Network and faults", "nemesis", "nemesis-interval", "latency", "latency-dist")

	set.BoolVar(&config.Simulate, "simulate", false, "run the cluster's modules from molly build, deterministically")
	set.StringArrayVar(&config.Never, "never", nil, "fail if a `condition` on the published state holds (repeatable)")
	set.BoolVar(&config.StrictDisk, "strict-disk", false, "lose the entries of directories that are not synced")
	usage.Flags(c, "Simulator", "simulate", "never", "strict-disk")

	set.StringVar(&f.strategy, "strategy", "random", "`name` of the search: random or ldfi")
	set.IntVar(&f.search.Runs, "runs", 0,
		"stop after `N` runs (default: one per kind of fault and at least 3, or 100 for ldfi)")
	set.IntVar(&f.search.Runs, "test-count", 0, "stop after `N` runs (default: "+runs+")")
	set.Uint64Var(&config.Seed, "seed", config.Seed, "`seed` of the first run")
	set.BoolVar(&f.search.KeepGoing, "keep-going", false,
		"continue after a failure or an inconclusive run, and group equal failures")
	set.BoolVar(&f.search.Crash, "crash", false, "ldfi: allow one node to crash permanently")
	usage.Flags(c, "Search", "strategy", "runs", "test-count", "seed", "keep-going", "crash")

	set.BoolVar(&f.noMinimize, "no-minimize", false, "only measure the reproduction rate of a failure")
	set.UintVarP(&f.jobs, "jobs", "j", 0,
		"run `N` replays or simulations at a time (default: up to 50 nodes, one cluster, or all cores)")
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
	flagvalue.Complete(c, "nemesis", slices.Concat(live.SimulatedFaults, live.ExternalFaults)...)
	flagvalue.Complete(c, "latency-dist", live.LatencyDists...)
	flagvalue.Complete(c, "strategy", "random", "ldfi")
}

// resolve completes and validates the settings.
func (f *flags) resolve(set *pflag.FlagSet, args []string) error {
	if f.config.Cluster != "" {
		if err := f.applyCluster(set, args); err != nil {
			return err
		}
		args = nil
	}
	return f.locate(f.complete(set, args))
}

func (f *flags) complete(set *pflag.FlagSet, args []string) error {
	c, plan := &f.config, &f.search.Plan
	f.search.FaultsRequested, plan.NoCAS = set.Changed("nemesis"), c.NoCAS
	plan.Zeros, f.search.Maelstrom = f.maelstrom, f.maelstrom
	c.Maelstrom = f.maelstrom && c.Workload == "kafka"
	if err := f.apply(c); err != nil {
		return err
	}
	c.Command = append(c.Command, args...)
	if err := f.resolveFaults(set); err != nil {
		return err
	}
	if plan.Rate == 0 {
		c.Idle = plan.TimeLimit
	}
	if f.maelstrom && !f.minimize && !set.Changed("replays") {
		f.replays = 0
	}
	f.noMinimize = f.noMinimize || (f.maelstrom && !f.minimize)
	if err := cmp.Or(f.resolveNodes(set), f.resolveAvailability()); err != nil {
		return err
	}
	for name := range strings.FieldsSeq("runs test-count key-count max-writes-per-key max-txn-length") {
		if n, _ := set.GetInt(name); n < 1 && set.Changed(name) {
			return option.Errorf(name, " %d: must be at least 1", n)
		}
	}
	count, perNode := strings.CutSuffix(f.concurrency, "n")
	clients, err := strconv.ParseInt(count, 10, 32)
	if err != nil {
		return option.Errorf("concurrency", " %q: expected a number, such as 10 or 2n", f.concurrency)
	}
	c.Clients = int(clients)
	if perNode {
		c.Clients *= c.Nodes
	}
	c.Accept = acceptedKinds(c.Accept)
	plan.ShortKeys = slices.Contains(c.Accept, check.StaleRead)
	c.Consistency = strings.Join(splitList(f.models...), ",")
	switch {
	case f.search.Crash && f.strategy != "ldfi":
		return option.Errorf("crash", " requires --strategy ldfi; random runs have --nemesis kill")
	case c.Idle > 0 && c.OpenFlow():
		return option.Errorf("rate", " 0 does not apply to --workload openflow")
	}
	if err := c.Validate(); err != nil {
		return err
	}
	err = cmp.Or(f.checkModels(set), validateConditions(*c), plan.Validate(), f.output.validate(),
		option.OneOf("strategy", f.strategy, []string{"random", "ldfi"}))
	if err == nil {
		f.resolveRuns()
	}
	return err
}

// resolveRuns makes a campaign long enough for its faults, unless the user has chosen its length.
func (f *flags) resolveRuns() {
	o := &f.search
	if f.strategy == "ldfi" {
		o.Runs = cmp.Or(o.Runs, 100)
		return
	}
	if o.FaultsRequested && !f.defaultNemesis {
		o.RunsForFaults = o.Plan.RunsForFaults(f.config)
	}
	if f.maelstrom {
		o.Runs = cmp.Or(o.Runs, max(1, o.RunsForFaults))
	} else {
		o.Runs = cmp.Or(o.Runs, max(3, len(f.config.Applicable(o.Plan.Faults))))
	}
}

// resolveNodes interprets --nodes as a number or a list of names.
func (f *flags) resolveNodes(set *pflag.FlagSet) error {
	c := &f.config
	if set.Changed("node-count") {
		c.Nodes = f.nodeCount
	} else if n, err := strconv.Atoi(f.nodes); err == nil {
		c.Nodes = n
	} else {
		c.NodeNames = splitList(f.nodes)
		if len(c.NodeNames) > 0 {
			c.Nodes = len(c.NodeNames)
		} else {
			return option.Errorf("nodes", ": expected a number or a list of names, such as n1,n2")
		}
	}
	return nil
}

func (f *flags) resolveAvailability() (err error) {
	if f.availability == "total" {
		f.config.Availability = 1
	} else if f.config.Availability, err = strconv.ParseFloat(cmp.Or(f.availability, "0"), 64); err != nil {
		return option.Errorf("availability", " %q: must be total or between 0 and 1", f.availability)
	}
	return nil
}
