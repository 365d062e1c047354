package main

import (
	"context"
	"os"
	"path/filepath"
	"regexp"

	"molly/dedalus/datalog"
	"molly/explore/replay"
	"molly/internal/front/command"
	"molly/internal/output/text"
	"molly/verify/expect"
)

// splitNames separates programs from trace files. A directory goes in both lists.
func splitNames(names []string) (programs, traces []string) {
	for _, name := range names {
		info, err := os.Stat(name)
		ext := filepath.Ext(name)
		folder, saved := err == nil && info.IsDir(), ext == replay.Extension || ext == command.LiveExtension
		if folder || !saved {
			programs = append(programs, name)
		}
		if folder || saved {
			traces = append(traces, name)
		}
	}
	return programs, traces
}

// matching returns the traces whose names match pattern.
func matching(traces []string, pattern *regexp.Regexp) (list []string) {
	for _, name := range traces {
		if pattern.MatchString(name) {
			list = append(list, name)
		}
	}
	return list
}

// ofShard returns the traces that belong to this shard. They are numbered after the first before
// tests.
func (f *testFlags) ofShard(traces []string, before int) (list []string) {
	for i, name := range traces {
		if f.shard.Has(before + i) {
			list = append(list, name)
		}
	}
	return list
}

func (t *tool) replayTraces(
	ctx context.Context, f *testFlags, files []replay.File, open replay.Open,
) ([]*replay.Result, error) {
	run := t.nodeCommands().Runner(command.LiveReplay{Exec: f.exec, Jobs: f.liveJobs})
	report := func(r *replay.Result) { t.printTrace(f, r) }
	return run(ctx, files, open, replay.Options{Jobs: f.jobs, Limit: f.each}, report)
}

// printTrace prints the result of one trace.
func (t *tool) printTrace(f *testFlags, r *replay.Result) {
	if t.Output.IsText() {
		_ = text.Traced(t.textOutput(f), t.style, r, f.verbose) // writing to a buffer cannot fail
	}
	command.ReportReplay(&t.Tool, r)
	_ = t.Flush() // a write error is reported on exit
}

// printTraceSummary prints the trace results of each directory.
func (t *tool) printTraceSummary(f *testFlags, list []*replay.Result) {
	if t.Output.IsText() {
		_ = text.TracedFolders(t.textOutput(f), t.style, list)
	}
}

// traceEntry is the name of a trace's result in a baseline.
const traceEntry = "trace"

// judged returns the results as baseline entries.
func (o outcomes) judged() []expect.Judged {
	all := expect.Judge(o.tested)
	for _, r := range o.replayed {
		all = append(all, expect.Judged{
			File: filepath.ToSlash(r.Name), Name: traceEntry, Program: r.Hash, Verdict: expect.Verdict(r.Status),
			Pos:  datalog.Position{File: r.Name, Line: r.Line(), Column: 1},
			Open: r.Status == replay.Unreadable || r.Status == replay.NotReached,
		})
	}
	return all
}
