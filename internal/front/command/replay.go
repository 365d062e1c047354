package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"github.com/spf13/pflag"

	"molly/explore/replay"
	"molly/internal/base/atomicfile"
	"molly/internal/base/shard"
	"molly/internal/front/cli"
	"molly/internal/output/junit"
)

// Replay replays saved traces as regression tests.
type Replay struct {
	Jobs   int           // the number of concurrent replays
	Each   time.Duration // the timeout per trace; 0 means none
	Shard  shard.Shard
	Accept bool   // rewrite failing traces to expect the current behavior
	JUnit  string // a file for a JUnit report, or ""
	// Again returns the command line that replays one trace.
	Again func(*replay.Result) string
}

// Register registers the flags.
func (o *Replay) Register(f *pflag.FlagSet) {
	f.IntVarP(&o.Jobs, "jobs", "j", runtime.GOMAXPROCS(0), "replay `N` traces in parallel")
	f.DurationVar(&o.Each, "timeout-each", 0, "`time` limit for each trace, such as 30s")
	f.Var(&o.Shard, "shard", "replay only shard `K/N` of the traces, such as 2/4")
	f.BoolVar(&o.Accept, "accept", false, "rewrite failing traces to expect the current behavior")
	f.StringVar(&o.JUnit, "junit", "", "write a JUnit XML report to `file`")
	cli.Writes(f, "junit", atomicfile.JUnit)
}

// Fits validates the flags before any work is done.
func (o *Replay) Fits() error {
	switch {
	case o.Jobs < 1:
		return fmt.Errorf("--jobs %d: must be at least 1", o.Jobs)
	case o.Each < 0:
		return fmt.Errorf("--timeout-each %v: must be positive", o.Each)
	}
	return nil
}

func (o *Replay) readShard(found []string, read func([]string) []replay.File) ([]replay.File, error) {
	if len(found) == 0 {
		return nil, errors.New("no traces found: trace file names must end in " + replay.Extension + " or " + LiveExtension)
	}
	var mine []string
	for i, name := range found {
		if o.Shard.Has(i) {
			mine = append(mine, name)
		}
	}
	return read(mine), nil
}

// A Runner is replay.Run or an extension of it.
type Runner func(
	context.Context, []replay.File, replay.Open, replay.Options, func(*replay.Result),
) ([]*replay.Result, error)

func (o *Replay) run(
	ctx context.Context, run Runner, files []replay.File, open replay.Open, tell func(*replay.Result),
) ([]*replay.Result, error) {
	var unwritten error
	list, err := run(ctx, files, open, replay.Options{Jobs: o.Jobs, Limit: o.Each}, func(r *replay.Result) {
		if o.Accept && r.Status.Failed() && r.Trace != nil { // a live trace is rewritten by its replay
			if _, err := r.Accept(); err != nil && unwritten == nil {
				unwritten = fmt.Errorf("--accept: %w", err)
			}
		}
		tell(r)
	})
	// After a resource limit, the report still has the failures so far, and skips the other traces.
	atLimit := ctx.Err() != nil && !errors.Is(err, context.Canceled)
	if (err == nil || atLimit) && unwritten == nil && o.JUnit != "" {
		report := junit.Suites{Name: "molly replay"}
		report.Add(junit.OfTraces(list, o.Again)...)
		err = cmp.Or(junit.WriteFile(o.JUnit, report), err)
	}
	return list, cmp.Or(err, unwritten)
}
