//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkInterleaved proves specs whose nodes handle one message at a time. It also runs the original
// models: Stateright's if STATERIGHT_EXAMPLES names the directory of its compiled examples, and TLC's if TLC_JAR
// and TLA_EXAMPLES are set as for [BenchmarkExamples].
func BenchmarkInterleaved(b *testing.B) {
	const (
		specs  = "internal/dev/bench/testdata/interleaved/"
		verify = "verify " + specs
		paxos  = verify + "paxos_stable.ded "
		mutex  = "N = 3 MaxNat = 7 maxClock = 6 Nat <- NatOverride INVARIANTS BoundedNetwork Mutex CONSTRAINT ClockConstraint"
		ring   = "N = 8 INVARIANT Correctness"
	)
	t, examples := benchmarkTools(b), os.Getenv("STATERIGHT_EXAMPLES")
	jar, clone := os.Getenv("TLC_JAR"), os.Getenv("TLA_EXAMPLES")
	for _, problem := range []struct{ name, molly, stateright, module, constants string }{
		{name: "abd-2-servers", molly: verify + "abd.ded --role server=s1,s2"},
		{name: "abd-2-servers-3-clients", molly: verify + "abd.ded --role server=s1,s2 --role client=c1..c3"},
		{name: "srpaxos", molly: verify + "srpaxos.ded", stateright: "paxos check 2"},
		{name: "srpaxos-3-clients", molly: verify + "srpaxos.ded --role client=c1..c3", stateright: "paxos check 3"},
		{name: "abd-3-servers", molly: verify + "abd.ded", stateright: "linearizable-register check 2"},
		{name: "paxos-loss", molly: paxos + "--async", stateright: "paxos check 2 unordered_duplicating"},
		{name: "paxos-loss-3-clients", molly: paxos + "--async --role client=c1..c3"},
		{name: "paxos-restart", molly: paxos + "--crashes 1 --restarts 1 --crashable server"},
		{"lamport", "prove " + specs + "lamport_may.ded --cap stamp=6", "", "lamport_mutex/MCLamportMutex", mutex},
		{"chang-8-nodes", "prove " + specs + "chang_never.ded --nodes n01..n08", "", "chang_roberts/MCChangRoberts", ring},
	} {
		b.Run(problem.name, func(b *testing.B) {
			for b.Loop() {
				out := t.reportBothFlags(b, strings.Fields(problem.molly))
				if !strings.HasPrefix(out, "proved") {
					b.Errorf("no proof:\n%s", out)
				}
				if words := strings.Fields(problem.stateright); examples != "" && len(words) > 0 {
					reportUsage(b, "stateright", append([]string{filepath.Join(examples, words[0])}, words[1:]...))
				}
				if jar != "" && clone != "" && problem.module != "" {
					module := filepath.Join(clone, "specifications", problem.module)
					reportUsage(b, "tlc", tlcCommand(b, jar, module, "SPECIFICATION Spec CONSTANTS "+problem.constants))
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
