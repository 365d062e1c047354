//go:build unix

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// BenchmarkWaiting times commands with their default flags until they exit, beside the binary that MOLLY_BASELINE
// names, if any. The first specs have a proof, and the full-size ones use the whole effort.
func BenchmarkWaiting(b *testing.B) {
	const (
		provable = "internal/dev/bench/testdata/interleaved/"
		fullSize = "internal/runs/guided/testdata/"
		eventual = `(?m)^proved: `
		timed    = `(?m)^proved: .* from \d+ rounds`
		bounded  = `(?m)^(certified|inconclusive): `
	)
	t, baseline := benchmarkTools(b), os.Getenv("MOLLY_BASELINE")
	for _, problem := range []struct{ name, command, answer string }{
		{"proof/quorum", "verify " + provable + "quorum.ded", eventual},
		{"proof/synod", "verify " + provable + "synod.ded", eventual},
		{"proof/ring", "verify " + provable + "ring.ded", timed},
		{"proof/abd-answers", "verify " + provable + "abd_answers.ded", timed},
		{"proof/test-register", "test " + provable + "register.ded", `(?m)^ok `},
		{"bounds/raft", "verify " + fullSize + "raft.ded", bounded},
		{"bounds/multipaxos", "verify " + fullSize + "multipaxos.ded", bounded},
		{"bounds/zab", "verify " + fullSize + "zab.ded", bounded},
		{"bounds/kafka", "verify " + fullSize + "kafka.ded", bounded},
	} {
		b.Run(problem.name, func(b *testing.B) {
			args := strings.Fields(problem.command)
			for b.Loop() {
				out := reportUsage(b, "molly", append([]string{t.molly}, args...))
				if !regexp.MustCompile(problem.answer).MatchString(out) {
					b.Errorf("the output lacks %s:\n%s", problem.answer, out)
				}
				if baseline != "" {
					reportUsage(b, "baseline", append([]string{baseline}, args...))
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
