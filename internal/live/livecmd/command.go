// Package livecmd defines molly live, and opens its traces for the commands of package command.
package livecmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/terminal"
	"molly/internal/live"
	"molly/internal/live/openflow"
	"molly/internal/live/search"
	"molly/internal/live/stdio"
	"molly/internal/live/tcp"
	"molly/internal/live/wasm"
)

// Command returns molly live.
func Command(t *cli.Tool) *cobra.Command {
	var f flags
	c := &cobra.Command{
		Use:   "live --workload NAME --bin PROGRAM [-- ARG…]",
		Short: "Inject faults into unmodified programs and minimize the failures",
		Long: `Run a workload against programs that have their own threads and clocks, inject faults, and check
the history. A failure is reduced to a minimal sequence of inputs and reported with its
reproduction rate. minimize, replay, trace and debug --open accept the saved .live traces.

PROGRAM speaks Maelstrom's protocol on standard input and output. A Go program built with
GOOS=wasip1 GOARCH=wasm runs deterministically, in virtual time. --cluster runs TCP servers.

The guide is docs/live.md.

Exit codes: 0 all runs pass, 1 violation, 2 invalid command line, or the program does not start or
breaks the protocol, 3 inconclusive, 130 interrupted.`,
		Example: `  molly live -w broadcast --bin ./node --save traces --draw failure.svg
  molly live -w lin-kv --bin "python3 raft.py" --nodes 3 --nemesis partition,pause
  molly live -w broadcast --bin node.wasm --strategy ldfi --lineage lineage.svg
  molly live --cluster examples/live/etcd/cluster.yaml`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return cli.Usagef("unexpected argument %q: name the program with --bin, "+
					"and put its arguments after --", args[0])
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := f.resolve(c.Flags(), args); err != nil {
				return err
			}
			return run(t, &f)
		},
	}
	f.register(c)
	return c
}

// newEngine selects the backend of a configuration.
func newEngine(
	ctx context.Context, t *cli.Tool, c live.Config, f replayFlags, jobs int,
) (e *search.Engine, done func(), err error) {
	const concurrentNodes = 50 // they mostly wait
	e = &search.Engine{
		Open: stdio.Open, Jobs: cmp.Or(jobs, concurrentNodes/c.Nodes), Replays: f.replays, Peek: f.peek,
	}
	release := func() {}
	switch {
	case c.Cluster != "":
		cluster, err := tcp.Load(c.Cluster)
		if err != nil {
			return nil, nil, err
		}
		e.Open, e.Jobs = cluster.Open, jobs
	case c.OpenFlow():
		e.Open = openflow.Launcher(openflow.Process).Open
	case c.Exact():
		program, err := wasm.Compile(ctx, c.Command[0], wasm.CacheDir())
		if err != nil {
			return nil, nil, cmp.Or(context.Cause(ctx), err)
		}
		e.Open, release = program.Open, program.Close
	}
	if p := terminal.NewProgress(t.Stderr, 0); p != nil {
		e.Progress = p.Say
		return e, func() { p.End(); release() }, nil
	}
	return e, release, nil
}

func makeSaveDir(dir string) error {
	if dir != "" {
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return fmt.Errorf("--save: %w", err)
		}
	}
	return nil
}

func run(t *cli.Tool, f *flags) error {
	if f.shard.Given() {
		if err := f.beginShard(t); err != nil {
			return err
		}
	}
	if err := makeSaveDir(f.save); err != nil {
		return err
	}
	ctx := t.Context()
	e, done, err := newEngine(ctx, t, f.config, f.replayFlags, int(f.jobs))
	if err != nil {
		return err
	}
	strategy := e.Random
	if f.strategy == "ldfi" {
		strategy = e.Lineage
	}
	r := &report{config: f.config, strategy: f.strategy}
	r.search, r.err = strategy(ctx, f.config, f.search)
	for _, trace := range r.search.Failures {
		failure, err := examine(ctx, e, trace, !f.noMinimize)
		r.err = cmp.Or(r.err, err)
		r.add(failure, fmt.Sprint(trace.Config.Seed))
	}
	done()
	if r.search.Runs == 0 && ctx.Err() == nil {
		return r.err
	}
	return cmp.Or(f.finishShard(r), r.finish(t, &f.output, f.save))
}

// add groups a failure with equal ones.
func (r *report) add(failure *search.Failure, seeds ...string) {
	i := slices.IndexFunc(r.groups, func(g *group) bool {
		return search.Signature(g.Trace) == search.Signature(failure.Trace)
	})
	if i < 0 {
		i, r.groups = len(r.groups), append(r.groups, &group{Failure: failure})
	}
	r.groups[i].seeds = append(r.groups[i].seeds, seeds...)
}

// finish saves the traces in dir, if it is set, writes the report and decides the exit code.
func (r *report) finish(t *cli.Tool, o *output, dir string) error {
	var unsaved error
	for _, g := range r.groups {
		if dir != "" {
			unsaved = cmp.Or(unsaved, g.save(unusedName(dir, filepath.Base(g.Violation.Kind))))
		}
	}
	return cmp.Or(o.write(t, r), unsaved, r.outcome())
}

// examine measures the reproduction rate of a failing trace, and optionally minimizes it.
func examine(ctx context.Context, e *search.Engine, t *live.Trace, minimize bool) (*search.Failure, error) {
	if minimize {
		return e.Minimize(ctx, t)
	}
	f := &search.Failure{Trace: t, Original: len(t.Inputs), Minimality: search.NotMinimized}
	m, err := e.Measure(ctx, t)
	if err == nil {
		if t.Rates = m.Rates; m.Same == nil {
			f.Minimality = search.NotReplayable
		}
	}
	return f, err
}

func unusedName(dir, kind string) string {
	for n := 1; ; n++ {
		name := filepath.Join(dir, fmt.Sprintf("%s-%d%s", kind, n, command.LiveExtension))
		if _, err := os.Lstat(name); err != nil {
			return name
		}
	}
}
