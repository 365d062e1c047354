//go:build unix

package main

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkExactSearch certifies full-size protocols under given bounds, with and without guards on their
// counters. It compares the CPU time with that of the binary that MOLLY_BASELINE names, if any.
func BenchmarkExactSearch(b *testing.B) {
	t := benchmarkTools(b)
	problems := []struct {
		name, file, flags string
		invariant         string   // the only one to check, or ""
		guards            []string // pairs of a text and its replacement
	}{
		// No entry is committed in nine rounds, so the other invariants are vacuous.
		{"raft", "raft.ded", "--eot 9 --eff 9", "election safety", nil},
		{"multipaxos", "multipaxos.ded", "--eot 10 --eff 10", "", nil},
		{"vr", "vr.ded", "--eot 12 --eff 12 -DTransfer=2", "", nil},
		{"raft-guarded", "raft.ded", "--eot 12 --eff 12", "", []string{
			"timeout(N), term(N, T),", "timeout(N), term(N, T), T < 2,",
			"leads(N, T), last(N, I, _), peer", "leads(N, T), last(N, I, _), I < 1, peer",
		}},
		{"multipaxos-guarded", "multipaxos.ded", "--eot 16 --eff 16", "", []string{
			"may timeout(N) :- mode(N, M),", "may timeout(N) :- mode(N, M), known(N, B), B < 3,",
			"takes(L, choose<X>) :-", "takes(L, choose<X>) :- next_slot(L, 1),",
		}},
	}
	product, baseline := 1.0, os.Getenv("MOLLY_BASELINE")
	for _, p := range problems {
		text, err := os.ReadFile(filepath.Join("internal/runs/guided/testdata", p.file))
		if err != nil {
			b.Fatal(err)
		}
		file := filepath.Join(b.TempDir(), p.file)
		if err := os.WriteFile(file, []byte(strings.NewReplacer(p.guards...).Replace(string(text))), 0o600); err != nil {
			b.Fatal(err)
		}
		args := append([]string{"verify", withinBounds, file}, strings.Fields(p.flags)...)
		if p.invariant != "" {
			args = append(args, "--invariant", p.invariant)
		}
		seconds := func(molly string) float64 {
			got := measureAnswer(molly, args...)
			if !strings.HasPrefix(got.answer, "certified") {
				b.Fatalf("%s: %v", p.name, got)
			}
			return got.seconds
		}
		now := seconds(t.molly)
		b.ReportMetric(now, p.name+"-s")
		if baseline != "" {
			before := seconds(baseline)
			b.ReportMetric(before, p.name+"-baseline-s")
			product *= now / before
		}
	}
	if baseline != "" {
		b.ReportMetric(math.Pow(product, 1/float64(len(problems))), "geomean-ratio")
	}
}
