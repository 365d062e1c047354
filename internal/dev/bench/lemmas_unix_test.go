//go:build unix

package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// BenchmarkLemmas proves full-size protocols safe, including the check of the lemmas and the witnesses. The
// binary that MOLLY_BASELINE names, if any, gets a minute for each.
func BenchmarkLemmas(b *testing.B) {
	const specs, timed = "internal/dev/bench/testdata/lemmas/", "internal/dev/bench/testdata/timed/"
	t, baseline := benchmarkTools(b), os.Getenv("MOLLY_BASELINE")
	for _, problem := range []struct{ name, arguments, invariant string }{
		{"vr", "consensus/vr", ""},
		{"vr-restart", "consensus/vr -D MaxView=1 --role client=c1 --crashes 1 --restarts 1 --crashable replica", ""},
		{"raft", "consensus/raft -D MaxTerm=4 -D MaxIndex=1", ""},
		{"raft-2-entries", "consensus/raft -D MaxTerm=3 -D MaxIndex=2", ""},
		{"multi-paxos", "consensus/multi-paxos -D MaxBallot=5 -D MaxSlot=2 --async", ""},
		{"percolator", specs + "percolator.ded", "atomicity"},
		{"mongo", specs + "mongo.ded -D MaxTerm=3 -D MaxIndex=1", "committed entries agree"},
		{"timed/bundled", "consensus/raft-lease -D MaxTerm=2 -D MaxIndex=1", ""},
		{"timed/raft-lease", timed + "raft-lease.ded", ""},
		{"timed/raft-lease-timers", timed + "raft-lease-timers.ded", ""},
		{"timed/sessions", timed + "sessions.ded", ""},
	} {
		b.Run(problem.name, func(b *testing.B) {
			args := strings.Fields("prove " + problem.arguments)
			if problem.invariant != "" {
				args = append(args, "--invariant", problem.invariant)
			}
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
