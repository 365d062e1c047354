//go:build unix

package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// BenchmarkRecovery proves that full-size protocols recover, including the check of the proof. The binary that
// MOLLY_BASELINE names, if any, gets a minute for each.
func BenchmarkRecovery(b *testing.B) {
	const specs = "internal/dev/bench/testdata/lemmas/"
	t, baseline := benchmarkTools(b), os.Getenv("MOLLY_BASELINE")
	for _, problem := range []struct{ name, command string }{
		{"percolator", "prove " + specs + "percolator.ded --settle --invariant running"},
		{"mongo", "prove " + specs + "mongo.ded --settle -D MaxIndex=1 --cap term=2 --invariant behind"},
		{"vr-progress", "prove consensus/vr-progress"},
		{"ranks", "prove verify/prove/testdata/counters/priority.core.ded --settle"},
		{"cap-until-eff", "prove verify/prove/testdata/counters/priority.core.ded --settle --cap term=2"},
		{"percolator-verify", "verify " + specs + "percolator.ded --look-further=no"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			args := strings.Fields(problem.command)
			for b.Loop() {
				out := reportUsageWithin(b, 10*time.Minute, "molly", append([]string{t.molly}, args...))
				if !strings.HasPrefix(out, "proved") {
					b.Errorf("no proof:\n%s", out)
				}
				if baseline != "" {
					reportUsage(b, "baseline", slices.Concat([]string{baseline}, args, []string{"--timeout", "1m"}))
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
