// Package livecmd defines molly live, and opens its traces for the commands of package command.
package livecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/spf13/cobra"

	"molly/internal/base/shell"
	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/openflow"
	"molly/internal/code/live/search"
	"molly/internal/code/live/stdio"
	"molly/internal/code/live/tcp"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator"
	"molly/internal/front/cli"
	"molly/internal/front/command"
)

const exitCodes = `Exit codes: 0 all runs pass, 1 violation, 2 invalid command line, or the program does not start or
breaks the protocol, 3 inconclusive, 130 interrupted.`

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
GOOS=wasip1 GOARCH=wasm runs deterministically, in virtual time. --cluster runs TCP servers,
and --simulate runs their modules from molly build, as molly simulate does after building them.

By default, the runs have different rates, with bursts, and partitions overlap with delays and
pauses. A pass has injected each kind of fault in --nemesis, and names the other kinds.

The last run waits for all of --settle and reads again. A run has at most 200 nodes, 10,000 clients
and 299,999 operations. The guide is docs/live.md, which lists the other limits.

` + exitCodes,
		Example: `  molly live -w broadcast --bin ./node --save traces --draw failure.svg
  molly live -w lin-kv --bin "python3 raft.py" --nodes 3 --nemesis partition,pause
  molly live -w broadcast --bin node.wasm --strategy ldfi --lineage lineage.svg
  molly live --cluster examples/live/etcd/cluster.yaml
  molly live --cluster cluster.yaml --simulate --save found`,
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
	ctx context.Context, out *console, c live.Config, f replayFlags, jobs int,
) (e *search.Engine, done func(), err error) {
	const concurrentNodes = 50 // they mostly wait
	e = &search.Engine{
		Open: stdio.Open, Jobs: cmp.Or(jobs, concurrentNodes/c.Nodes), Replays: f.replays, Peek: f.peek,
	}
	if c.Exact() {
		e.Parallel = cmp.Or(jobs, runtime.GOMAXPROCS(0))
	}
	release := func() {}
	switch {
	case c.Cluster != "":
		file, err := cluster.Load(c.Cluster)
		if err != nil {
			return nil, nil, err
		}
		if err := file.CheckNodes(c.Nodes); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", c.Cluster, err)
		}
		e.Open, e.Jobs = (&tcp.Cluster{File: file}).Open, jobs
		if c.Simulate {
			loaded, err := simulator.Load(ctx, file, c, out.showProgress)
			out.printf("")
			if err != nil {
				return nil, nil, cmp.Or(context.Cause(ctx), err)
			}
			e.Stale, e.FreeIdleMemory = loaded.Stale, loaded.FreeIdleMemory
			for _, warning := range loaded.Warnings {
				out.printf("warning: %s\n", warning)
			}
			// The heap is mostly the memory of the modules, which is large and costs nothing to scan.
			previous := debug.SetGCPercent(20)
			e.Open, release = loaded.Open, func() { loaded.Close(); debug.SetGCPercent(previous) }
		}
	case c.OpenFlow():
		e.Open = openflow.Launcher(openflow.Process).Open
	case c.Exact():
		program, err := wasm.Compile(ctx, c.Command[0], wasm.CacheDir())
		if err != nil {
			return nil, nil, cmp.Or(context.Cause(ctx), err)
		}
		e.Open, release = program.Open, func() {
			program.Close()
			if program.Hint() != "" {
				out.printf("warning: %s\n", program.Hint())
			}
		}
		e.FreeIdleMemory = program.FreeIdleMemory
		if c.Simulate {
			e.Open = simulator.Standalone(program, c).Open
		}
		if program.Manifest != nil {
			e.Stale = program.Manifest.Stale(c.Command[0])
		}
	}
	if e.Stale != "" {
		rebuild := "again"
		if c.Cluster != "" {
			rebuild = shell.Quote(c.Cluster)
		}
		e.Stale += ": run molly build " + rebuild
		out.printf("warning: %s\n", e.Stale)
	}
	e.Progress = out.showProgress
	return e, func() { out.printf(""); release() }, nil
}

func run(t *cli.Tool, f *flags) error {
	if f.shard.Given() {
		if err := f.beginShard(t); err != nil {
			return err
		}
	}
	if err := makeDirs("--save", f.save, "--store", f.store); err != nil {
		return err
	}
	ctx, out := t.Context(), &console{stderr: t.Stderr}
	for _, warning := range f.warnings {
		out.warn(warning)
	}
	e, done, err := newEngine(ctx, out, f.config, f.replayFlags, int(f.jobs))
	if err != nil {
		return err
	}
	if f.store != "" || f.logStderr || f.logSend || f.logReceive {
		e.Parallel = 1
	}
	f.search.Packets = f.config.SimulatesServers()
	strategy := e.Random
	if f.strategy == "ldfi" {
		strategy = e.Lineage
	}
	r := &report{config: f.config, strategy: f.strategy, search: &search.Result{}}
	if f.strategy == "random" {
		r.faults = f.search.Plan.Faults
	}
	o := &observer{flags: f, tool: t, console: out, soFar: *r}
	e.Observe = o.observe
	r.search, r.err = strategy(ctx, f.config, f.search)
	if s := r.search; len(s.Failures) == 0 {
		s.Gap, s.RunGap = cmp.Or(s.Gap, e.Stale), cmp.Or(s.RunGap, e.Stale)
	}
	examine := e.Minimize
	if f.noMinimize {
		examine = e.Assess
	}
	for i, trace := range r.search.Failures {
		if err := context.Cause(ctx); err != nil {
			r.err = cmp.Or(r.err, err)
		} else if f.replays > 0 {
			update := o.updater(i)
			e.Reduced = update
			failure, err := examine(ctx, trace)
			r.err = cmp.Or(r.err, err)
			update(failure)
		}
	}
	done()
	if r.search.Runs == 0 && ctx.Err() == nil {
		return r.err
	}
	r.groups, r.undecided, r.store = o.groups(), o.soFar.undecided, o.soFar.store
	return cmp.Or(f.finishShard(r), f.output.write(t, r), o.err, r.outcome())
}

// add groups a failure with equal ones, and returns the group.
func (r *report) add(failure *search.Failure, seeds ...string) *group {
	i := slices.IndexFunc(r.groups, func(g *group) bool {
		return search.Signature(g.Trace) == search.Signature(failure.Trace)
	})
	if i < 0 {
		i, r.groups = len(r.groups), append(r.groups, &group{Failure: failure})
	}
	r.groups[i].seeds = append(r.groups[i].seeds, seeds...)
	return r.groups[i]
}

func unusedName(dir, kind string) string {
	for n := 1; ; n++ {
		name := filepath.Join(dir, fmt.Sprintf("%s-%d%s", filepath.Base(kind), n, command.LiveExtension))
		// Creating the file reserves the name against other processes, such as shards that share dir.
		file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		if err == nil {
			_ = file.Close() // nothing was written
		}
		if !errors.Is(err, os.ErrExist) {
			return name // saving reports any other error
		}
	}
}
