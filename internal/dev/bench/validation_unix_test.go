//go:build unix

package main

import (
	"os"
	"strings"
	"testing"
)

// BenchmarkValidation times commands that validate their proofs, beside the binary that MOLLY_BASELINE names. For the
// cost of the validation, that should be release 0.13.0, which has none.
func BenchmarkValidation(b *testing.B) {
	t, baseline := benchmarkTools(b), os.Getenv("MOLLY_BASELINE")
	for _, problem := range []struct{ name, command string }{
		{"prove/vr", "prove consensus/vr"},
		{"prove/raft", "prove consensus/raft -D MaxTerm=2 -D MaxIndex=1"},
		{"prove/raft-lease", "prove consensus/raft-lease -D MaxTerm=2 -D MaxIndex=1"},
		{"prove/paxos", "prove starter/paxos"},
		{"tolerance/2pc", "tolerance starter/2pc"},
		{"tolerance/ack", "tolerance delivery/ack"},
		{"tolerance/redun", "tolerance delivery/redun"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			// In text, that release searches less for warnings and recovery times.
			args := append(strings.Fields(problem.command), "--json")
			for b.Loop() {
				if out := reportUsage(b, "molly", append([]string{t.molly}, args...)); !strings.Contains(out, "proved") {
					b.Errorf("there is no proof:\n%s", out)
				}
				if baseline != "" {
					reportUsage(b, "baseline", append([]string{baseline}, args...))
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
