//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// baselineBinary returns the binary that MOLLY_BASELINE names.
func baselineBinary(b *testing.B) string {
	baseline := os.Getenv("MOLLY_BASELINE")
	if baseline == "" {
		b.Skip("set MOLLY_BASELINE to the binary of a release")
	}
	return baseline
}

// BenchmarkSchedule reports the CPU time of commands in which several searches compete, as a fraction of that of
// the baseline.
func BenchmarkSchedule(b *testing.B) {
	t, baseline := benchmarkTools(b), baselineBinary(b)
	for _, problem := range []struct{ name, command, answer string }{
		{"vr-flaw", "verify consensus/vr -D EagerTransfer=1", "counterexample"},
		{"percolator", "prove internal/dev/bench/testdata/lemmas/percolator.ded --invariant atomicity", "proved"},
		{"raft", "prove consensus/raft -D MaxTerm=4 -D MaxIndex=1", "proved"},
		{"raft-2-entries", "prove consensus/raft -D MaxTerm=3 -D MaxIndex=2", "proved"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			args := strings.Fields(problem.command)
			got, before := measureAnswer(t.molly, args...), measureAnswer(baseline, args...)
			if got.answer != problem.answer {
				b.Errorf("molly %s: got %q, want %q", problem.command, got.answer, problem.answer)
			}
			b.ReportMetric(got.seconds/before.seconds, "of-baseline")
			b.ReportMetric(got.seconds, "molly-s")
			b.ReportMetric(got.memory, "molly-max-rss")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// BenchmarkRecordedVerdicts does the same for verify on the project's specs that take the baseline over a second.
func BenchmarkRecordedVerdicts(b *testing.B) {
	t, baseline := benchmarkTools(b), baselineBinary(b)
	var total, totalBefore, worst float64
	for _, dir := range []string{"protocols", "internal/dev"} {
		for _, spec := range openSpecs(b, dir) {
			before := measureAnswer(baseline, "verify", withinBounds, spec)
			if before.seconds <= 1 {
				continue
			}
			got := measureAnswer(t.molly, "verify", withinBounds, spec)
			b.Logf("%s: %v, baseline %v", filepath.Join(filepath.Base(filepath.Dir(spec)), filepath.Base(spec)), got, before)
			total += got.seconds
			totalBefore += before.seconds
			worst = max(worst, got.seconds/before.seconds)
		}
	}
	b.ReportMetric(total/totalBefore, "of-baseline")
	b.ReportMetric(worst, "worst-of-baseline")
	b.ReportMetric(0, "ns/op")
}
