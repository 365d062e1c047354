package command

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"molly/datalog"
	"molly/dedalus"
	"molly/explore/replay"
	"molly/export/junit"
	"molly/internal/cli"
	"molly/internal/process"
	"molly/internal/render/nodejson"
	"molly/internal/render/sariflog"
	"molly/internal/walk"
)

// LiveResult is the outcome of replaying a live trace. It has rates where a replay.Result has steps.
type LiveResult struct {
	Status   replay.Status
	Summary  string
	Accepted bool

	file    string
	elapsed time.Duration
}

func (r *LiveResult) ok() bool { return r.Status == replay.OK || r.Accepted }

// findTraces is o.Files, and also returns the live traces of the shard.
func (s *Set) findTraces(o *Replay, names []string) (files []replay.File, live []string, err error) {
	var all, others []string
	for _, name := range names {
		if s.isLive(name) {
			all = append(all, filepath.Clean(name))
			continue
		}
		if others = append(others, name); s.live != nil {
			found, _ := walk.OnDisk(name, LiveExtension) // o.Files reports the error
			all = append(all, found...)
		}
	}
	slices.Sort(all)
	for i, file := range slices.Compact(all) {
		if o.Shard.Has(i) {
			live = append(live, file)
		}
	}
	if found, err := replay.Find(others...); err != nil || len(found) == 0 && len(all) > 0 {
		return nil, live, err
	}
	files, err = o.Files(others)
	return files, live, err
}

func (s *Set) replayAllLive(o *Replay, p ExecPolicy, files []string) (list []*LiveResult) {
	width := 0
	for _, file := range files {
		width = max(width, len([]rune(file)))
	}
	for _, file := range files {
		r := s.replayLive(o, p, file)
		list = append(list, r)
		if s.Output.IsText() {
			fmt.Fprintf(unbuffered{s.Tool}, "%-*s  %-10s  %s\n",
				width, file, r.Status, strings.ReplaceAll(r.Summary, "\n", "\n    "))
		}
		if s.Output.Format >= cli.SARIF && !r.ok() && r.Status != replay.NotReached {
			s.AddFindings(sariflog.Finding{Diagnostic: dedalus.Diagnostic{
				Severity: dedalus.Error, Code: string(r.Status), Message: r.Summary,
				Pos: datalog.Position{File: file, Line: 1, Column: 1}, Width: 1,
			}})
		}
	}
	return list
}

func (s *Set) replayLive(o *Replay, p ExecPolicy, file string) *LiveResult {
	r := &LiveResult{file: file, Status: replay.NotReached, Summary: "stopped early"}
	if s.Context().Err() != nil {
		return r
	}
	t, err := s.readLive(file, s.given(nil))
	if err == nil {
		err = s.authorizeLive(t, p)
	}
	start := time.Now()
	ctx, cancel := process.WithTimeout(s.Context(), o.Each)
	defer cancel()
	if err == nil {
		err = t.Replay(ctx, r, int(min(s.jobs, maxJobs)), o.Accept)
	}
	switch r.elapsed = time.Since(start); {
	case r.Accepted:
		r.Summary += "; accepted"
	case err == nil || s.Context().Err() != nil:
	case ctx.Err() != nil:
		r.Status, r.Summary = replay.Undecided, fmt.Sprintf("timed out after %v", o.Each)
	default:
		r.Status, r.Summary = replay.Unreadable, strings.TrimPrefix(err.Error(), file+": ")
	}
	return r
}

func (r *LiveResult) addTo(doc *nodejson.Replay) {
	doc.OK = doc.OK && r.ok()
	doc.Traces = append(doc.Traces, nodejson.ReplayedTrace{
		File: r.file, OK: r.ok(), Status: r.Status, Text: r.Summary, Accepted: r.Accepted,
		Elapsed: nodejson.Seconds(r.elapsed),
	})
}

func liveSuites(list []*LiveResult) []junit.Suite {
	if len(list) == 0 {
		return nil
	}
	suite := junit.Suite{Name: "live"}
	for _, r := range list {
		file := filepath.ToSlash(r.file)
		c := junit.Case{Name: file, Class: suite.Name, File: file, Line: 1, Time: junit.Seconds(r.elapsed)}
		switch problem := (&junit.Problem{Message: r.Summary, Type: string(r.Status), Text: r.Summary}); {
		case r.ok():
		case r.Status.Failed():
			c.Failure = problem
		default:
			c.Error = problem
		}
		suite.Add(c)
	}
	return []junit.Suite{suite}
}
