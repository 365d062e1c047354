package command

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/pflag"

	"molly/explore/reduce"
	"molly/explore/schedule"
	"molly/internal/base/atomicfile"
	"molly/internal/base/shell"
	"molly/internal/front/cli"
	"molly/node/trace"
)

// Minimize holds the options of Subject.Minimize.
type Minimize struct {
	reduce.Options
	Output string       // a file for the trace, or ""
	Timing bool         // print the duration of each stage to standard error
	Tell   func(string) // receives progress messages; may be nil

	levels []string
	flags  *pflag.FlagSet
}

// Register registers the flags.
func (m *Minimize) Register(f *pflag.FlagSet) {
	m.flags = f
	var names []string
	for _, l := range schedule.Levels() {
		names = append(names, l.String())
	}
	f.StringVarP(&m.Output, "output", "o", "", "save the minimized trace to `file`")
	cli.Writes(f, "output", atomicfile.Trace)
	f.BoolVar(&m.Any, "any", false, "accept any violation, not only the recorded one")
	f.StringSliceVar(&m.levels, "match", names,
		"`levels` for matching pending messages to recorded ones, strictest first")
	f.IntVar(&m.Executions, "executions", 0, "stop after `N` executions (0: unlimited)")
	f.IntVar(&m.Schedules, "schedules", 1,
		"try up to `N` schedules per candidate, substituting messages of the same type")
	f.BoolVar(&m.NoDiverge, "no-diverge", false,
		"abandon a candidate when it reaches a state that is not in the trace")
	f.IntVar(&m.Runs, "runs", reduce.DefaultRuns,
		"end the random search after `N` runs without progress (0: skip it; the default is lower for processes and long traces)")
	f.IntVar(&m.Exhaust, "exhaust", reduce.DefaultExhaust,
		"spend at most `N` events on the exhaustive search (0: skip it; the default is 1/20 for processes)")
	f.Uint64Var(&m.Seed, "seed", 1, "`seed` for the random search")
	f.BoolVar(&m.Timing, "timing", false, "print the duration of each stage to standard error")
}

// options converts the flags. The error names the invalid flag.
func (m *Minimize) options() (reduce.Options, error) {
	o := m.Options
	all := schedule.Levels()
	for _, name := range m.levels {
		i := slices.IndexFunc(all, func(l schedule.Level) bool { return l.String() == name })
		if i < 0 {
			return o, fmt.Errorf("--match %s: the levels are identity, bytes, masked, type", name)
		}
		o.Levels = append(o.Levels, all[i])
	}
	slices.Sort(o.Levels)
	switch {
	case o.Schedules < 1:
		return o, fmt.Errorf("--schedules %d: must be at least 1", o.Schedules)
	case o.Executions < 0:
		return o, fmt.Errorf("--executions %d: must not be negative", o.Executions)
	case o.Runs < 0:
		return o, fmt.Errorf("--runs %d: must not be negative", o.Runs)
	case o.Exhaust < 0:
		return o, fmt.Errorf("--exhaust %d: must not be negative", o.Exhaust)
	}
	o.Stages = reduce.All
	if o.Runs == 0 {
		o.Stages &^= reduce.Again
	}
	if o.Exhaust == 0 {
		o.Stages &^= reduce.Smallest
	}
	// The engine scales the default budgets to the cost of the target.
	if m.flags != nil && !m.flags.Changed("runs") && o.Runs == reduce.DefaultRuns {
		o.Runs = 0
	}
	if m.flags != nil && !m.flags.Changed("exhaust") && o.Exhaust == reduce.DefaultExhaust {
		o.Exhaust = 0
	}
	return o, nil
}

var errUnsaved = errors.New("-o")

// Minimize minimizes an execution and saves the result after each stage. Stopping early is not an
// error. If minimization fails after some progress, or saving fails, it returns both a result and the error.
func (s Subject) Minimize(ctx context.Context, t *trace.Trace, m *Minimize) (*reduce.Result, error) {
	o, err := m.options()
	if err != nil {
		return nil, err
	}
	if m.Tell != nil {
		o.Progress = func(at reduce.Progress) {
			m.Tell(fmt.Sprintf("%s: %d events, %d external, %s", at.Stage, at.Events, at.Externals, count(at.Executions, "execution")))
		}
	}
	if m.Output != "" && !atomicfile.InPlace(m.Output) { // a pipe gets only the last result
		o.Reduced = func(shorter *trace.Trace) {
			shorter.Options = s.Words
			_ = shorter.WriteFile(m.Output) // the last save reports the error
		}
	}
	r, err := reduce.Reduce(ctx, s.System, t, o)
	if r == nil {
		return nil, err
	}
	r.Trace.Options = s.Words
	if m.Output != "" {
		if err := r.Trace.WriteFile(m.Output); err != nil {
			return r, fmt.Errorf("%w: %w", errUnsaved, err)
		}
	}
	return r, err
}

// savedHint returns advice on using a trace that was saved to file, or "" if file is empty.
func (s *Set) savedHint(file string, t *trace.Trace) string {
	if file == "" {
		return ""
	}
	return fmt.Sprintf("\nSaved to %s. To debug it: %s\n", shell.Quote(file), s.debugHint(file, t.Options))
}
