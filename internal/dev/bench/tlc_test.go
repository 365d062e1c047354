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
			prove := append([]string{t.molly, "prove", "--async"}, strings.Fields(problem.molly)...)
			tlc := tlcCommand(b, jar, specs+problem.module, "INIT Init NEXT Next CONSTANTS "+problem.constants)
			cpu, _ := medianTimesOf(b, []int{0}, prove, tlc)
			b.ReportMetric(cpu[1], "tlc-s")
			b.ReportMetric(cpu[1]/cpu[0], "tlc/molly")
		})
	}
}

// BenchmarkTermination compares a proof of progress with TLC's check of liveness under fairness, on specs that
// have the same actions. TLC cannot use symmetry for that. TLC_JAR is optional.
func BenchmarkTermination(b *testing.B) {
	const specs = "internal/dev/bench/testdata/tlc/"
	t, jar := benchmarkTools(b), os.Getenv("TLC_JAR")
	for _, size := range []struct {
		managers int
		forTLC   string // or "" if it takes too long
	}{{2, "r1, r2"}, {3, "r1, r2, r3"}, {5, ""}, {7, ""}} {
		b.Run(fmt.Sprint(size.managers), func(b *testing.B) {
			role := fmt.Sprint("manager=r1..r", size.managers)
			commands := [][]string{{t.molly, "prove", specs + "termination.ded", "--role", role}}
			if jar != "" && size.forTLC != "" {
				const configuration = "SPECIFICATION Spec CONSTANTS Managers = {%s} INVARIANT NoVeto PROPERTY Terminates"
				commands = append(commands, tlcCommand(b, jar, specs+"Termination", fmt.Sprintf(configuration, size.forTLC)))
			}
			if cpu, _ := medianTimesOf(b, []int{0}, commands...); len(cpu) > 1 {
				b.ReportMetric(cpu[1], "tlc-s")
			}
		})
	}
}

// tlcCommand returns the command that checks a module with a configuration.
func tlcCommand(b *testing.B, jar, module, configuration string) []string {
	// TLC resolves a configuration and other modules relative to the module's directory.
	dir := b.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Dir(module))); err != nil {
		b.Fatal(err)
	}
	module = filepath.Join(dir, filepath.Base(module))
	if err := os.WriteFile(module+".cfg", []byte(configuration+"\n"), 0o600); err != nil {
		b.Fatal(err)
	}
	return []string{
		"java", "-XX:+UseParallelGC", "-cp", jar, "tlc2.TLC", "-workers", "1", "-deadlock",
		"-metadir", b.TempDir(), module + ".tla",
	}
}

// BenchmarkExamples proves protocols of the repository tlaplus/Examples. If TLC_JAR is set and
// TLA_EXAMPLES names a clone of that repository, it also runs TLC on the original modules.
func BenchmarkExamples(b *testing.B) {
	const (
		specs = "internal/dev/bench/testdata/tlc/"
		mutex = "MaxNat = 7 maxClock = 6 Nat <- NatOverride INVARIANTS BoundedNetwork Mutex CONSTRAINT ClockConstraint"
		safra = "INVARIANTS TerminationDetection Inv PROPERTY Liveness CONSTRAINT StateConstraint"
		ring  = "INVARIANT Correctness PROPERTY Liveness"
	)
	t, jar, clone := benchmarkTools(b), os.Getenv("TLC_JAR"), os.Getenv("TLA_EXAMPLES")
	original := func(name string) string { return filepath.Join(clone, "specifications", name) }
	sized := func(n int, rest string) string { return fmt.Sprintf("SPECIFICATION Spec CONSTANTS N = %d %s", n, rest) }
	lamport, ewd998, chang := original("lamport_mutex/MCLamportMutex"), original("ewd998/EWD998"), original("chang_roberts/MCChangRoberts")
	for _, problem := range []struct{ name, molly, module, configuration string }{
		{"coins", "coins.ded", specs + "Coins", "INIT Init NEXT Next INVARIANT Inv"},
		{"lamport-mutex-2", "lamport_mutex.ded -N a,b", lamport, sized(2, mutex)},
		{"lamport-mutex-3", "lamport_mutex.ded", lamport, sized(3, mutex)},
		{"lamport-fifo-2", "lamport_fifo.ded --cap stamp=6 -N a,b", "", ""},
		{"lamport-fifo-3", "lamport_fifo.ded --cap stamp=6", "", ""},
		{"ewd998-2", "ewd998.ded -N n0,n1", ewd998, sized(2, safra)},
		{"ewd998-3", "ewd998.ded", ewd998, sized(3, safra)},
		{"chang-roberts-6", "chang_roberts.ded -N n01..n06", chang, sized(6, ring)},
		{"chang-roberts-7", "chang_roberts.ded -N n01..n07", chang, sized(7, ring)},
		{"store", "store.ded -D Keys=3", "", ""},
		{"purses", "purses.ded", "", ""},
	} {
		b.Run(problem.name, func(b *testing.B) {
			commands := [][]string{append([]string{t.molly, "prove", "--timeout", "5m"}, strings.Fields(specs+problem.molly)...)}
			if jar != "" && clone != "" && problem.module != "" {
				commands = append(commands, tlcCommand(b, jar, problem.module, problem.configuration))
			}
			if cpu, _ := medianTimesOf(b, []int{0, 3}, commands...); len(cpu) > 1 {
				b.ReportMetric(cpu[1], "tlc-s")
			}
		})
	}
}
