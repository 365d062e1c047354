package command

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"molly/explore/perf"
	"molly/internal/base/atomicfile"
	"molly/internal/front/render/perfview"
	"molly/viz/scene"
	"molly/viz/svg"
)

func (f *perfFlags) directory() string { return cmp.Or(f.report, f.save) }

func (f *perfFlags) path(name string) string { return filepath.Join(f.directory(), name) }

// prepareOutput reports unusable destinations before the analysis.
func (f *perfFlags) prepareOutput() error {
	if dir := f.directory(); dir != "" {
		if err := prepareDirectory(dir); err != nil {
			return err
		}
	}
	if f.saveBaseline != "" {
		if err := checkOutput(f.saveBaseline); err != nil {
			return fmt.Errorf("--save-baseline: %w", err)
		}
	}
	return f.draw.Validate()
}

// writePerfFiles writes the requested files and returns their paths, except those of plots.
func (s *Set) writePerfFiles(f *perfFlags, t *Target, r *perf.Result) (files []string, err error) {
	write := func(path string, to func(string) error) {
		if err == nil {
			if err = to(path); err == nil {
				files = append(files, path)
			}
		}
	}
	if f.saveBaseline != "" && r.Verdict != perf.Undecided && r.Verdict != perf.Violated &&
		s.Context().Err() == nil {
		write(f.saveBaseline, jsonWriter(r.Baseline()))
	}
	if f.directory() != "" {
		if path := f.path("model.json"); !isSameFile(path, f.model) { // keep the user's edits
			write(path, jsonWriter(r.Model))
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
	return files, cmp.Or(err, s.drawPerf(f, r))
}

func isSameFile(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}

func jsonWriter(value any) func(path string) error {
	return func(path string) error {
		text, err := json.MarshalIndent(value, "", "  ")
		if err != nil {
			return err
		}
		return atomicfile.Write(path, append(text, '\n'))
	}
}

func (s *Set) writePerfPage(path string, f *perfFlags, t *Target, r *perf.Result) error {
	plots := perfview.Plots(r, scene.Style{})
	for _, p := range plots {
		if err := atomicfile.Write(f.path(p.Name+".svg"), svg.Write(p.Scene)); err != nil {
			return err
		}
	}
	title := cmp.Or(strings.Join(t.Words, " "), t.System.Name)
	debug := func(name string) string { return s.debugHint(f.path(name), t.Words) }
	return atomicfile.Write(path, perfview.Page(title, r, plots, debug))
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
