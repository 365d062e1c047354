//go:build unix

package simulator_test

import (
	"syscall"
	"testing"
	"time"

	"molly/internal/code/live"
)

func BenchmarkRaft(b *testing.B) { benchmarkExample(b, "raftkv") }
func BenchmarkEtcd(b *testing.B) { benchmarkExample(b, "etcd") }

// benchmarkExample compares virtual time with CPU time, for three servers and their clients.
func benchmarkExample(b *testing.B, example string) {
	cpuTime := func() time.Duration {
		var usage syscall.Rusage
		syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	for name, faults := range map[string][]string{"none": nil, "all": live.SimulatedFaults} {
		b.Run(name, func(b *testing.B) {
			run := loadExample(b, example, faults)
			var virtual time.Duration
			start := cpuTime()
			for seed := uint64(1); b.Loop(); seed++ {
				virtual += run(seed).Stats.Duration
			}
			b.ReportMetric(virtual.Seconds()/(cpuTime()-start).Seconds(), "virtual-s/CPU-s")
		})
	}
}
