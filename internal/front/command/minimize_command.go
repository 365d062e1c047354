package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"molly/explore/reduce"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/usage"
	"molly/internal/output/nodejson"
	"molly/node/trace"
	"molly/viz/lamport"
	diagram "molly/viz/steps"
)

type minimizeFlags struct {
	Minimize
	json bool
	draw cli.DrawFlag
	exec ExecPolicy
}

func (s *Set) minimizeCommand() *cobra.Command {
	var f minimizeFlags
	c := &cobra.Command{
		Use:   "minimize FILE [TARGET]",
		Short: "Minimize a failing trace",
		Args:  needsTrace,
		RunE:  func(_ *cobra.Command, args []string) error { return s.minimize(&f, args[0], args[1:]) },
	}
	f.Register(c.Flags())
	cli.RegisterJSON(c, &f.json)
	f.draw.Register(c, "the minimized trace")
	f.draw.RegisterWidth(c)
	usage.Flags(c, "Search", "match", "schedules", "no-diverge", "runs", "seed", "exhaust", "executions")
	f.exec.Register(c)
	s.registerLive(c)
	s.registerJobs(c.Flags())
	process.TimeFlag(c)
	return c
}

func (s *Set) minimize(f *minimizeFlags, file string, args []string) error {
	if s.isLive(file) {
		return s.minimizeLive(f, file, args)
	}
	tr, err := trace.ReadFile(file)
	if err := cmp.Or(err, s.checkLiveFlags(f.flags, file), f.draw.Validate()); err != nil {
		return err
	}
	t, err := s.openRecorded(file, tr, args, f.exec)
	if err != nil {
		return err
	}
	defer t.Close()
	line := terminal.NewProgress(s.Stderr, 0)
	f.Tell = line.Say
	r, err := t.Minimize(s.Context(), tr, &f.Minimize)
	line.End()
	if r == nil {
		return s.traceFailure(file, err)
	}
	if errors.Is(err, errUnsaved) {
		f.Output = ""
	}
	return cmp.Or(s.printMinimize(f, file, r), err, minimizeOutcome(s.Context(), r, f.Executions))
}

// minimizeOutcome decides the exit code of minimize.
func minimizeOutcome(ctx context.Context, r *reduce.Result, limit int) error {
	switch r.Ending {
	case reduce.Interrupted:
		return context.Cause(ctx)
	case reduce.Spent:
		return cli.Exit(cli.Inconclusive, fmt.Sprintf("reached the limit of --executions %d", limit))
	}
	return nil
}

func (s *Set) printMinimize(f *minimizeFlags, file string, r *reduce.Result) error {
	var undrawn error
	if f.draw.Requested() {
		input := diagram.Trace(r.Trace, diagram.Options{Timers: true})
		figure := lamport.Draw(input, lamport.Options{Style: f.draw.Style()})
		undrawn = f.draw.Write(s.Tool, figure, "")
	}
	if f.Timing {
		_ = r.Timing(s.Stderr) // a failure of standard error cannot be reported
	}
	if f.json {
		return cmp.Or(nodejson.Encode(&s.Out, nodejson.NewMinimize(file, f.Output, r)), undrawn)
	}
	err := r.Text(&s.Out)
	s.Out.WriteString(s.savedHint(f.Output, r.Trace))
	return cmp.Or(err, undrawn)
}
