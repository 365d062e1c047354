package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	shellwords "github.com/kballard/go-shellquote"
)

// largeSpecs holds specs with too many possible tuples to ground quickly.
const largeSpecs = "internal/decide/testdata/"

var replayCommand = regexp.MustCompile(`(?m)^  molly (run .*)$`)

// BenchmarkLargeSpecs times verify without bounds, and the replay of each counterexample. The binary
// that MOLLY_BASELINE names, if any, gets a timeout.
func BenchmarkLargeSpecs(b *testing.B) {
	t := benchmarkTools(b)
	measure := func(b *testing.B, arguments ...string) {
		commands := [][]string{append([]string{t.molly}, arguments...)}
		if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
			commands = append(commands, append(append([]string{baseline}, arguments...), "--timeout", "20s"))
		}
		if cpu, _ := medianTimesOf(b, []int{0, 1, 2, 3}, commands...); len(cpu) > 1 {
			b.ReportMetric(cpu[1], "baseline-s")
		}
	}
	b.Run("run/one_run", func(b *testing.B) { measure(b, "run", largeSpecs+"one_run.ded", "--eot", "24", "--eff", "0") })
	for _, name := range []string{"abd_bug", "bank_bug", "raft_bug", "ppaxos_bug", "bank", "raft", "ppaxos"} {
		spec := filepath.Join(largeSpecs, name+".ded")
		b.Run("verify/"+name, func(b *testing.B) { measure(b, "verify", spec) })
		if !strings.HasSuffix(name, "_bug") {
			continue
		}
		b.Run("run/"+name, func(b *testing.B) {
			out, _ := exec.Command(t.molly, "verify", spec).Output() // it exits with 1
			match := replayCommand.FindSubmatch(out)
			if match == nil {
				b.Fatalf("the bug is not found:\n%s", out)
			}
			arguments, err := shellwords.Split(string(match[1]))
			if err != nil {
				b.Fatal(err)
			}
			measure(b, arguments...)
		})
	}
}
