package livecmd

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"molly/internal/base/atomicfile"
	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/front/cli"
	"molly/internal/front/terminal"
)

// console shares standard error between progress and lines of text. It is safe for concurrent use.
type console struct {
	mu       sync.Mutex
	stderr   io.Writer
	progress *terminal.Progress
}

func (c *console) showProgress(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.progress == nil {
		c.progress = terminal.NewProgress(c.stderr, 0)
	}
	c.progress.Say(text)
}

// printf removes the progress display until its next update.
func (c *console) printf(format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.progress.End()
	c.progress = nil
	if format != "" {
		fmt.Fprintf(c.stderr, format, args...)
	}
}

func (c *console) warn(text string) { c.printf("warning: %s\n", text) }

// An observer logs and stores the runs of a search, and secures each violation at once.
type observer struct {
	*flags
	tool    *cli.Tool
	console *console
	// soFar is the report if the work does not end in time. Its groups are in the order of the runs.
	soFar report
	err   error // of the first write that failed
}

func (o *observer) observe(c *live.Config) func(*live.Trace) {
	var dir *runDir
	if o.store != "" {
		var err error
		dir, err = newRunDir(o.store, *c)
		o.fail("--store", err)
	}
	logNet := func(enabled bool, verb string) func([]byte) {
		if !enabled {
			return nil
		}
		return func(line []byte) { o.console.printf("%s %s\n", verb, line) }
	}
	c.Tap = live.Tap{Sent: logNet(o.logSend, "send"), Received: logNet(o.logReceive, "recv")}
	if dir != nil || o.logStderr {
		c.Tap.Stderr = func(node int) io.Writer { return o.nodeLog(dir, node, c.Name(node)) }
	}
	return func(t *live.Trace) {
		var kept *group
		if t != nil {
			kept = o.record(t)
		}
		if dir == nil {
			return
		}
		err := dir.finish(t)
		o.fail("--store", err)
		if err == nil && kept != nil {
			kept.stored = filepath.Join(dir.path, traceName)
		}
		o.soFar.store = dir.path
	}
}

// nodeLog returns the destination of a node's standard error. dir may be nil.
func (o *observer) nodeLog(dir *runDir, node int, name string) io.Writer {
	var writers []io.Writer
	if dir != nil {
		writers = append(writers, dir.log(node))
	}
	if o.logStderr {
		writers = append(writers, &live.Lines{Kind: live.Stderr, Emit: func(out live.Output) {
			o.console.printf("%s: %s\n", name, out.Data)
		}})
	}
	return io.MultiWriter(writers...)
}

func (o *observer) fail(flag string, err error) {
	if err != nil && o.err == nil {
		o.err = fmt.Errorf("%s: %w", flag, err)
	}
}

// record counts a run, and returns its group if the report shows it.
func (o *observer) record(t *live.Trace) *group {
	o.soFar.search.Add(t)
	switch {
	case t.Violation != nil:
		return o.recordViolation(t)
	case t.Gap != "":
		return o.recordInconclusive(t)
	}
	return nil
}

// recordViolation saves and prints a violation before any replay starts.
func (o *observer) recordViolation(t *live.Trace) *group {
	g := &group{Failure: search.Unminimized(t), seeds: []string{fmt.Sprint(t.Config.Seed)}}
	o.soFar.groups = append(o.soFar.groups, g)
	notice := fmt.Sprintf("seed %d found %s: %s\n", t.Config.Seed, t.Violation.Kind, t.Violation.Summary())
	if o.save != "" {
		o.fail("--save", g.saveIn(o.save))
		if g.file != "" {
			notice += "saved as " + g.file + "\n"
		}
	}
	o.settle()
	if o.replays > 0 || o.search.KeepGoing {
		o.console.printf("%s", notice)
	}
	return g
}

// recordInconclusive keeps the first inconclusive run, whose reason the report prints in full.
func (o *observer) recordInconclusive(t *live.Trace) *group {
	if o.search.KeepGoing {
		runs := o.soFar.search.Inconclusive
		o.console.printf("seed %d is inconclusive: %s\n", t.Config.Seed, runs[len(runs)-1].Reason)
	}
	if o.soFar.undecided != nil {
		return nil
	}
	g := &group{Failure: search.Unminimized(t)}
	o.soFar.undecided = g
	if o.save != "" {
		o.fail("--save", g.saveIn(o.save))
	}
	return g
}

// settle makes soFar the result if a limit or an interrupt ends the process abruptly.
func (o *observer) settle() {
	if o.output.print(o.tool, &o.soFar) == nil {
		o.tool.Settle(cli.Violation)
	}
}

// updater returns a function that replaces violation i of the search by a more examined form.
func (o *observer) updater(i int) func(*search.Failure) {
	g := o.soFar.groups[i]
	k := &keeper{file: g.file, original: g.file}
	return func(failure *search.Failure) {
		g.Failure = failure
		o.fail("--save", k.save(g))
		o.settle()
	}
}

// groups merges equal failures, and keeps one saved trace of each.
func (o *observer) groups() []*group {
	var r report
	for _, g := range o.soFar.groups {
		if first := r.add(g.Failure, g.seeds...); slices.Equal(first.seeds, g.seeds) && first.file == "" {
			first.file, first.stored = g.file, g.stored
		} else if g.file != "" {
			o.fail("--save", os.Remove(g.file))
		}
	}
	return r.groups
}

// makeDirs creates the directories that flags name, as "--flag", "dir", and checks that they are
// writable.
func makeDirs(pairs ...string) error {
	for pair := range slices.Chunk(pairs, 2) {
		flag, dir := pair[0], pair[1]
		if dir == "" {
			continue
		}
		if err := atomicfile.MakeDirectory(dir); err != nil {
			return fmt.Errorf("%s: %w", flag, err)
		}
	}
	return nil
}

// splitList splits at commas and ignores surrounding spaces.
func splitList(items ...string) []string {
	return strings.FieldsFunc(strings.Join(items, ","), func(r rune) bool { return r == ',' || r == ' ' })
}
