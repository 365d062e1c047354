package command

import (
	"cmp"
	"encoding/json"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"molly/explore/perf"
	"molly/internal/base/atomicfile"
	"molly/internal/base/shell"
	"molly/internal/output/perfview"
	"molly/viz/format"
	"molly/viz/scene"
	"molly/viz/svg"
)

func (f *perfFlags) directory() string { return cmp.Or(f.report, f.save) }

func (f *perfFlags) path(name string) string { return filepath.Join(f.directory(), name) }

var perfPage = atomicfile.Matching("a perf report", `^<!doctype html><html lang="en"><meta charset="utf-8"><title>Performance of `)

// directoryFiles yields the paths that --save or --report may write, except that of the model.
func (f *perfFlags) directoryFiles() iter.Seq2[string, *atomicfile.Kind] {
	kinds := map[string]*atomicfile.Kind{}
	if f.directory() != "" {
		for _, name := range []string{"slow", "median", "good", "minimized"} {
			kinds[name+".trace"] = atomicfile.Trace
		}
	}
	if f.report != "" {
		kinds["index.html"] = perfPage
		for _, name := range perfview.PlotNames() {
			kinds[name+".svg"] = format.Figure
		}
	}
	return func(yield func(string, *atomicfile.Kind) bool) {
		for _, name := range slices.Sorted(maps.Keys(kinds)) {
			if !yield(f.path(name), kinds[name]) {
				return
			}
		}
	}
}

// prepareOutput reports unusable destinations before the analysis.
func (f *perfFlags) prepareOutput() error {
	if dir := f.directory(); dir != "" {
		if err := atomicfile.MakeDirectory(dir); err != nil {
			return err
		}
	}
	for path, kind := range f.directoryFiles() {
		if err := kind.Check(path); err != nil {
			return err
		}
	}
	return f.draw.Validate()
}

// writePerfFiles writes the requested files and returns their paths, except those of plots.
func (s *Set) writePerfFiles(f *perfFlags, t *Target, r *perf.Result) (files []string, err error) {
	earlier := map[string]os.FileInfo{}
	for path := range f.directoryFiles() {
		earlier[path] = atomicfile.Stored(path)
	}
	write := func(path string, to func(string) error) {
		if err == nil {
			if err = to(path); err == nil {
				files = append(files, path)
			}
		}
	}
	if f.saveBaseline != "" && r.Verdict != perf.Undecided && r.Verdict != perf.Violated &&
		s.Context().Err() == nil {
		write(f.saveBaseline, func(path string) error {
			text, err := indentedJSON(r.Baseline())
			if err != nil {
				return err
			}
			return atomicfile.Write(path, atomicfile.PerfBaseline, text)
		})
	}
	if f.directory() != "" {
		switch model, failed := indentedJSON(r.Model); {
		case failed != nil:
			return files, failed
		case isSameFile(f.path(modelFile), f.model): // it is an input
		case f.holdsOtherModel(model):
			s.Complain("warning: " + shell.Quote(f.path(modelFile)) + " may have been edited, so it was kept; " +
				"this run did not use it: pass it to --model, or remove it")
		default:
			write(f.path(modelFile), func(string) error { return f.saveModel(model) })
		}
		if r.Slow != nil {
			write(f.path("slow.trace"), r.Slow.Trace.WriteFile)
		}
		if r.Typical != nil {
			write(f.path("median.trace"), r.Typical.Trace.WriteFile)
		}
		if r.Good != nil {
			write(f.path("good.trace"), r.Good.Trace.WriteFile)
		}
		if r.Minimal != nil {
			write(f.path("minimized.trace"), r.Minimal.Trace.WriteFile)
		}
	}
	if f.report != "" {
		write(f.path("index.html"), func(path string) error { return s.writePerfPage(path, f, t, r) })
	}
	for path := range f.directoryFiles() {
		if atomicfile.Unchanged(path, earlier[path]) {
			s.WarnStale(shell.Quote(path))
		}
	}
	return files, cmp.Or(err, s.drawPerf(f, r))
}

func isSameFile(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}

func indentedJSON(value any) ([]byte, error) {
	text, err := json.MarshalIndent(value, "", "  ")
	return append(text, '\n'), err
}

func (s *Set) writePerfPage(path string, f *perfFlags, t *Target, r *perf.Result) error {
	plots := perfview.Plots(r, scene.Style{})
	for _, p := range plots {
		if err := atomicfile.Write(f.path(p.Name+".svg"), format.Figure, svg.Write(p.Scene)); err != nil {
			return err
		}
	}
	title := cmp.Or(strings.Join(t.Words, " "), t.System.Name)
	debug := func(name string) string { return s.debugHint(f.path(name), t.Words) }
	return atomicfile.Write(path, perfPage, perfview.Page(title, r, plots, debug))
}

func (s *Set) drawPerf(f *perfFlags, r *perf.Result) error {
	if !f.draw.Requested() {
		return nil
	}
	for _, p := range perfview.Plots(r, f.draw.Style()) {
		if p.Name == f.plot {
			return f.draw.Write(s.Tool, p.Scene, "")
		}
	}
	s.Complain("warning: nothing drawn, because this result has no plot " + f.plot)
	return nil
}

func (s *Set) printPerfFiles(f *perfFlags, t *Target, r *perf.Result, files []string) {
	if len(files) == 0 {
		return
	}
	s.Printf("\nWrote %s\n", strings.Join(files, ", "))
	if r.Slow != nil && f.directory() != "" {
		s.Printf("Inspect the run with: %s\n", s.debugHint(f.path("slow.trace"), t.Words))
	}
}
