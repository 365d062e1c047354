package command

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/explore/perf"
	"molly/internal/base/atomicfile"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/shardfile"
	"molly/internal/front/usage"
	"molly/internal/output/perfview"
)

type perfFlags struct {
	perf.Options
	link            perf.Link
	kbps, loss      float64
	stagger         time.Duration
	timers          []string
	model, baseline string
	shard           shardfile.Flags

	json                             bool
	save, report, saveBaseline, plot string
	draw                             cli.DrawFlag
}

func (f *perfFlags) register(c *cobra.Command) {
	set := c.Flags()
	set.StringVar(&f.Until, "until", "", "stop a run when `condition` holds (default: the target's goal)")
	set.IntVar(&f.Runs, "runs", perf.DefaultRuns, "search at most `N` runs")
	set.BoolVar(&f.All, "all", false, "continue after the first anomaly, and diagnose the worst")
	set.Uint64Var(&f.Seed, "seed", 1, "random seed")

	set.IntVar(&f.Learn, "learn", perf.DefaultLearn, "learn the bound from the first `N` runs")
	set.Float64Var(&f.Slowdown, "slowdown", perf.DefaultSlowdown,
		"report runs that exceed the 10th percentile by this `factor`")
	set.BoolVar(&f.IQR, "iqr", false, "use MacePC's bound, Q3 + 1.5 × IQR, which also reports jitter")
	set.DurationVar(&f.Deadline, "deadline", 0, "report runs that exceed this virtual `time`")
	set.DurationVar(&f.Horizon, "horizon", 0,
		"virtual `time` after which a run is stuck (default: 5m, or twice a longer deadline)")
	set.IntVar(&f.Events, "events", 0, "limit a run to `N` events (default: 200000, or 10000 for processes)")
	usage.Flags(c, "Anomalies", "learn", "slowdown", "iqr", "deadline", "horizon", "events")

	set.StringVar(&f.model, "model", "", "read durations, links and external events from `file`")
	set.IntVar(&f.Train, "train", perf.DefaultTrain, "measure handlers in `N` runs; 0 assumes 1ms..10ms")
	set.StringArrayVar(&f.timers, "timer", nil,
		"set a timer's duration, as `TYPE=TIME`, such as elect=150ms..300ms (repeatable)")
	set.TextVar(&f.link.Latency, "latency", f.link.Latency, "propagation delay, a `time` or range (default: 1ms)")
	set.TextVar(&f.link.Jitter, "jitter", f.link.Jitter, "mean `time` of the Pareto delay (default: 0.5ms)")
	set.Float64Var(&f.kbps, "kbps", 0, "outgoing `bandwidth` of each node (default: 8000)")
	set.Float64Var(&f.loss, "loss", 0, "`probability` that a message is dropped")
	set.DurationVar(&f.stagger, "stagger", 0, "start each node at random within this `time`")
	usage.Flags(c, "Model", "model", "train", "timer", "latency", "jitter", "kbps", "loss", "stagger")

	set.IntVar(&f.Continuations, "continuations", perf.DefaultContinuations,
		"try `N` random continuations of each prefix and swap")
	set.IntVar(&f.Effort, "effort", 0, "spend `N` events each on the race and on minimization "+
		"(default: 500000, or 20000 for processes); 0 also skips the divergence point")
	usage.Flags(c, "Diagnosis", "continuations", "effort")

	set.StringVar(&f.saveBaseline, "save-baseline", "", "write the model and the times of all runs to `file`")
	cli.Writes(set, "save-baseline", atomicfile.PerfBaseline)
	set.StringVar(&f.baseline, "baseline", "", "compare with the baseline in `file`, using its seeds and model")
	set.Float64Var(&f.Tolerance, "tolerance", 0.05, "accept a slowdown of this `fraction` of the baseline")
	usage.Flags(c, "Comparison", "save-baseline", "baseline", "tolerance")

	cli.RegisterJSON(c, &f.json)
	set.StringVar(&f.save, "save", "", "write the model and the slow, good and minimized traces to `dir`")
	cli.Writes(set, "save", cli.Directory)
	set.StringVar(&f.report, "report", "", "write those files and a web page with plots to `dir`")
	cli.Writes(set, "report", cli.Directory)
	f.draw.Register(c, "a plot")
	f.draw.RegisterWidth(c)
	flagvalue.Among(c, &f.plot, "plot", "`name` of the plot for --draw: times, nodes, race, cause1 to cause5, or correlation1 to correlation5", perfview.PlotNames(), perfview.PlotNames()...)
	usage.Flags(c, "Output", "json", "save", "report", "draw", "plot", "width")
	f.shard.Register(c, "search")
}

// options validates the flags, reads the files and applies the flags to the model.
func (f *perfFlags) options(set *pflag.FlagSet) (o perf.Options, err error) {
	given := set.Changed
	for name := range strings.FieldsSeq("runs learn slowdown deadline horizon events continuations") {
		if v := set.Lookup(name).Value.String(); given(name) && (v == "0" || v == "0s" || v[0] == '-') {
			return o, fmt.Errorf("--%s %s: must be positive", name, v)
		}
	}
	for _, group := range []string{"slowdown iqr deadline", "baseline seed", "baseline runs", "save report"} {
		names := slices.DeleteFunc(strings.Fields(group), func(name string) bool { return !given(name) })
		if len(names) > 1 {
			return o, fmt.Errorf("--%s and --%s are mutually exclusive", names[0], names[1])
		}
	}
	o = f.Options
	o.Train, o.All = cmp.Or(o.Train, -1), o.All || f.saveBaseline != ""
	if given("effort") {
		o.Effort = cmp.Or(o.Effort, -1)
	}
	if f.baseline != "" {
		if o.Baseline, err = perf.ReadBaseline(f.baseline); err != nil {
			return o, fmt.Errorf("--baseline: %w", err)
		}
		o.Model = o.Baseline.Model
		o.Model.Timers = nil // they would mask changes to the nodes' own durations
	}
	if f.model != "" {
		if o.Model, err = perf.ReadModel(f.model); err != nil {
			return o, fmt.Errorf("--model: %w", err)
		}
	}
	err = f.adjust(&o.Model, given)
	return o, err
}

func (f *perfFlags) adjust(m *perf.Model, given func(string) bool) error {
	if given("train") && m.Handlers["*"] != nil {
		m.Handlers = nil // replace the result of earlier training
	}
	if given("kbps") {
		f.link.Kbps = &f.kbps
	}
	if given("loss") {
		f.link.Loss = &f.loss
	}
	if slices.ContainsFunc([]string{"latency", "jitter", "kbps", "loss"}, given) {
		m.Links = append(m.Links, f.link)
	}
	if given("stagger") {
		m.Starts = map[string]perf.Distribution{"*": {0, f.stagger}}
	}
	if m.Timers == nil {
		m.Timers = map[string]perf.Distribution{}
	}
	for _, text := range f.timers {
		name, value, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return fmt.Errorf("--timer %s: expected TYPE=TIME, such as retry=2s", text)
		}
		var d perf.Distribution
		if err := d.UnmarshalText([]byte(value)); err != nil {
			return fmt.Errorf("--timer %s: %w", name, err)
		}
		m.Timers[name] = d
	}
	return nil
}
