//go:build unix

package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// BenchmarkSizes proves specs for three, five and seven nodes. The binary that MOLLY_BASELINE names, if any, gets a
// minute for seven nodes alone.
func BenchmarkSizes(b *testing.B) {
	const specs = "internal/dev/bench/testdata/sizes/"
	const paxos = "consensus/multi-paxos -D MaxSlot=1 --invariant agreement --invariant validity -D MaxBallot="
	t, baseline := benchmarkTools(b), os.Getenv("MOLLY_BASELINE")
	for _, problem := range []struct{ name, arguments, sizes, largest string }{
		{"election", "consensus/election", "server=3,5,7", "server=s1..s7"},
		{"paxos", specs + "three-ballots.ded", "acceptor=3,5,7", "acceptor=a1..a7"},
		{"register", specs + "majorities.ded", "replica=3,5,7", "replica=a1..a7"},
		{"raft", "consensus/raft -D MaxTerm=2 -D MaxIndex=1", "server=3,5,7", "server=s1..s7"},
		{"vr", "consensus/vr --role client=c1", "replica=3,5,7", "replica=r0..r6"},
		// The ballots of this spec begin at its number of servers, so each size needs its own limit.
		{"multi-paxos-3", paxos + "4", "server=3", ""},
		{"multi-paxos-5", paxos + "6", "server=5", ""},
		{"multi-paxos-7", paxos + "8", "server=7", "server=s1..s7"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			args := strings.Fields("prove " + problem.arguments)
			for b.Loop() {
				command := slices.Concat([]string{t.molly}, args, []string{"--sizes", problem.sizes})
				if out := reportUsageWithin(b, 10*time.Minute, "molly", command); !strings.HasPrefix(out, "proved") {
					b.Errorf("no proof:\n%s", out)
				}
				if baseline != "" && problem.largest != "" {
					alone := []string{"--role", problem.largest, "--timeout", "1m"}
					reportUsage(b, "baseline", slices.Concat([]string{baseline}, args, alone))
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
