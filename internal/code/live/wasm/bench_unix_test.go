//go:build unix

package wasm_test

import (
	"syscall"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
)

func cpuTime() time.Duration {
	var usage syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkRun uses the defaults of molly live, with the correct program of each workload.
func BenchmarkRun(b *testing.B) {
	p, c := compile(b)
	for _, name := range workload.Names() {
		c.Workload = name
		c.Command[1] = name
		if !c.OpenFlow() {
			b.Run(name, func(b *testing.B) { measureSpeed(b, p, c) })
		}
	}
}

func measureSpeed(b *testing.B, p *wasm.Program, c live.Config) {
	plan := live.Plan{TimeLimit: 5 * time.Second, Rate: 10, Faults: []string{live.Partition}}
	var virtual time.Duration
	start := cpuTime()
	for b.Loop() {
		tr, err := live.Run(b.Context(), p.Open, c, plan.Inputs(c), nil)
		if err != nil {
			b.Fatal(err)
		}
		virtual += tr.Stats.Duration
	}
	b.ReportMetric(virtual.Seconds()/(cpuTime()-start).Seconds(), "virtual-s/CPU-s")
}
