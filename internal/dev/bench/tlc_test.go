package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkTLC compares prove --async with TLC on specs that have the same actions. TLC_JAR names
// tla2tools.jar. TLC runs with one worker, which needs the least CPU time.
func BenchmarkTLC(b *testing.B) {
	jar := os.Getenv("TLC_JAR")
	if jar == "" {
		b.Skip("TLC_JAR is not set")
	}
	const (
		specs = "internal/dev/bench/testdata/tlc/"
		synod = "Acceptors = {%s} Ballots = %d Values = {x, y} None = None INVARIANT Agreement SYMMETRY Symmetry"
	)
	t := benchmarkTools(b)
	for _, problem := range []struct{ name, molly, module, constants string }{
		{"synod", specs + "synod.ded", "Synod", fmt.Sprintf(synod, "a1, a2, a3", 3)},
		{"synod-4-ballots", specs + "synod.ded -D Ballots=4", "Synod", fmt.Sprintf(synod, "a1, a2, a3", 4)},
		{"synod-5-acceptors", specs + "synod.ded -D Ballots=2 -N p,a1,a2,a3,a4,a5", "Synod", fmt.Sprintf(synod, "a1, a2, a3, a4, a5", 2)},
		{"two-phase", specs + "two_phase.ded", "Commit", "Managers = {r1, r2, r3, r4, r5, r6, r7, r8} INVARIANT Consistent"},
		{"raft", "agreement/raft", "Raft", "MaxTerm = 2 MaxLog = 2 INVARIANT Safety"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			config := filepath.Join(b.TempDir(), "model.cfg")
			if err := os.WriteFile(config, []byte("INIT Init NEXT Next CONSTANTS "+problem.constants+"\n"), 0o600); err != nil {
				b.Fatal(err)
			}
			prove := append([]string{t.molly, "prove", "--async"}, strings.Fields(problem.molly)...)
			tlc := []string{
				"java", "-XX:+UseParallelGC", "-cp", jar, "tlc2.TLC", "-workers", "1", "-deadlock",
				"-metadir", b.TempDir(), "-config", config, specs + problem.module + ".tla",
			}
			cpu, _ := medianTimesOf(b, []int{0}, prove, tlc)
			b.ReportMetric(cpu[1], "tlc-s")
			b.ReportMetric(cpu[1]/cpu[0], "tlc/molly")
		})
	}
}

// BenchmarkExamples proves protocols of the repository tlaplus/Examples. If TLC_JAR is set, it also runs
// TLC on those that have a TLA+ module here.
func BenchmarkExamples(b *testing.B) {
	const specs = "internal/dev/bench/testdata/tlc/"
	t, jar := benchmarkTools(b), os.Getenv("TLC_JAR")
	for _, problem := range []struct{ name, molly, module string }{
		{"coins", "coins.ded", "Coins"},
		{"lamport-mutex-2", "lamport_mutex.ded -N a,b", ""},
		{"lamport-mutex-3", "lamport_mutex.ded", ""},
		{"ewd998-2", "ewd998.ded -N n0,n1", ""},
		{"chang-roberts-6", "chang_roberts.ded -N n01..n06", ""},
		{"store", "store.ded -D Keys=3", ""},
	} {
		b.Run(problem.name, func(b *testing.B) {
			commands := [][]string{append([]string{t.molly, "prove"}, strings.Fields(specs+problem.molly)...)}
			if jar != "" && problem.module != "" {
				commands = append(commands, []string{
					"java", "-XX:+UseParallelGC", "-cp", jar, "tlc2.TLC", "-workers", "1", "-deadlock",
					"-metadir", b.TempDir(), specs + problem.module + ".tla",
				})
			}
			if cpu, _ := medianTimesOf(b, []int{0}, commands...); len(cpu) > 1 {
				b.ReportMetric(cpu[1], "tlc-s")
			}
		})
	}
}
