package main

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// scaledModels are the fixed models of real systems, with bounds at which release 06d24a3 needs about
// ten seconds or more. EOT − EFF is that of the model's directive, unless EFF is the directive's.
var scaledModels = []string{
	"kip279 -t 450 -f 444", "ledger_fence -t 1300 -f 1298", "elr -t 15 -f 12", "observed_ts -t 280 -f 278",
	"torn_tail -t 235 -f 233", "tcc -t 3600 -f 3591", "apply_conf -t 850 -f 849", "ibft_lock -t 52 -f 33",
	"stale_nack -t 330 -f 328", "cindex -t 125 -f 119", "late_endtxn -t 8000 -f 7994", "swim -t 48 -f 35",
	"redlock -t 320 -f 319", "chord_join -t 4600", "mark_first -t 1080 -f 1076", "zab_sync -t 120 -f 115",
	"timeout_now -t 1100 -f 1099", "ibft_quorum -t 520 -f 519", "async_commit -t 3400",
	"stale_isr -t 66 -f 64", "zyzzyva -t 2500 -f 2499", "lease_pause -t 620 -f 616",
	"orswot -t 2800 -f 2797", "stale_vote -t 12000 -f 11999", "deaf_candidate -t 160",
	"dup_vote -t 60000 -f 59999", "read_context -t 50000 -f 49999",
}

// modelCommand returns the arguments of verify for a model in the directory that MOLLY_MODELS names.
func modelCommand(b *testing.B, problem string) (name string, args []string) {
	dir := os.Getenv("MOLLY_MODELS")
	if dir == "" {
		b.Skip("MOLLY_MODELS is not set")
	}
	words := strings.Fields(problem)
	return words[0], append([]string{"verify", filepath.Join(dir, words[0]+"_fixed.ded")}, words[1:]...)
}

// BenchmarkModels compares scaled models with the molly binary that MOLLY_BASELINE names. Both must
// certify them.
func BenchmarkModels(b *testing.B) {
	baseline := os.Getenv("MOLLY_BASELINE")
	if baseline == "" {
		b.Skip("MOLLY_BASELINE is not set")
	}
	t := benchmarkTools(b)
	product, n := 1.0, 0.0
	for _, problem := range scaledModels {
		name, args := modelCommand(b, problem)
		b.Run(name, func(b *testing.B) {
			cpu, wall := medianTimesOf(b, []int{0}, append([]string{t.molly}, args...), append([]string{baseline}, args...))
			b.ReportMetric(cpu[1], "baseline-s")
			b.ReportMetric(cpu[1]/cpu[0], "speedup")
			b.ReportMetric(wall[1]/wall[0], "wall-speedup")
			product, n = product*cpu[1]/cpu[0], n+1
		})
	}
	b.Logf("geometric mean of the speedups in CPU time: %.2f on %.0f models", math.Pow(product, 1/n), n)
}

// BenchmarkScale compares naturally written consensus protocols and queues, from the directory that
// MOLLY_SCALE names, with the molly binary that MOLLY_BASELINE names. A run that reaches the timeout, or
// that the baseline refuses, is timed too, and its exit code is logged.
func BenchmarkScale(b *testing.B) {
	dir, baseline := os.Getenv("MOLLY_SCALE"), os.Getenv("MOLLY_BASELINE")
	if dir == "" || baseline == "" {
		b.Skip("MOLLY_SCALE or MOLLY_BASELINE is not set")
	}
	t := benchmarkTools(b)
	compare := func(b *testing.B, args []string) {
		args = append(args, "--timeout", "3m")
		cpu, _ := medianTimesOf(b, []int{0, 1, 2, 3},
			append([]string{t.molly}, args...), append([]string{baseline}, args...))
		b.ReportMetric(cpu[1], "baseline-s")
		b.ReportMetric(cpu[1]/cpu[0], "speedup")
	}
	for name, problem := range map[string]string{
		"raft-bug":          "verify any_candidate/phantom_bug.ded",
		"raft-fixed":        "verify any_candidate/phantom_fixed.ded",
		"queued-raft-bug":   "verify queued/phantom_bug.ded",
		"queued-raft-fixed": "verify queued/phantom_fixed.ded",
		"prove-rejoin":      "prove rejoin_fixed.ded",
		"bank-12":           "verify bank.ded --eot 15 --role client=" + clients(12),
		"bank-20":           "verify bank.ded --eot 23 --role client=" + clients(20),
	} {
		b.Run(name, func(b *testing.B) {
			args := strings.Fields(problem)
			args[1] = filepath.Join(dir, args[1])
			compare(b, args)
		})
	}
	b.Run("prove-raft", func(b *testing.B) {
		_, args := modelCommand(b, "phantom")
		compare(b, []string{"prove", args[1]})
	})
}

// clients lists n nodes without a range, which release 3ea92fd does not read.
func clients(n int) string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprint("c", i+1)
	}
	return strings.Join(names, ",")
}

// BenchmarkRace measures two problems for which the symbolic search alone needs minutes.
func BenchmarkRace(b *testing.B) {
	t := benchmarkTools(b)
	for _, problem := range []string{"elr -t 18", "swim -N a,b,c,d,e -c 2 --restarts 2 -t 26"} {
		name, args := modelCommand(b, problem)
		b.Run(name, func(b *testing.B) { medianTimesOf(b, []int{0}, append([]string{t.molly}, args...)) })
	}
}
