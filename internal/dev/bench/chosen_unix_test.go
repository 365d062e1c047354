//go:build unix

package main

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
)

var givenBounds = regexp.MustCompile(` eot=\d+| eff=[1-9]\d*`)

// BenchmarkChosenBounds verifies every model without its EOT and its nonzero EFF, and then with them as a
// baseline. It logs each answer.
func BenchmarkChosenBounds(b *testing.B) {
	t := benchmarkTools(b)
	open := editedModels(b, func(_, text string) string { return givenBounds.ReplaceAllString(text, "") })
	specs, _ := filepath.Glob(filepath.Join(models, "*.ded"))
	specs = slices.DeleteFunc(specs, func(name string) bool { return strings.HasSuffix(name, ".core.ded") })
	verify := func(spec string) (answer string, seconds float64, peak int64) {
		c := exec.Command(t.molly, "verify", withinBounds, spec)
		out, _ := c.Output() // the first word is the answer
		answer, _, _ = strings.Cut(string(out), ":")
		used := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
		return answer, used.Seconds(), int64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)
	}
	var times, baselines []float64
	var memory int64
	for b.Loop() {
		for _, spec := range specs {
			answer, seconds, peak := verify(filepath.Join(open, filepath.Base(spec)))
			_, baseline, _ := verify(spec)
			times, baselines, memory = append(times, seconds), append(baselines, baseline), max(memory, peak)
			b.Logf("%s: %s, %.2f s", filepath.Base(spec), answer, seconds)
			if strings.HasSuffix(spec, "_bug.ded") && answer != "counterexample" {
				b.Errorf("the bug of %s is not found", spec)
			}
		}
	}
	slices.Sort(times)
	slices.Sort(baselines)
	b.ReportMetric(median(times), "median-s")
	b.ReportMetric(median(baselines), "baseline-median-s")
	b.ReportMetric(slices.Max(times), "max-s")
	b.ReportMetric(float64(memory), "max-rss")
}
