//go:build unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// scopeSeconds is the CPU time that a tool gets for each instance.
const scopeSeconds = 120

// The configurations are those of the public models, apart from their sizes.
const (
	publicRaft = `INIT Init NEXT Next VIEW view SYMMETRY symmServers
		INVARIANTS LeaderHasAllAckedValues NoLogDivergence
		CONSTANTS Server = {n1, n2, n3} MaxRestarts = 0 MaxElections = %d
		Follower = Follower Candidate = Candidate Leader = Leader Nil = Nil
		EqualTerm = EqualTerm LessOrEqualTerm = LessOrEqualTerm
		RequestVoteRequest = RequestVoteRequest RequestVoteResponse = RequestVoteResponse
		AppendEntriesRequest = AppendEntriesRequest AppendEntriesResponse = AppendEntriesResponse `
	publicPaxos = `SPECIFICATION Spec SYMMETRY SymmetricPerms INVARIANT Linearizability
		CONSTANTS Replicas = {s1, s2, s3} Writes = {w1} Reads = {r1} MaxBallot = %d`
)

var (
	mollyFinished = regexp.MustCompile(`(?m)^proved`)
	tlcFinished   = regexp.MustCompile(`\d+ distinct states found, 0 states left`)
)

// BenchmarkLargestScope reports the most terms or ballots with which Molly proves a full-size
// protocol in time, and TLC checks a public model of it. The models differ, so the times have no
// meaningful ratio. TLC_JAR names tla2tools.jar, and TLA_RAFT and TLA_EXAMPLES name clones of
// Vanlightly/raft-tlaplus and tlaplus/Examples.
func BenchmarkLargestScope(b *testing.B) {
	t := benchmarkTools(b)
	for _, p := range []struct {
		name, molly                  string
		clone, module, configuration string
		first                        int // the smallest size that the public model allows
		offset                       int // from a size to Molly's constant
	}{
		{
			name: "raft-1-entry", molly: "consensus/raft -D MaxIndex=1 -D MaxTerm=%d", first: 1,
			clone: "TLA_RAFT", module: "standard-raft/Raft", configuration: publicRaft + "Value = {v1}",
		},
		{
			name: "raft-2-entries", molly: "consensus/raft -D MaxIndex=2 -D MaxTerm=%d", first: 1,
			clone: "TLA_RAFT", module: "standard-raft/Raft", configuration: publicRaft + "Value = {v1, v2}",
		},
		{
			name: "multi-paxos", molly: "consensus/multi-paxos -D MaxSlot=2 -D MaxBallot=%d", first: 2, offset: 2,
			clone: "TLA_EXAMPLES", module: "MultiPaxos-SMR/MultiPaxos_MC", configuration: publicPaxos,
		},
	} {
		b.Run(p.name+"/molly", func(b *testing.B) {
			prove := "prove --async --crashes 0 --restarts 0 " + p.molly
			const first = 2 // a single term leaves a claim unreachable
			reportLargest(b, first, mollyFinished, func(size int) []string {
				return append([]string{t.molly}, strings.Fields(fmt.Sprintf(prove, size+p.offset))...)
			})
		})
		b.Run(p.name+"/tlc", func(b *testing.B) {
			jar, clone := os.Getenv("TLC_JAR"), os.Getenv(p.clone)
			if jar == "" || clone == "" {
				b.Skipf("TLC_JAR or %s is not set", p.clone)
			}
			module := filepath.Join(clone, "specifications", p.module)
			reportLargest(b, p.first, tlcFinished, func(size int) []string {
				return tlcCommand(b, jar, module, fmt.Sprintf(p.configuration, size))
			})
		})
	}
}

// reportLargest raises the size of an instance until the command exceeds its CPU time.
func reportLargest(b *testing.B, size int, finished *regexp.Regexp, command func(size int) []string) {
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(0, "largest")
	limited := []string{"-c", fmt.Sprintf(`ulimit -t %d; exec "$@"`, scopeSeconds), "sh"}
	for ; ; size++ {
		c := exec.CommandContext(b.Context(), "sh", append(limited, command(size)...)...)
		out, err := c.CombinedOutput()
		if c.ProcessState == nil {
			b.Fatal(err)
		}
		seconds := (c.ProcessState.UserTime() + c.ProcessState.SystemTime()).Seconds()
		if !c.ProcessState.Exited() {
			b.Logf("size %d: stopped after %.0f s", size, seconds)
			return
		}
		if err != nil || !finished.Match(out) {
			b.Fatalf("size %d: no pass (%v):\n%s", size, err, out)
		}
		b.Logf("size %d: %s, %.1f s", size, finished.Find(out), seconds)
		b.ReportMetric(float64(size), "largest")
		b.ReportMetric(seconds, "largest-s")
	}
}
