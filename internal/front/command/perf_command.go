package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"molly/explore/perf"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/usage"
	"molly/internal/output/nodejson"
	"molly/internal/output/perfview"
)

func (s *Set) perfCommand() *cobra.Command {
	var f perfFlags
	c := &cobra.Command{
		Use:   "perf TARGET",
		Short: "Find and explain unusually slow runs in virtual time",
		RunE:  func(c *cobra.Command, args []string) error { return s.perf(c, &f, args) },
	}
	f.register(c)
	for _, name := range propertyFlags {
		if name != "never" && s.common.Lookup(name) != nil {
			usage.Omit(c, name)
		}
	}
	s.registerJobs(c.Flags())
	process.TimeFlag(c)
	return c
}

func (s *Set) perf(c *cobra.Command, f *perfFlags, args []string) error {
	given := s.given(args)
	for _, name := range propertyFlags {
		if name != "never" && given.Filter(s.isCommon).Has(name) {
			return fmt.Errorf("--%s does not apply to perf: set the stopping condition with --until", name)
		}
	}
	o, err := f.options(c.Flags())
	if err != nil {
		return err
	}
	for _, never := range given.Filter(func(x Setting) bool { return s.isCommon(x) && x.Flag == "never" }) {
		o.Never = append(o.Never, never.Value)
	}
	t, err := s.open(given)
	if err != nil {
		return err
	}
	defer t.Close()
	if f.shard.Given() {
		return s.perfShard(f, t, o)
	}
	return s.runPerf(f, t, o, perf.Analyze)
}

func (s *Set) runPerf(f *perfFlags, t *Target, o perf.Options, engine perfEngine) error {
	if err := f.prepareOutput(); err != nil {
		return err
	}
	begin := time.Now()
	r, stopped := s.analyze(t, o, engine)
	if r == nil {
		return stopped
	}
	files, err := s.writePerfFiles(f, t, r)
	if f.json {
		err = cmp.Or(err, nodejson.Encode(&s.Out, nodejson.NewPerf(t.Words, r, files, time.Since(begin))))
	} else {
		s.Printf("%s", perfview.Text(r))
		s.printPerfFiles(f, t, r, files)
	}
	return cmp.Or(err, perfOutcome(r, stopped))
}

func (s *Set) analyze(t *Target, o perf.Options, engine perfEngine) (*perf.Result, error) {
	update, end := s.progress()
	defer end()
	if update != nil {
		o.Progress = func(phase string, runs int) { update(phase + ": " + count(runs, "run")) }
	}
	o.Header.Options = t.Words
	r, err := engine(s.Context(), t.System, o)
	if errors.Is(err, perf.ErrNoCondition) {
		err = fmt.Errorf("%w: set one with --until, such as --until 'all.done'", err)
	}
	return r, s.failure(err)
}

// perfOutcome decides the exit code of perf. err is the reason for an early stop, if any.
func perfOutcome(r *perf.Result, err error) error {
	switch {
	case r.Verdict == perf.Passed:
		return err
	case r.Verdict == perf.Undecided:
		return cmp.Or[error](err, cli.Exit(cli.Inconclusive, ""))
	case errors.Is(err, context.DeadlineExceeded):
		return cli.Exit(cli.Violation, "timed out: the diagnosis is partial")
	}
	return cmp.Or[error](err, cli.Exit(cli.Violation, ""))
}
