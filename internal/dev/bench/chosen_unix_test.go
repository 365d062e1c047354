//go:build unix

package main

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var givenBounds = regexp.MustCompile(` eot=\d+| eff=[1-9]\d*`)

// BenchmarkChosenBounds verifies every model without its EOT and its nonzero EFF, and then with them as a
// baseline. It logs each answer, and also times the default flags.
func BenchmarkChosenBounds(b *testing.B) {
	t := benchmarkTools(b)
	open := editedModels(b, func(_, text string) string { return givenBounds.ReplaceAllString(text, "") })
	specs, _ := filepath.Glob(filepath.Join(models, "*.ded"))
	specs = slices.DeleteFunc(specs, func(name string) bool { return strings.HasSuffix(name, ".core.ded") })
	verify := func(args ...string) (answer string, seconds float64, peak int64) {
		got := measureAnswer(t.molly, append([]string{"verify"}, args...)...)
		return got.answer, got.seconds, int64(got.memory)
	}
	var times, baselines, defaults []float64
	var memory int64
	for b.Loop() {
		for _, spec := range specs {
			unbounded := filepath.Join(open, filepath.Base(spec))
			answer, seconds, peak := verify(withinBounds, unbounded)
			_, baseline, _ := verify(withinBounds, spec)
			_, byDefault, _ := verify(unbounded)
			defaults = append(defaults, byDefault)
			times, baselines, memory = append(times, seconds), append(baselines, baseline), max(memory, peak)
			b.Logf("%s: %s, %.2f s", filepath.Base(spec), answer, seconds)
			if strings.HasSuffix(spec, "_bug.ded") && answer != "counterexample" {
				b.Errorf("the bug of %s is not found", spec)
			}
		}
	}
	slices.Sort(times)
	slices.Sort(baselines)
	slices.Sort(defaults)
	b.ReportMetric(median(defaults), "default-median-s")
	b.ReportMetric(slices.Max(defaults), "default-max-s")
	b.ReportMetric(median(times), "median-s")
	b.ReportMetric(median(baselines), "baseline-median-s")
	b.ReportMetric(slices.Max(times), "max-s")
	b.ReportMetric(float64(memory), "max-rss")
}
