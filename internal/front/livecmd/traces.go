package livecmd

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"molly/explore/replay"
	"molly/internal/base/atomicfile"
	"molly/internal/base/shell"
	"molly/internal/base/textfile"
	"molly/internal/base/within"
	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/search"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/usage"
	"molly/internal/output/liveview"
	"molly/node"
	"molly/node/trace"
	"molly/viz"
)

// Traces implements command.Live.
type Traces struct {
	tool  *cli.Tool
	flags replayFlags
	// limits has the values that replace the recorded ones, or 0.
	limits struct {
		initTimeout, settle time.Duration
		maxMessages         int
	}
}

// NewTraces returns the reader of live traces.
func NewTraces(t *cli.Tool) *Traces {
	return &Traces{tool: t, flags: replayFlags{replays: defaultReplays}}
}

// Register implements command.Live.
func (l *Traces) Register(c *cobra.Command) {
	l.flags.register(c, "for .live traces, run `program` instead of the recorded one")
	const recorded = " (default: as recorded)"
	set, limits := c.Flags(), &l.limits
	set.Var(duration{&limits.initTimeout, time.Second}, "init-timeout", "time for a node to start"+recorded)
	set.Var(duration{&limits.settle, time.Second}, "settle", "time for the nodes to converge"+recorded)
	set.IntVar(&limits.maxMessages, "max-messages", 0, "give up on a run after `N` messages"+recorded)
	usage.Flags(c, "Live traces", command.LiveFlags()...)
}

// Read implements command.Live.
func (l *Traces) Read(file string) (command.LiveTrace, error) {
	const maxSize = 1 << 30
	text, err := textfile.ReadFileRaw(file, maxSize)
	if err != nil {
		return nil, err
	}
	var invalid error
	t, err := within.Context(l.tool.Context(), func() (t *live.Trace) {
		t, invalid = live.Decode(text)
		return t
	})
	if err != nil {
		return nil, err
	}
	if invalid != nil {
		return nil, fmt.Errorf("%s: %w", file, invalid)
	}
	if err := l.flags.apply(&t.Config); err != nil {
		return nil, err
	}
	c := &t.Config
	c.InitTimeout = cmp.Or(l.limits.initTimeout, c.InitTimeout)
	c.Settle = cmp.Or(l.limits.settle, c.Settle)
	c.MaxMessages = cmp.Or(l.limits.maxMessages, c.MaxMessages)
	return &saved{l, t, file, fmt.Sprintf("sha256:%x", sha256.Sum256(text))}, t.Config.Validate()
}

// saved implements command.LiveTrace.
type saved struct {
	*Traces
	trace *live.Trace
	file  string
	hash  string
}

func (s *saved) Text() string                                  { return liveview.Text(s.trace) }
func (s *saved) Diagram(bodies bool) viz.Trace                 { return liveview.Diagram(s.trace, bodies) }
func (s *saved) Steps() (witnesses, related []int)             { return liveview.Steps(s.trace) }
func (s *saved) Playback() (*node.System, *trace.Trace, error) { return liveview.Playback(s.trace) }

func (s *saved) Commands() ([]string, error) {
	if s.flags.bin != "" && s.trace.Config.Cluster == "" {
		return nil, nil
	}
	return hostCommands(s.trace.Config)
}

// savedArguments returns the arguments that rerun a trace that was just saved, with the consent to
// its commands if it has any.
func savedArguments(file string, c live.Config) string {
	if commands, _ := hostCommands(c); c.Exact() && len(commands) == 0 { // merge may lack the cluster file
		return shell.Quote(file)
	}
	return shell.Quote(file) + " --exec"
}

// hostCommands returns the command lines that a run starts outside the simulator.
func hostCommands(c live.Config) ([]string, error) {
	if c.Cluster != "" {
		file, err := cluster.Load(c.Cluster)
		if err != nil {
			return nil, fmt.Errorf("the recorded cluster file, relative to the current directory: %w", err)
		}
		if c.Simulate { // the modules have no access to the host
			file = &cluster.File{Checker: file.Checker}
		}
		commands := file.Commands()
		for i := range commands {
			commands[i] = strings.ReplaceAll(commands[i], "{{.Args}}", c.Args)
		}
		return commands, nil
	}
	if c.Exact() { // the module has no access to the host
		return nil, nil
	}
	var words []string
	for _, word := range c.Command {
		words = append(words, shell.Quote(word))
	}
	return []string{strings.Join(words, " ")}, nil
}

func (s *saved) Minimize(ctx context.Context, o command.LiveMinimize) error {
	if s.trace.Violation == nil && (s.trace.Gap == "" || s.trace.Config.Simulate) {
		return errors.New(s.file + ": the trace has no violation")
	}
	if o.Output != "" && !strings.HasSuffix(o.Output, command.LiveExtension) {
		return fmt.Errorf("-o %s: the name of a live trace must end in %s", o.Output, command.LiveExtension)
	}
	c, out := s.trace.Config, &console{stderr: s.tool.Stderr}
	e, done, err := newEngine(ctx, out, c, s.flags, o.Jobs)
	if err != nil {
		return err
	}
	if s.trace.Violation == nil {
		s.trace, err = e.ConfirmStall(ctx, s.trace)
		if s.trace.Violation == nil {
			done()
			return cmp.Or[error](s.excuseSlowStart(err, 0), cli.Exit(cli.Inconclusive,
				s.file+": the run was inconclusive, and its replays show no violation"))
		}
	}
	k := &keeper{file: o.Output, original: s.file}
	result := &output{json: o.JSON, draw: o.Draw}
	reportOf := func(f *search.Failure) *report {
		return &report{config: c, groups: []*group{{Failure: f, seeds: []string{fmt.Sprint(c.Seed)}}}}
	}
	// The backstop prints this report if the work does not stop in time.
	settle := func(r *report) {
		if ctx.Err() == nil && result.print(s.tool, r) == nil {
			s.tool.Settle(cli.Inconclusive)
		}
	}
	settle(reportOf(search.Unminimized(s.trace)))
	var kept *group
	e.Reduced = func(f *search.Failure) {
		r := reportOf(f)
		// A pipe gets only the last result. If a save fails, the last one reports the error.
		if !atomicfile.InPlace(k.file) && k.save(r.groups[0]) == nil {
			kept = r.groups[0]
		}
		settle(r)
	}
	failure, err := e.Minimize(ctx, s.trace)
	done()
	err = s.excuseSlowStart(err, failure.Runs)
	if err != nil && ctx.Err() == nil && failure.Runs == 0 {
		return err // no replay has completed
	}
	r := reportOf(failure)
	r.err = err
	switch {
	case failure.Minimality == search.NotReplayable:
		err = cli.Exit(cli.Inconclusive, "")
	case ctx.Err() != nil && kept != nil && len(kept.Inputs) == len(failure.Inputs) && failure.Rates == nil:
		r.groups[0].file = kept.file // saving a long trace again would delay the exit
	default:
		err = cmp.Or(k.save(r.groups[0]), err)
	}
	return cmp.Or(result.write(s.tool, r), err)
}

// excuseSlowStart makes a slow start inconclusive if the program has started before: in the recorded
// run, or in a number of replays.
func (s *saved) excuseSlowStart(err error, replays int) error {
	if search.IsSlowStart(err, s.trace.Config) && (s.flags.bin == "" || replays > 0) {
		return cli.Exit(cli.Inconclusive, err.Error())
	}
	return err
}

func (s *saved) Replay(ctx context.Context, r *replay.Result, jobs int, accept bool) error {
	t := s.trace
	r.Hash = s.hash
	e, done, err := newEngine(ctx, &console{stderr: s.tool.Stderr}, t.Config, s.flags, jobs)
	if err != nil {
		return err
	}
	m, err := e.Retest(ctx, t)
	done()
	if err != nil {
		return err
	}
	r.Status, r.Summary = replay.OK, "reproduced in "+liveview.Rates(m.Rates)
	now, violation := cmp.Or(m.Same, m.Other), "the violation"
	if t.Expected {
		violation = "the expected violation"
	}
	absence := violation + " no longer occurs: " + r.Summary
	if m.Diverged {
		absence = "the run diverged from the trace, and " + violation + " was " + r.Summary
	}
	if m.Seeds > 0 {
		absence += fmt.Sprintf(" and with 0 of %d other seeds", m.Seeds)
	}
	switch {
	case now != nil:
		if m.Same == nil {
			r.Summary = "a different violation: " + now.Violation.Summary()
		} else if m.Seeds > 0 {
			r.Summary = "the recorded run passes"
			if m.Diverged {
				r.Summary = "the run diverged from the trace"
			}
			r.Summary += fmt.Sprintf(", but its inputs fail with seed %d", now.Config.Seed)
		}
		kind := now.Violation.Kind
		if m.Same != nil {
			kind = t.Violation.Kind // the replay may have it as its Symptom
		}
		r.Summary = kind + ", " + r.Summary
		if m.Same != nil && t.Expected {
			r.Summary = "expected: " + r.Summary
		} else {
			r.Status = replay.Violated
		}
	case m.Gap != "":
		r.Status, r.Summary = replay.Undecided, m.Gap
	case t.Violation == nil && t.Gap == "":
		r.Summary = "no violation, as recorded"
	case t.Violation == nil:
		r.Summary = "no violation, and the run is no longer inconclusive"
	case len(t.Rates) > 0 && t.Rates[0].Reproduced == 0:
		r.Status, r.Summary = replay.Undecided, "the trace was never replayable, so a pass shows nothing"
	case t.Expected:
		r.Status, r.Summary = replay.Gone, absence
	default:
		r.Summary = absence
	}
	if kinds := t.Config.Accept; len(kinds) > 0 {
		r.Summary += " (accepting " + strings.Join(kinds, " and ") + ")"
	}
	if !accept || !r.Status.Failed() {
		return nil
	}
	if m.Same == nil && m.Other != nil {
		t = m.Other
	}
	t.Expected = now != nil
	err = saveTrace(t, s.file)
	r.Accepted = err == nil
	return err
}
