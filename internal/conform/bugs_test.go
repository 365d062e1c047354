package conform_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"molly/explore/fuzz"
	"molly/internal/conform"
	"molly/node"
	"molly/node/sample/raft"
)

// subject is an implementation with its mapping.
type subject struct {
	name    string
	system  func() *node.System
	plan    fuzz.Plan
	options conform.Options
	// The fingerprints that its bug can have, and the most events that the median search may take.
	fingerprints []string
	events       int
}

func paxosWith(bug, mapping string, events int, fingerprints ...string) subject {
	return subject{
		mapping + "/" + bug, func() *node.System { return paxos(bug) }, fuzz.Default(),
		conform.Options{File: "testdata/" + mapping + "-map.ded"}, fingerprints, events,
	}
}

func raftWith(tb testing.TB, bug string, nodes, events int, fingerprints ...string) subject {
	const directory = "../../examples/conformance/"
	text, err := os.ReadFile(directory + "raft-sample.json")
	if err != nil {
		tb.Fatal(err)
	}
	plan, err := fuzz.Read(text)
	if err != nil {
		tb.Fatal(err)
	}
	o := raft.Options{Nodes: nodes}
	for _, b := range raft.Names {
		*b.On(&o.Bugs) = b.Name == bug
	}
	return subject{
		"raft/" + bug, func() *node.System { return raft.System(o) }, plan,
		conform.Options{File: directory + "raft-sample.ded", Define: []string{"MaxTerm=1000", "MaxLog=1000"}},
		fingerprints, events,
	}
}

func correctSubjects(tb testing.TB) []subject {
	return []subject{paxosWith("none", "paxos", 0), raftWith(tb, "none", 3, 0), raftWith(tb, "none", 5, 0)}
}

func buggySubjects(tb testing.TB) []subject {
	return []subject{
		paxosWith("forget-promise", "paxos", 202, "has promised"),
		paxosWith("accept-keeps-floor", "paxos", 760, "has accepted", "has promised"),
		paxosWith("stale-promise", "paxos", 502, "sends accept"),
		paxosWith("reuse-ballot", "paxos-fresh", 24, "sends prepare", "has used"),
		raftWith(tb, "45", 4, 528, "has leader"),
		raftWith(tb, "46", 3, 798, "has leader"),
		raftWith(tb, "56", 3, 182, "lacks ballot", "sends vote"),
		raftWith(tb, "66", 3, 286, "lacks log"),
		raftWith(tb, "42", 5, 246, "has commit"),
		raftWith(tb, "58b", 3, 13_604, "has log", "has commit", "sends appended"),
		paxosWith("last-reply", "paxos", 67_518, "sends accept"),
		paxosWith("reuse-ballot", "paxos", 2_000_000, "sends accept"),
	}
}

// checked returns the system with its spec as the only property.
func (s subject) checked(tb testing.TB) *node.System {
	system := s.system()
	system.Oracle = nil
	if err := conform.Add(tb.Context(), system, s.options); err != nil {
		tb.Fatal(err)
	}
	return system
}

func (s subject) fuzz(tb testing.TB, system *node.System, seed uint64, runs int) *fuzz.Result {
	system.Jobs = 1
	c := fuzz.Campaign{System: system, Plan: s.plan, Seed: seed, Runs: runs, Until: 1}
	r, err := c.Run(tb.Context())
	if err != nil {
		tb.Fatal(err)
	}
	return r
}

func median[T int | time.Duration](list []T) T {
	return slices.Sorted(slices.Values(list))[len(list)/2]
}
