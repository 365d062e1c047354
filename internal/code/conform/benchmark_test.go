//go:build unix

package conform_test

import (
	"fmt"
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"molly/node"
)

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkEvent compares the CPU time of an event with that under the system's own invariant.
func BenchmarkEvent(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as the fuzz command does
	for _, s := range correctSubjects(b) {
		b.Run(fmt.Sprint(s.name, "-", len(s.system().Nodes)), func(b *testing.B) {
			cost := func(system *node.System) float64 {
				begin := cpuTime(b)
				r := s.fuzz(b, system, 1, 400)
				if !r.Passed() {
					b.Fatal(r.Violations, r.Inconclusive())
				}
				return float64(cpuTime(b)-begin) / float64(r.Events)
			}
			for b.Loop() {
				plain, spec := cost(s.system()), cost(s.checked(b))
				b.ReportMetric(plain, "plain-ns/event")
				b.ReportMetric(spec, "spec-ns/event")
				b.ReportMetric(spec/plain, "times")
			}
		})
	}
}

// BenchmarkFirstFailure reports the medians over five seeds of the events and the CPU time until the
// first violation, with the spec and with the system's own invariant.
func BenchmarkFirstFailure(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	for _, s := range buggySubjects(b) {
		b.Run(s.name, func(b *testing.B) {
			search := func(name string, create func() *node.System) time.Duration {
				var events []int
				var times []time.Duration
				for seed := range uint64(5) {
					begin := cpuTime(b)
					r := s.fuzz(b, create(), seed+1, 5000)
					events, times = append(events, r.Events), append(times, cpuTime(b)-begin)
					if len(r.Violations) == 0 {
						b.Logf("%s: seed %d finds nothing in %d events", name, seed+1, r.Events)
					}
				}
				b.ReportMetric(float64(median(events)), name+"-events")
				b.ReportMetric(median(times).Seconds()*1000, name+"-ms")
				return median(times)
			}
			for b.Loop() {
				spec := search("spec", func() *node.System { return s.checked(b) })
				b.ReportMetric(float64(spec)/float64(search("plain", s.system)), "times")
			}
		})
	}
}
