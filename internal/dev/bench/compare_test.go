package main

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/failure"
	"molly/internal/dev/bench/programs"
)

const hard = "cmd/molly/testdata/manifests/hard/"

// medianTimes runs the commands in turn and returns the median CPU and wall-clock time of each, in
// seconds. Every run must print a verdict.
func medianTimes(b *testing.B, commands ...[]string) (cpu, wall []float64) {
	return medianTimesOf(b, []int{0, 1, 10, 20, 30}, commands...)
}

// medianTimesOf is medianTimes for commands that must exit with one of the given codes.
func medianTimesOf(b *testing.B, codes []int, commands ...[]string) (cpu, wall []float64) {
	cpuSamples, wallSamples := make([][]float64, len(commands)), make([][]float64, len(commands))
	for i, words := range commands {
		// Only the search within the bounds is timed. An older baseline has neither the flag nor the note.
		if len(words) > 1 && words[1] == "verify" && exec.Command(words[0], "verify", withinBounds, "--help").Run() == nil {
			commands[i] = append(slices.Clip(words), withinBounds)
		}
	}
	for b.Loop() {
		for i, words := range commands {
			c, start := exec.Command(words[0], words[1:]...), time.Now()
			out, err := c.Output()
			if !slices.Contains(codes, c.ProcessState.ExitCode()) {
				b.Fatalf("%v: %v\n%s", words, err, out)
			}
			if code := c.ProcessState.ExitCode(); code == 2 || code == 3 {
				b.Logf("no verdict from %s: exit code %d", words[0], code)
			}
			used := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
			cpuSamples[i] = append(cpuSamples[i], used.Seconds())
			wallSamples[i] = append(wallSamples[i], time.Since(start).Seconds())
		}
	}
	for i := range commands {
		slices.Sort(cpuSamples[i])
		slices.Sort(wallSamples[i])
		cpu, wall = append(cpu, median(cpuSamples[i])), append(wall, median(wallSamples[i]))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(cpu[0], "molly-s")
	return cpu, wall
}

func benchmarkTools(b *testing.B) *tools {
	b.Chdir("../../..")
	t, err := newTools(b.Context(), b.TempDir(), 1, time.Minute)
	if err != nil {
		b.Fatal(err)
	}
	return t
}

// BenchmarkClingo compares whole processes on problems with delays, duplication and restarts.
// Neither tool minimizes a counterexample.
func BenchmarkClingo(b *testing.B) {
	t := benchmarkTools(b)
	if t.clingo == "" {
		b.Skip("clingo is not installed")
	}
	product, n := 1.0, 0.0
	for _, problem := range []string{
		"agreement/raft-stable -t 18 -f 17 -c 1 --delay 2 --twice --restarts 1",
		"agreement/paxos-stable -t 16 -f 15 -c 2 --restarts 2",
		"replication/kafka-fixed -t 18 -f 16 -c 1 --delay 2 --twice --restarts 1",
		"agreement/paxos -t 20 -f 19 -c 1 --delay 3 --twice",
		"replication/flux -t 22 -f 21 -c 1 --delay 2 --twice",
		"replication/abd-atomic -t 14 -f 8 -c 1 --delay 2 --twice",
		"commit/3pc-patient -t 40 -f 30 -c 0 --no-loss --delay 6",
		"replication/lease-fenced -t 20 -f 14 -c 0 --delay 6 --twice",
	} {
		args := strings.Fields(problem)
		b.Run(filepath.Base(args[0]), func(b *testing.B) {
			verify := slices.Clip(append([]string{t.molly, "verify", "--no-minimize"}, args...))
			cpu, _ := medianTimes(b, verify, t.clingoCommand(b, args...),
				append(verify, "--certificate", filepath.Join(t.dir, "proof")))
			b.ReportMetric(cpu[1], "clingo-s")
			b.ReportMetric(cpu[2], "certificate-s")
			product, n = product*cpu[0]/cpu[1], n+1
		})
	}
	b.Logf("geometric mean of molly/clingo: %.2f", math.Pow(product, 1/n))
}

// BenchmarkStartup compares whole processes on specs so small that start-up dominates.
func BenchmarkStartup(b *testing.B) {
	t := benchmarkTools(b)
	if t.clingo == "" {
		b.Skip("clingo is not installed")
	}
	for _, protocol := range []string{"delivery/simple", "delivery/ack", "commit/2pc", "commit/3pc"} {
		b.Run(filepath.Base(protocol), func(b *testing.B) {
			commands := [][]string{{t.molly, "verify", "--no-minimize", protocol}, t.clingoCommand(b, protocol)}
			if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
				commands = append(commands, []string{baseline, "verify", "--no-minimize", protocol})
			}
			cpu, _ := medianTimes(b, commands...)
			b.ReportMetric(cpu[0]/cpu[1], "molly/clingo")
			if len(cpu) > 2 {
				b.ReportMetric(cpu[2]/cpu[1], "baseline/clingo")
			}
		})
	}
}

// clingoCommand exports a problem and returns the command that solves it.
func (t *tools) clingoCommand(b *testing.B, args ...string) []string {
	file := filepath.Join(t.dir, "question.lp")
	asp, err := exec.Command(t.molly, append([]string{"compile", "--to=asp"}, args...)...).Output()
	if err == nil {
		err = os.WriteFile(file, asp, 0o600)
	}
	if err != nil {
		b.Fatal(err)
	}
	return []string{t.clingo, "--quiet=2", file}
}

// BenchmarkBaseline times large problems, beside the molly binary that MOLLY_BASELINE names, if any.
func BenchmarkBaseline(b *testing.B) {
	t := benchmarkTools(b)
	ack, err := t.arguments(task{
		program: programs.Delivery("ack", 100), spec: failure.Spec{EOT: 16, EFF: 15, Crashes: 1},
	})
	if err != nil {
		b.Fatal(err)
	}
	for name, command := range map[string]string{
		"small":       "verify commit/3pc",
		"raft":        "verify " + hard + "raft.ded -t 13 -f 12",
		"sweeping":    "verify " + hard + "sweeping.ded -t 13 -f 11",
		"ack":         "verify " + strings.Join(ack, " "),
		"raft-long":   "verify agreement/raft -t 20 -f 19 -D MaxTerm=3",
		"raft-five":   "verify agreement/raft -t 14 -f 13 -D MaxTerm=3 -N a,b,c,d,e",
		"paxos-five":  "verify agreement/multi-paxos -t 16 -f 15 -N a,b,c,d,e",
		"outage":      "verify agreement/raft-stable -t 24 -f 23",
		"prove-raft":  "prove agreement/raft",
		"prove-paxos": "prove agreement/multi-paxos",
	} {
		b.Run(name, func(b *testing.B) { t.besideBaseline(b, []int{0, 1}, strings.Fields(command)) })
	}
}

// BenchmarkCertificate compares verification with writing and checking a certificate.
func BenchmarkCertificate(b *testing.B) {
	t := benchmarkTools(b)
	for _, problem := range []string{
		"agreement/paxos -t 20 -f 19 -c 1",
		"internal/dev/bench/programs/replication.ded -t 20 -f 11 -c 1",
		hard + "raft.ded -t 13 -f 12",
	} {
		args, file := strings.Fields(problem), filepath.Join(t.dir, "proof")
		b.Run(filepath.Base(args[0]), func(b *testing.B) {
			verify := slices.Clip(append([]string{t.molly, "verify"}, args...))
			cpu, _ := medianTimes(b, verify, append(verify, "--certificate", file),
				[]string{t.molly, "check-certificate", file, args[0]})
			info, err := os.Stat(file)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportMetric(cpu[1], "certificate-s")
			b.ReportMetric(cpu[2], "check-s")
			b.ReportMetric(float64(info.Size())/(1<<20), "MiB")
		})
	}
}

// BenchmarkStateright compares explore with Stateright on two-phase commit with six resource
// managers. Both must find the same number of states.
func BenchmarkStateright(b *testing.B) {
	if _, err := exec.LookPath("cargo"); err != nil {
		b.Skip("cargo is not installed")
	}
	dir := b.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/stateright")); err != nil {
		b.Fatal(err)
	}
	output := func(words ...string) string {
		out, err := exec.Command(words[0], words[1:]...).CombinedOutput()
		if err != nil {
			b.Fatalf("%v: %v\n%s", words, err, out)
		}
		return string(out)
	}
	ours := []string{dir + "/explore", "-test.run=^$", "-test.bench=TwoPhaseCommit/cached/6", "-test.benchtime=1x"}
	theirs := []string{dir + "/target/release/twopc", "6"}
	output("go", "test", "-c", "-o", ours[0], "molly/explore")
	output("cargo", "build", "--release", "--manifest-path", dir+"/Cargo.toml", "--target-dir", dir+"/target")
	for _, words := range [][]string{ours, theirs} {
		if out := output(words...); !strings.Contains(out, "266239 states") {
			b.Fatalf("%v: wrong number of states:\n%s", words, out)
		}
	}
	cpu, _ := medianTimes(b, ours, theirs)
	b.ReportMetric(cpu[1], "stateright-s")
}
