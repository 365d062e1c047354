package conform_test

import (
	"cmp"
	"os"
	"reflect"
	"slices"
	"testing"

	"molly"
	"molly/explore/fuzz"
	"molly/explore/reduce"
	"molly/internal/code/conform"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/node/sample/raft"
	"molly/node/trace"
	"molly/verify"
)

// subject is an implementation with its mapping.
type subject struct {
	name    string
	create  func(bug string) *node.System
	bug     string
	plan    fuzz.Plan
	options conform.Options
	// The fingerprints that its bug can have, and the most events that the median search may take.
	fingerprints []string
	events       int
}

func paxosWith(bug, mapping string, events int, fingerprints ...string) subject {
	return subject{
		mapping + "/" + bug, paxos, bug, fuzz.Default(),
		conform.Options{File: "testdata/" + mapping + "-map.ded"}, fingerprints, events,
	}
}

func raftWith(tb testing.TB, bug string, nodes, events int, fingerprints ...string) subject {
	const directory = "../../../examples/conformance/"
	text, err := os.ReadFile(directory + "raft-sample.json")
	if err != nil {
		tb.Fatal(err)
	}
	plan, err := fuzz.Read(text)
	if err != nil {
		tb.Fatal(err)
	}
	create := func(bug string) *node.System {
		o := raft.Options{Nodes: nodes}
		for _, b := range raft.Names {
			*b.On(&o.Bugs) = b.Name == bug
		}
		return raft.System(o)
	}
	return subject{
		"raft/" + bug, create, bug, plan,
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
		paxosWith("reuse-ballot", "paxos", 884_571, "sends accept"),
	}
}

func (s subject) system() *node.System { return s.create(s.bug) }

func (s subject) correct() subject {
	s.bug = ""
	return s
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

func median[T cmp.Ordered](list []T) T {
	return slices.Sorted(slices.Values(list))[len(list)/2]
}

func TestCorrectCodePasses(t *testing.T) {
	for _, s := range correctSubjects(t) {
		r := s.fuzz(t, s.checked(t), 1, volume.Tiered(4, 12, 7000))
		if !r.Passed() {
			t.Errorf("%s: %v %v", s.name, r.Violations, r.Inconclusive())
		}
		t.Logf("%s: %d events", s.name, r.Events)
	}
}

// The step check finds each bug early, and its failure minimizes to the same fingerprint.
func TestBugsAreFound(t *testing.T) {
	for _, s := range buggySubjects(t) {
		t.Run(s.name, func(t *testing.T) {
			if s.events > 1000 && volume.Reduced() {
				t.Skip("needs a long campaign")
			}
			system := s.checked(t)
			var events []int
			var found *fuzz.Violation
			for seed := range uint64(volume.Of(1, 5)) {
				r := s.fuzz(t, system, seed+uint64(volume.Of(3, 1)), 10_000)
				if len(r.Violations) == 0 || !slices.Contains(s.fingerprints, r.Violations[0].Fingerprint) {
					t.Fatalf("seed %d finds %v", seed, r.Violations)
				}
				events, found = append(events, r.Events), r.Violations[0]
			}
			if !volume.Reduced() && median(events) > s.events {
				t.Errorf("the searches take %v events; the median should be at most %d", events, s.events)
			}
			if !tier.Enabled() {
				return
			}
			short, err := reduce.Reduce(t.Context(), system, found.Trace, reduce.Options{Runs: 200, Exhaust: 1000})
			if err != nil || !short.Minimal || short.Violation.Fingerprint != found.Fingerprint {
				t.Fatalf("cannot minimize: %v, %+v", err, short)
			}
			// The short trace must still need the bug.
			correct := s.correct().checked(t)
			w, _ := trace.Replay(correct, short.Trace) // it may differ before the end
			defer w.Close()
			if w.Violation() != nil {
				t.Errorf("the minimized trace also fails without the bug: %s", w.Violation().Text)
			}
			t.Logf("%v events; minimized from %d to %d", events, found.Events, len(short.Trace.Records))
		})
	}
}

// Executions share caches, which must not affect any result.
func TestResultsDoNotDependOnJobs(t *testing.T) {
	s := raftWith(t, "56", 3, 0)
	var results [2][]any
	for i, jobs := range []int{1, 3} {
		system := s.checked(t)
		system.Jobs = jobs
		c := fuzz.Campaign{System: system, Plan: s.plan, Seed: 2, Runs: 5}
		r, err := c.Run(t.Context())
		if err != nil || len(r.Violations) == 0 || !r.Deterministic() {
			t.Fatal(err, r)
		}
		results[i] = []any{r.Events, r.Coverage, r.Violations[0].Violation, r.Violations[0].Count}
	}
	if !reflect.DeepEqual(results[0], results[1]) {
		t.Errorf("one job: %v\nthree jobs: %v", results[0], results[1])
	}
}

func TestRaftSpecIsCertified(t *testing.T) {
	tier.Slow(t, "verifies Raft")
	p, err := molly.Load(t.Context(), "../../../examples/conformance/raft.ded")
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil || v.Kind != verify.Certified || !q.Spec.Async {
		t.Errorf("under %v: %v, %v", q.Spec, v, err)
	}
}
