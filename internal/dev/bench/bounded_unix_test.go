//go:build unix

package main

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// boundedProblem is a full-size spec with bounds for which the symbolic search takes 3 to 10 seconds.
type boundedProblem struct {
	name       string
	spec       []string // the file, and the flags that check-certificate needs too
	rounds     int      // EOT and EFF
	invariants []string // all by default
}

// The shares and windows were tuned to the first three problems only.
var boundedProblems = []boundedProblem{
	{"tuned/raft", []string{"agreement/raft", "-DMaxTerm=4"}, 14, nil},
	{"tuned/cassandra", []string{"cassandra-lwt.ded"}, 12, nil},
	{"tuned/kraft", []string{"kraft.ded"}, 11, []string{
		"two leaders in an epoch", "a leader lacks a committed record", "logs differ below the watermark",
	}},
	{"unseen/sentinel", []string{"sentinel.ded"}, 18, []string{"one leader for each epoch", "one master for each epoch"}},
	{"unseen/mencius", []string{"mencius.ded"}, 14, []string{"agreement", "only the owner's command", "at most once"}},
	{"unseen/multi-paxos", []string{"consensus/multi-paxos"}, 9, []string{"agreement"}},
}

// BenchmarkBoundedCertificate reports the CPU time of the symbolic search, of the default strategy, of writing
// a certificate after that, and of checking it.
func BenchmarkBoundedCertificate(b *testing.B) {
	t := benchmarkTools(b)
	specs, err := txtar.ParseFile("internal/dev/bench/testdata/bounded.txtar")
	if err != nil {
		b.Fatal(err)
	}
	dir := b.TempDir()
	if err := txtar.Write(specs, dir); err != nil {
		b.Fatal(err)
	}
	for _, p := range boundedProblems {
		b.Run(p.name, func(b *testing.B) {
			b.Chdir(dir)
			p.measure(b, t.molly, filepath.Join(dir, "proof.cert"))
		})
	}
}

func (p boundedProblem) measure(b *testing.B, molly, file string) {
	seconds := func(answer string, args ...[]string) float64 {
		got, out := measureOutput(molly, slices.Concat(args...)...)
		if !strings.HasPrefix(got.answer, answer) {
			b.Fatalf("%q:\n%s", args, out)
		}
		return got.seconds
	}
	rounds := strconv.Itoa(p.rounds)
	verify := append([]string{"verify", withinBounds, "--eot", rounds, "--eff", rounds}, p.spec...)
	for _, name := range p.invariants {
		verify = append(verify, "--invariant", name)
	}
	search := seconds("certified", verify, []string{"--strategy", "symbolic"})
	byDefault := seconds("certified", verify)
	writing := seconds("certified", verify, []string{"--certificate", file}) - byDefault
	checking := seconds("valid", []string{"check-certificate", file}, p.spec)
	info, err := os.Stat(file)
	if err != nil {
		b.Fatal(err)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(search, "search-s")
	b.ReportMetric(byDefault, "default-s")
	b.ReportMetric(writing, "writing-s")
	b.ReportMetric(checking, "checking-s")
	b.ReportMetric(float64(info.Size())/(1<<20), "MiB")
}
