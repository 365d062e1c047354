package main

import (
	"context"
	"os"
	"path/filepath"
	"regexp"

	"molly/datalog"
	"molly/explore/replay"
	"molly/export/text"
	"molly/internal/front/command"
	"molly/verify/expect"
)

// split are the names that lead to programs, and those that lead to traces.
func split(names []string) (programs, traces []string) {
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

// matching are the traces whose names a pattern matches.
func matching(traces []string, pattern *regexp.Regexp) (list []string) {
	for _, name := range traces {
		if pattern.MatchString(name) {
			list = append(list, name)
		}
	}
	return list
}

// ofShard are the traces of the shard, which come after so many expectations.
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
	report := func(r *replay.Result) { t.tellTrace(f, r) }
	return run(ctx, files, open, replay.Options{Jobs: f.jobs, Limit: f.each}, report)
}

// tellTrace shows what came of a trace.
func (t *tool) tellTrace(f *testFlags, r *replay.Result) {
	if t.Output.IsText() {
		_ = text.Traced(t.words(f), t.style, r, f.verbose) // a buffer takes everything
	}
	command.ReportReplay(&t.Tool, r)
	_ = t.Flush() // the end of the command says what went wrong
}

// tellFolders shows what came of the traces of each folder.
func (t *tool) tellFolders(f *testFlags, list []*replay.Result) {
	if t.Output.IsText() {
		_ = text.TracedFolders(t.words(f), t.style, list)
	}
}

// judged is what was found, for baselines.
func (o outcomes) judged() []expect.Judged {
	all := expect.Judge(o.tested)
	for _, r := range o.replayed {
		all = append(all, expect.Judged{
			Known: expect.Known{File: filepath.ToSlash(r.Name), Name: "trace", Program: r.Hash, Verdict: expect.Verdict(r.Status)},
			Pos:   datalog.Position{File: r.Name, Line: r.Line(), Column: 1},
			Open:  r.Status == replay.Unreadable || r.Status == replay.NotReached,
		})
	}
	return all
}
