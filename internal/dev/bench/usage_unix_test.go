//go:build unix

package main

import (
	"context"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// BenchmarkVerification times typical commands, with and without the search that follows a pass.
func BenchmarkVerification(b *testing.B) {
	t := benchmarkTools(b)
	for _, problem := range []struct{ name, command, answer string }{
		{"kafka", "verify replication/kafka-0.8", "counterexample"},
		{"paxos", "verify agreement/paxos -t 20 -f 19 -c 1", "certified"},
		{"ack", "verify delivery/ack -t 16 -f 15 -c 1", "certified"},
		{"ack-long", "verify delivery/ack -t 400 -f 399 -c 1", "certified"},
		{"ack-count", "count delivery/ack -t 16 -f 16 -c 3", "scenarios"},
		{"raft", "verify agreement/raft -t 20 -f 19", "certified"},
		{"raft-any-log", "verify " + hard + "raft_any_log.ded", "counterexample"},
		{"raft-old-term", "verify " + hard + "raft_old_term.ded -t 13 -f 12 -D MaxTerm=4", "counterexample"},
	} {
		b.Run(problem.name, func(b *testing.B) {
			for b.Loop() {
				if out := t.reportBothFlags(b, strings.Fields(problem.command)); !strings.Contains(out, problem.answer) {
					b.Errorf("the output lacks %q:\n%s", problem.answer, out)
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// reportBothFlags reports the usage of a Molly command and, for verify, also its usage with the default flags.
// It returns the output.
func (t *tools) reportBothFlags(b *testing.B, args []string) string {
	words := append([]string{t.molly}, args...)
	if args[0] == "verify" {
		reportUsage(b, "default", words)
		words = append(words, withinBounds)
	}
	return reportUsage(b, "molly", words)
}

// reportUsage reports the CPU time and the peak memory of a command, and returns its output. It stops the command
// after five minutes.
func reportUsage(b *testing.B, tool string, words []string) string {
	return reportUsageWithin(b, 5*time.Minute, tool, words)
}

func reportUsageWithin(b *testing.B, limit time.Duration, tool string, words []string) string {
	ctx, cancel := context.WithTimeout(b.Context(), limit)
	defer cancel()
	c := exec.CommandContext(ctx, words[0], words[1:]...)
	out, err := c.Output()
	if c.ProcessState == nil {
		b.Fatal(err)
	} else if err != nil && c.ProcessState.ExitCode() != 1 {
		b.Logf("no verdict from %s: %v", tool, err)
	}
	b.ReportMetric((c.ProcessState.UserTime() + c.ProcessState.SystemTime()).Seconds(), tool+"-s")
	b.ReportMetric(float64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss), tool+"-max-rss")
	return string(out)
}
