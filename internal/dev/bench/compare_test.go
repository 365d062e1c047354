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

// medianCPU runs the commands in turn and returns the median CPU time of each, in seconds. Every
// run must print a verdict.
func medianCPU(b *testing.B, commands ...[]string) (medians []float64) {
	samples := make([][]float64, len(commands))
	for b.Loop() {
		for i, words := range commands {
			c := exec.Command(words[0], words[1:]...)
			out, err := c.Output()
			if !slices.Contains([]int{0, 1, 10, 20, 30}, c.ProcessState.ExitCode()) {
				b.Fatalf("%v: %v\n%s", words, err, out)
			}
			cpu := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
			samples[i] = append(samples[i], cpu.Seconds())
		}
	}
	for _, s := range samples {
		slices.Sort(s)
		medians = append(medians, median(s))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(medians[0], "molly-s")
	return medians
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
			file := filepath.Join(t.dir, "question.lp")
			asp, err := exec.Command(t.molly, append([]string{"compile", "--to=asp"}, args...)...).Output()
			if err == nil {
				err = os.WriteFile(file, asp, 0o600)
			}
			if err != nil {
				b.Fatal(err)
			}
			verify := slices.Clip(append([]string{t.molly, "verify", "--no-minimize"}, args...))
			cpu := medianCPU(b, verify, []string{t.clingo, "--quiet=2", file},
				append(verify, "--certificate", filepath.Join(t.dir, "proof")))
			b.ReportMetric(cpu[1], "clingo-s")
			b.ReportMetric(cpu[2], "certificate-s")
			product, n = product*cpu[0]/cpu[1], n+1
		})
	}
	b.Logf("geometric mean of molly/clingo: %.2f", math.Pow(product, 1/n))
}

// BenchmarkBaseline compares large problems with the molly binary that MOLLY_BASELINE names.
func BenchmarkBaseline(b *testing.B) {
	baseline := os.Getenv("MOLLY_BASELINE")
	if baseline == "" {
		b.Skip("MOLLY_BASELINE is not set")
	}
	t := benchmarkTools(b)
	ack, err := t.arguments(task{
		program: programs.Delivery("ack", 100), spec: failure.Spec{EOT: 16, EFF: 15, Crashes: 1},
	})
	if err != nil {
		b.Fatal(err)
	}
	const hard = "cmd/molly/testdata/manifests/hard/"
	for name, command := range map[string]string{
		"small":       "verify commit/3pc",
		"raft":        "verify " + hard + "raft.ded -t 13 -f 12",
		"sweeping":    "verify " + hard + "sweeping.ded -t 13 -f 11",
		"ack":         "verify " + strings.Join(ack, " "),
		"raft-long":   "verify agreement/raft -t 20 -f 19 -D MaxTerm=3",
		"raft-five":   "verify agreement/raft -t 14 -f 13 -D MaxTerm=3 -N a,b,c,d,e",
		"paxos-five":  "verify agreement/multi-paxos -t 16 -f 15 -N a,b,c,d,e",
		"prove-raft":  "prove agreement/raft",
		"prove-paxos": "prove agreement/multi-paxos",
	} {
		b.Run(name, func(b *testing.B) {
			args := strings.Fields(command)
			cpu := medianCPU(b, append([]string{t.molly}, args...), append([]string{baseline}, args...))
			b.ReportMetric(cpu[1], "baseline-s")
			b.ReportMetric(cpu[1]/cpu[0], "speedup")
		})
	}
}
