package livecmd

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"molly/internal/base/atomicfile"
	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/front/command"
	"molly/internal/output/liveview"
	"molly/internal/output/nodejson"
	"molly/viz/format"
	"molly/viz/lamport"
	"molly/viz/scene"
)

// traceName is the trace in the directory of a run.
const traceName = "run" + command.LiveExtension

// runDirLayout formats a time as the name of a run's directory.
const runDirLayout = "20060102T150405.000Z0700"

// A runDir has the files of one run, in Maelstrom's layout: STORE/WORKLOAD/TIME.
type runDir struct {
	path string

	mu   sync.Mutex
	logs []*os.File // by node
	err  error
}

// newRunDir creates the directory and points the links named latest at it.
func newRunDir(store string, c live.Config) (*runDir, error) {
	parent := filepath.Join(store, c.Workload)
	if err := os.MkdirAll(parent, 0o777); err != nil {
		return nil, err
	}
	d, err := &runDir{}, os.ErrExist
	for at := time.Now(); errors.Is(err, os.ErrExist); at = at.Add(time.Millisecond) {
		d.path = filepath.Join(parent, at.Format(runDirLayout))
		err = os.Mkdir(d.path, 0o777)
	}
	if err != nil {
		return nil, err
	}
	d.err = os.Mkdir(filepath.Join(d.path, "node-logs"), 0o777)
	for _, name := range c.Names() {
		log, err := os.Create(filepath.Join(d.path, "node-logs", name+".log"))
		d.logs, d.err = append(d.logs, log), cmp.Or(d.err, err)
	}
	for _, dir := range []string{store, parent} {
		link := filepath.Join(dir, "latest")
		target, _ := filepath.Rel(dir, d.path) // d.path is inside dir
		if isLinkToRun(link) {
			_ = os.Remove(link)
		}
		_ = os.Symlink(target, link) // Windows needs a privilege; the report has the real path
	}
	return d, nil
}

// isLinkToRun reports whether a path is a link that newRunDir or Maelstrom made.
func isLinkToRun(path string) bool {
	target, _ := os.Readlink(path) // "" is no time
	_, err := time.Parse(runDirLayout, filepath.Base(target))
	return err == nil
}

// nodeLog appends to the log of a node. It never fails, which would break the node's pipe.
type nodeLog struct {
	dir  *runDir
	node int
}

func (l nodeLog) Write(data []byte) (int, error) {
	l.dir.mu.Lock()
	defer l.dir.mu.Unlock()
	_, err := l.dir.logs[l.node].Write(data)
	l.dir.err = cmp.Or(l.dir.err, err)
	return len(data), nil
}

func (d *runDir) log(node int) io.Writer { return nodeLog{d, node} }

// finish closes the logs and, if the run has a trace, writes the other files.
func (d *runDir) finish(t *live.Trace) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	errs := []error{d.err}
	for _, log := range d.logs {
		errs = append(errs, log.Close())
	}
	if t == nil {
		return cmp.Or(errs...)
	}
	write := func(name string, content []byte) {
		errs = append(errs, atomicfile.Write(filepath.Join(d.path, name), atomicfile.New, content))
	}
	draw := func(name string, s *scene.Scene) {
		svg, _ := format.ByName("svg")
		errs = append(errs, format.Write(s, []format.Target{{Path: filepath.Join(d.path, name), Format: svg}}, nil))
	}
	errs = append(errs, saveTrace(t, filepath.Join(d.path, traceName)))
	r := &report{config: t.Config, strategy: "random", search: search.ResultOf(t)}
	if t.Violation != nil {
		r.add(search.Unminimized(t), fmt.Sprint(t.Config.Seed))
	}
	var results bytes.Buffer
	errs = append(errs, nodejson.Encode(&results, r.document()))
	write("results.json", results.Bytes())
	write("results.edn", edn(r.document()))
	write("history.txt", []byte(liveview.History(t)))
	draw("latency.svg", liveview.Latencies(t).Draw(scene.Style{}))
	draw("messages.svg", lamport.Draw(liveview.Diagram(liveview.Beginning(t), false), lamport.Options{}))
	return cmp.Or(errs...)
}

// edn formats the results that scripts look for in Maelstrom's results.edn, under the same keys.
func edn(doc nodejson.Live) []byte {
	s := doc.Search
	count := s.OK + s.Failed + s.Unknown
	text := fmt.Appendf(nil, "{:stats {:count %d, :ok-count %d, :fail-count %d, :info-count %d},\n",
		count, s.OK, s.Failed, s.Unknown)
	text = fmt.Appendf(text, " :availability {:ok-fraction %v},\n", s.Availability)
	text = fmt.Appendf(text, " :net {:servers {:msg-count %d, :msgs-per-op %v}},\n", s.Messages, s.PerOp)
	if q := s.Stable; q != nil {
		text = fmt.Appendf(text, " :workload {:stable-latencies {0 %.0f, 0.5 %.0f, 0.95 %.0f, 0.99 %.0f, 1 %.0f}},\n",
			q.Min, q.Median, q.P95, q.P99, q.Max)
	}
	valid := map[string]string{"passed": "true", "failed": "false", "inconclusive": ":unknown"}
	return fmt.Appendf(text, " :valid? %s}\n", valid[doc.Verdict])
}
