//go:build unix

package main

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// BenchmarkRanges compares the CPU time of the cookbook's table for consensus/raft-lease with that of its cells, run
// singly.
func BenchmarkRanges(b *testing.B) {
	const problem = "prove consensus/raft-lease -D MaxTerm=2 -D MaxIndex=1 --crashes 0 --restarts 0 "
	t := benchmarkTools(b)
	seconds := func(flags string) float64 {
		c := exec.CommandContext(b.Context(), t.molly, strings.Fields(problem+flags)...)
		if err := c.Run(); c.ProcessState == nil {
			b.Fatal(err)
		} else if c.ProcessState.ExitCode() > 1 {
			b.Logf("no verdict with %s: %v", flags, err)
		}
		return (c.ProcessState.UserTime() + c.ProcessState.SystemTime()).Seconds()
	}
	for b.Loop() {
		table, singly := seconds("-D Margin=0..2 --skew 1..2"), 0.0
		for margin := range 3 {
			for skew := 1; skew <= 2; skew++ {
				singly += seconds(fmt.Sprintf("-D Margin=%d --skew %d", margin, skew))
			}
		}
		b.ReportMetric(table, "table-s")
		b.ReportMetric(singly, "singly-s")
		b.ReportMetric(table/singly, "ratio")
	}
	b.ReportMetric(0, "ns/op")
}
