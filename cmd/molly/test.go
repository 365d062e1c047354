package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/explore/replay"
	"molly/export/sarif"
	"molly/internal/base/atomicfile"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/shardfile"
	"molly/internal/output/junit"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify/expect"
)

type testFlags struct {
	sources  sources
	verbose  bool
	pattern  string
	jobs     int
	liveJobs int // --jobs, if it is given
	each     time.Duration
	effort   int
	shard    shardfile.Flags
	junit    string
	baseline baselineFlags
	exec     command.ExecPolicy

	certificates string
}

func (t *tool) testCommand() *cobra.Command {
	var f testFlags
	c := &cobra.Command{
		Use:   "test [DIR…]",
		Short: "Check specs against their // expect: comments",
		RunE: func(c *cobra.Command, dirs []string) error {
			if c.Flags().Changed("jobs") {
				f.liveJobs = f.jobs
			}
			if err := checkBounds(c); err != nil {
				return err
			}
			return t.test(c.Context(), &f, dirs)
		},
	}
	f.sources.register(c)
	t.RegisterOutput(c, &f.sources.json)
	process.MemoryFlag(c)
	process.TimeFlag(c)
	flags := c.Flags()
	flags.DurationVar(&f.each, "timeout-each", 0, "`time` limit for each expectation, such as 30s")
	flags.IntVar(&f.effort, "effort", decide.DefaultEffort, "search with the effort `N` of molly verify")
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "also list passing expectations")
	flags.StringVar(&f.pattern, "run", "", `check only expectations whose "FILE:LINE ⟨EOT,EFF,Crashes⟩ `+
		"→ verdict faults\" matches `regexp`")
	f.shard.Register(c, "expectations")
	flags.IntVarP(&f.jobs, "jobs", "j", runtime.GOMAXPROCS(0), "check `N` expectations in parallel")
	flags.StringVar(&f.junit, "junit", "",
		"also write JUnit XML to `file` (- replaces the normal output)")
	cli.Writes(flags, "junit", atomicfile.JUnit)
	flags.StringVar(&f.certificates, "certificates", "",
		"write a certificate for each verdict under `dir`, for molly check-certificate")
	cli.Writes(flags, "certificates", cli.Directory)
	f.baseline.register(c)
	f.exec.Register(c)
	flagvalue.Complete(c, "timeout-each")
	return c
}

// validate rejects invalid flags before any work is done.
func (f *testFlags) validate(o cli.Output) error {
	switch {
	case f.jobs < 1:
		return usageError("--jobs %d: must be at least 1", f.jobs)
	case f.each < 0:
		return usageError("--timeout-each %v: must be positive", f.each)
	case f.junit == "-" && o.Format != cli.Text:
		return usageError("--junit - and --format both write to standard output: give --junit a file name")
	}
	return nil
}

func (t *tool) test(ctx context.Context, f *testFlags, dirs []string) error {
	if err := f.validate(t.Output); err != nil {
		return err
	}
	if len(dirs) == 0 {
		dirs = []string{"."}
	}
	known, err := f.baseline.read(t)
	if err != nil {
		return err
	}
	w, err := t.findTests(ctx, f, dirs)
	if err == nil && f.shard.Given() {
		err = t.beginTestShard(f, w)
	}
	if err != nil {
		return err
	}
	open := t.nodeCommands().Opener(w.traces, f.exec)
	var found outcomes
	var why error
	found.tested, why = molly.Test(ctx, w.files, f.jobs, func(x expect.Tested) { t.printFile(ctx, f, x) })
	for _, x := range found.tested {
		if err := x.Broken(); err != nil {
			return err
		}
	}
	if len(w.traces) > 0 {
		found.replayed, why = t.replayTraces(ctx, f, w.traces, open)
		t.printTraceSummary(f, found.replayed)
	}
	end := f.end(found, why)
	if f.baseline.changed != nil {
		known = known.Upgrade(ctx, found.tested)
		found.changes = known.Compare(found.judged(), func(k expect.Known) bool { return f.shard.First() && w.missing(k, dirs) })
		end.Code = codeAfterChanges(end.Code, found.changes)
		t.warnOfEditions(ctx, found.changes, found.tested)
		t.findChanges(found.changes, found.tested)
	}
	err = t.result(f, end, found)
	if err == nil && end.Code != exitInterrupted {
		removed := func(k expect.Known) bool { return w.missing(k, dirs) }
		err = cmp.Or(t.writeJUnit(f, found), f.baseline.write(found, end, removed))
	}
	if cmp.Or(err, why, ctx.Err()) == nil && f.shard.Dir != "" {
		err = f.finishShard(t.Counted(end.Code), found)
	}
	if err != nil {
		return err
	}
	return end.OrNil()
}

// work lists the programs and traces to test.
type work struct {
	all    []*expect.File // all programs with expectations
	files  []*expect.File // the programs with only their selected expectations
	saved  []string       // all trace files
	traces []replay.File  // the selected traces
}

// findTests collects the tests under names, which are programs, trace files, or directories of
// both.
func (t *tool) findTests(ctx context.Context, f *testFlags, names []string) (w work, err error) {
	pattern, err := regexp.Compile(f.pattern)
	if err != nil {
		return w, usageError("--run: invalid pattern: %s", strings.TrimPrefix(err.Error(), "error parsing regexp: "))
	}
	programs, traces := splitNames(names)
	if w.saved, err = t.nodeCommands().FindTraces(traces); err != nil {
		return w, err
	}
	if len(programs) > 0 {
		w.all, err = t.loadTests(ctx, f.sources, programs)
		if err != nil && !(isError[*molly.NoTestsError](err) && len(w.saved) > 0) {
			return w, err
		}
	}
	files := t.selectExpectations(f, w.all, pattern)
	chosen := matching(w.saved, pattern)
	if len(files)+len(chosen) == 0 {
		return w, usageError("--run %s: no expectation matches", quote(f.pattern))
	}
	w.files, w.traces = expect.Take(f.shard.Shard, files), t.nodeCommands().ReadTraces(f.ofShard(chosen, expect.Shared(files)))
	return w, nil
}

// missing reports whether a baseline entry lies under names but no longer exists.
func (w work) missing(k expect.Known, names []string) bool {
	if slices.ContainsFunc(w.saved, func(name string) bool { return filepath.ToSlash(name) == k.File }) {
		return false
	}
	return expect.Missing(k, w.all, names)
}

// outcomes holds the results of molly test.
type outcomes struct {
	tested   []expect.Tested
	replayed []*replay.Result
	changes  []expect.Change // nil without --changed
}

// selectExpectations returns the files with the expectations that match pattern, and applies the
// flags to them.
func (t *tool) selectExpectations(f *testFlags, all []*expect.File, pattern *regexp.Regexp) []*expect.File {
	if t.Output.Format != cli.JSON || t.Output.Werror {
		expect.Once(all)
	}
	if t.Output.Werror {
		expect.WarningsAsErrors(all)
	}
	files := expect.Matching(all, pattern)
	for _, x := range files {
		x.Limit, x.Certificates = f.each, f.certificates
		x.Effort = f.effort
	}
	return files
}

// printFile prints the results of one file.
func (t *tool) printFile(ctx context.Context, f *testFlags, x expect.Tested) {
	t.Concerning(x.Name)
	t.Show(x.Warnings)
	t.Show(x.Errors)
	if t.Output.IsText() {
		if f.baseline.changed == nil || f.verbose || x.Held() < len(x.Results) || x.Bad() {
			_ = text.Tested(t.textOutput(f), t.style, x, f.sources.include, f.verbose) // writing to a buffer cannot fail
		}
		_ = t.Flush() // a write error is reported on exit
	}
	if t.Output.Format < cli.SARIF {
		return
	}
	for _, r := range x.Results {
		if d, ok := text.Failed(x, f.sources.include, r); ok {
			t.AddFindings(sarif.OfTest(ctx, d, x, r))
		}
	}
}

// textOutput returns the writer for the text results: standard error if JUnit XML goes to standard
// output.
func (t *tool) textOutput(f *testFlags) io.Writer {
	if f.junit == "-" {
		return t.Stderr
	}
	return &t.Out
}

// end returns the exit code and message for the results. why is the error that stopped the tests
// early, if any.
func (f *testFlags) end(found outcomes, why error) *cli.Outcome {
	sum, traces, end := expect.Sum(found.tested), replay.Sum(found.replayed), &cli.Outcome{}
	if why != nil {
		end = afterFiles(why, sum.Done+traces.All()-traces[replay.NotReached], sum.Files+traces.All())
	}
	switch {
	case end.Code == exitInterrupted:
	case sum.Bad > 0, traces[replay.Unreadable] > 0:
		return &cli.Outcome{Code: exitUsage}
	case !sum.OK(), traces.Failed() > 0:
		end.Code = exitCounterexample // a failure takes precedence over an early stop
	case sum.Undecided+traces[replay.Undecided] > 0 && why == nil:
		all := numeral.Count(sum.Expectations, "expectation")
		switch n := traces.All(); {
		case sum.Expectations == 0:
			all = numeral.Count(n, "trace")
		case n > 0:
			all += " and " + numeral.Count(n, "trace")
		}
		message := fmt.Sprintf("%d of %s not decided", sum.Undecided+traces[replay.Undecided], all)
		if f.each > 0 {
			message += fmt.Sprint(" in ", f.each)
		}
		return cli.Exit(exitInconclusive, message)
	}
	return end
}

// result prints the summary of all files.
func (t *tool) result(f *testFlags, end *cli.Outcome, found outcomes) error {
	switch t.Output.Format {
	case cli.JSON:
		if end.Code == exitInterrupted {
			return nil
		}
		out := wire.NewTest(found.tested, found.replayed)
		if found.changes != nil {
			out.Changes = wire.NewVerdictChanges(found.changes)
		}
		return wire.Encode(&t.Out, out)
	case cli.SARIF:
		return nil
	}
	var err error
	if found.changes != nil {
		err = text.Changes(t.textOutput(f), t.style, found.changes)
	}
	err = cmp.Or(err, text.Tests(t.textOutput(f), found.tested, found.replayed))
	return cmp.Or(err, concludeChanges(t.textOutput(f), found.changes))
}

// writeJUnit writes the JUnit report, if requested. A file is replaced atomically.
func (t *tool) writeJUnit(f *testFlags, found outcomes) error {
	if f.junit == "" {
		return nil
	}
	report := f.junitReport(found)
	if f.junit == "-" {
		return junit.Write(&t.Out, report)
	}
	return junit.WriteFile(f.junit, report)
}

func (f *testFlags) junitReport(found outcomes) junit.Suites {
	again := func(x expect.Tested, r expect.Result) string {
		return text.TestCommand(x.File, f.sources.include, r)
	}
	suites := append(expectationSuites(found.tested, again), junit.OfTraces(found.replayed, text.ReplayCommand)...)
	report := junit.Suites{Name: "molly test"}
	report.Add(failChanges(suites, found.changes)...)
	return report
}

// afterFiles returns the outcome of a command that a resource limit or an interrupt stopped after
// done files.
func afterFiles(why error, done, files int) *cli.Outcome {
	return cli.Partial(why, done, numeral.Count(files, "file"))
}

// loadTests loads the files that have expectations.
func (t *tool) loadTests(ctx context.Context, s sources, dirs []string) ([]*expect.File, error) {
	list, err := molly.Sources{Include: s.include, Define: s.define}.Tests(ctx, nil, dirs...)
	if unread, ok := errors.AsType[*molly.UnreadError](err); ok {
		return nil, afterFiles(unread.Err, 0, unread.Files)
	}
	return list, err
}
