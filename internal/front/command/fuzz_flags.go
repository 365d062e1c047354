package command

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"molly/explore/fuzz"
	"molly/internal/base/atomicfile"
	"molly/internal/base/textfile"
	"molly/internal/front/cli"
	"molly/internal/front/shardfile"
)

// FuzzFlags holds the flags of fuzz, for molly and for custom programs.
type FuzzFlags struct {
	fuzz      Fuzz
	show      bool
	file      string
	timers    []string
	waits     []string
	junit     string
	given     fuzz.Plan
	clockSkew time.Duration
	shard     shardfile.Flags
	flags     *pflag.FlagSet
}

// defaultRuns is the number of runs without --runs and --time.
const defaultRuns = 1000

// Register adds the flags to a set.
func (f *FuzzFlags) Register(flags *pflag.FlagSet) {
	f.flags = flags
	o := &f.fuzz
	flags.Uint64Var(&o.Seed, "seed", 1, "random `seed`")
	flags.IntVar(&o.Runs, "runs", 0,
		fmt.Sprintf("run `N` executions (default %d, or more if they are short; unlimited with --time)", defaultRuns))
	flags.DurationVar(&o.Time, "time", 0, "start no new run after this `time`, such as 30s or 10m")
	flags.IntVar(&o.Until, "until", 1, "stop after `N` distinct violations (0: never)")
	flags.StringVar(&o.Save, "save", "", "save a trace of each violation in `dir`")
	cli.Writes(flags, "save", cli.Directory)
	flags.BoolVar(&o.All, "all", false, "with --save, keep every failing run, not only the shortest")
	flags.StringVar(&f.junit, "junit", "", "write a JUnit XML report to `file`")
	cli.Writes(flags, "junit", atomicfile.JUnit)
	flags.StringVar(&f.file, "plan", "", "read the plan from a JSON `file`")
	flags.BoolVar(&f.show, "show-plan", false, "print the plan and exit")
	flags.StringArrayVar(&f.timers, "timer", nil,
		"weight of all timers or of one type: `WEIGHT` or TYPE=WEIGHT (repeatable)")
	flags.StringArrayVar(&f.waits, "wait", nil,
		"delay external events until this `condition` holds, or until quiescence (repeatable)")
	p := &f.given
	flags.BoolVar(&p.Swarm, "swarm", false,
		"vary the weights and the scheduling policy per run (on by default for custom nodes)")
	flags.BoolVar(&p.Mix, "mix", false, "vary the scheduler and the length per run (on by default for custom nodes)")
	flags.BoolVar(&p.Quorum, "quorum", false,
		"with --mix, connect only a bare majority in half of the runs (on in the default plan)")
	flags.BoolVar(&p.Lossy, "lossy", false,
		"with --drop, lose most messages of one class in some runs (on in the default plan)")
	flags.BoolVar(&p.Clock, "clock", false, "advance the nodes' clocks (on by default for custom nodes)")
	flags.DurationVar(&f.clockSkew, "clock-skew", 0, "let two clocks differ by at most this `time`")
	for name, n := range integers(p) {
		flags.IntVar(n, name, 0, planUsage[name])
	}
	for name, weight := range weights(p) {
		flags.Float64Var(weight, name, 0, planUsage[name])
	}
}

// planUsage has the help for the plan fields that are also flags.
var planUsage = map[string]string{
	"events":    "limit each run to `N` events",
	"externals": "limit each run to `N` external events",
	"fair":      "switch to a fair schedule once a node has fired `N` timers (0: never)",
	"skew":      "let a node fire at most `N` more timers than another (0: unlimited)",
	"idle":      "inject at most `N` faults per run while the system is idle (0: unlimited)",
	"down":      "keep at most `N` nodes down at a time (0: unlimited)",
	"guide":     "in blocks of `N` runs, continue earlier runs from rare transitions (0: never)",
	"drop":      "`weight` of dropping a message",
	"duplicate": "`weight` of duplicating a message",
	"crash":     "`weight` of a crash, per running node",
	"restart":   "`weight` of a restart, per crashed node",
	"pause":     "`weight` of a pause in which time passes, per running node",
	"lose":      "`probability` that a restart loses stable storage",
	"cut":       "`weight` of cutting a link",
	"heal":      "`weight` of healing a link",
	"partition": "`weight` of a network partition",
	"reunite":   "`weight` of healing all links",
	"command":   "`weight` of all commands together",
}

// integers returns the plan's integer fields by flag name.
func integers(p *fuzz.Plan) map[string]*int {
	return map[string]*int{
		"events": &p.Events, "externals": &p.Externals, "fair": &p.Fair, "skew": &p.Skew,
		"idle": &p.Idle, "down": &p.Down, "guide": &p.Guide,
	}
}

// weights returns the plan's weights by flag name.
func weights(p *fuzz.Plan) map[string]*float64 {
	return map[string]*float64{
		"drop": &p.Drop, "duplicate": &p.Duplicate, "crash": &p.Crash, "restart": &p.Restart, "lose": &p.Lose, "cut": &p.Cut, "heal": &p.Heal,
		"partition": &p.Partition, "reunite": &p.Reunite, "command": &p.Command, "pause": &p.Pause,
	}
}

// Run runs the campaign that the flags describe. The result is nil after --show-plan, which writes
// the plan to out, and if the flags are invalid. If the context ends first, Run returns the partial
// result and the context's error.
func (f *FuzzFlags) Run(ctx context.Context, s Subject, out io.Writer, tell func(string)) (*Found, error) {
	o, err := f.options(s)
	if err != nil {
		return nil, err
	}
	if f.show {
		e := json.NewEncoder(out)
		e.SetEscapeHTML(false)
		e.SetIndent("", "  ")
		return nil, e.Encode(o.Plan)
	}
	o.Tell = tell
	found, err := s.Fuzz(ctx, o)
	if found != nil && !errors.Is(err, context.Canceled) && f.junit != "" {
		err = cmp.Or(found.junit(f.junit), err)
	}
	return found, err
}

// options validates the flags and returns the options for a subject.
func (f *FuzzFlags) options(s Subject) (Fuzz, error) {
	o := f.fuzz
	if o.Runs < 0 || o.Until < 0 || o.Time < 0 || (f.flags.Changed("runs") && o.Runs == 0) || (f.flags.Changed("time") && o.Time == 0) {
		return o, errors.New("--runs and --time must be positive, and --until must not be negative")
	}
	if o.All && o.Save == "" && !f.shard.Given() {
		return o, errors.New("--all requires --save")
	}
	var err error
	if o.Plan, err = f.plan(s); err != nil {
		return o, err
	}
	for _, fault := range []string{"drop", "duplicate", "crash", "lose", "cut", "partition", "pause"} {
		if *weights(&f.given)[fault] > 0 {
			o.required = append(o.required, fault)
		}
	}
	if o.Runs == 0 && o.Time == 0 {
		o.Runs, o.minEvents = defaultRuns, fuzz.DefaultMinEvents(s.System, o.Plan)
	}
	if err := o.Plan.Check(s.System); err != nil {
		return o, fmt.Errorf("invalid plan: %w", err)
	}
	return o, nil
}

// plan returns the target's plan or that of --plan, with the flags applied.
func (f *FuzzFlags) plan(s Subject) (fuzz.Plan, error) {
	p := s.Plan
	if p.Events == 0 && p.Timer == 0 && len(p.Timers) == 0 {
		p = fuzz.Default(s.Commands...)
	}
	if s.Adapt != nil && f.file == "" {
		s.Adapt(&p)
	}
	if f.file != "" {
		text, err := textfile.ReadFile(f.file, textfile.MaxSize)
		if err != nil {
			return p, fmt.Errorf("--plan: %w", err)
		}
		if p, err = fuzz.Read(text); err != nil {
			return p, fmt.Errorf("%s:%w", f.file, err)
		}
	}
	for name, n := range integers(&p) {
		if f.flags.Changed(name) {
			*n = *integers(&f.given)[name]
		}
	}
	for name, weight := range weights(&p) {
		if f.flags.Changed(name) {
			*weight = *weights(&f.given)[name]
		}
	}
	if f.flags.Changed("swarm") {
		p.Swarm = f.given.Swarm
		p.Mix, p.Lossy = p.Mix && p.Swarm, p.Lossy && p.Swarm // --swarm=false asks for fixed weights
	}
	if f.flags.Changed("mix") {
		p.Mix = f.given.Mix
	}
	if f.flags.Changed("quorum") {
		p.Quorum = f.given.Quorum
	}
	if f.flags.Changed("lossy") {
		p.Lossy = f.given.Lossy
	}
	f.setClock(&p)
	for _, condition := range f.waits {
		p.Waits = append(p.Waits, fuzz.Wait{For: condition})
	}
	return p, f.weighTimers(&p)
}

// setClock applies the flags about time. Each of them turns the clock on, except --clock=false.
func (f *FuzzFlags) setClock(p *fuzz.Plan) {
	if f.flags.Changed("clock-skew") {
		p.ClockSkewMS = float64(f.clockSkew) / float64(time.Millisecond)
	}
	switch {
	case !f.flags.Changed("clock"):
		p.Clock = p.Clock || p.Pause > 0 || p.ClockSkewMS > 0
	case !f.given.Clock:
		p.Clock, p.Pause, p.ClockSkewMS = false, f.given.Pause, float64(f.clockSkew.Milliseconds())
	case !p.Clock && !f.flags.Changed("pause"):
		p.Clock, p.Pause = true, fuzz.Default().Pause
	default:
		p.Clock = true
	}
}

// weighTimers applies --timer.
func (f *FuzzFlags) weighTimers(p *fuzz.Plan) error {
	p.Timers = maps.Clone(p.Timers)
	for _, text := range f.timers {
		kind, number, own := strings.Cut(text, "=")
		if !own {
			kind, number = "", text
		}
		weight, err := strconv.ParseFloat(number, 64)
		if err != nil {
			return fmt.Errorf("--timer %s: expected a weight, such as 0.05, or TYPE=WEIGHT", text)
		}
		if !own {
			p.Timer, p.Timers = weight, nil
			continue
		}
		if p.Timers == nil {
			p.Timers = map[string]float64{}
		}
		p.Timers[kind] = weight
	}
	return nil
}
