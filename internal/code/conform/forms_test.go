package conform_test

import (
	"strings"
	"testing"

	"molly/explore/fuzz"
	"molly/internal/code/conform"
	"molly/node/actor"
)

const snapshotSpec = `role source = "a"; role sink = "b";
part entry(N, V, _) of snapshot(N, V);
queue snapshot;
persistent got, pick;
data(*, 1)@1..; data(*, 2)@1..;
may publish(N, V) :- data(N, V), source(N);
snapshot(M, V)@async :- publish(_, V), sink(M);
entry(M, V, X)@async :- publish(N, V), data(N, X), sink(M);
got(N, X)@next :- entry(N, _, X);
pick(N, choose<X>)@next :- entry(N, _, X), notin pick(N, _);

observe got(N, S.Got[_]) :- code.state(N, S);
observe pick(N, S.Pick) :- code.state(N, S), S.Pick > 0;
observe snapshot(N, M.Version) :- code.message(_, N, "Snapshot", M);
observe entry(N, M.Version, M.Entries[_]) :- code.message(_, N, "Snapshot", M);`

type Snapshot struct {
	Version int
	Entries []int
}

// replica implements snapshotSpec.
type replica struct {
	Got  []int
	Pick int
	bug  string
}

func (r *replica) Start(c *actor.Context) {
	if c.Name() == "a" || r.bug == "wrong role" {
		c.Set("publish")
	}
}

func (r *replica) Timer(c *actor.Context, _ string) {
	s := Snapshot{1, []int{1, 2}}
	switch r.bug {
	case "wrong input":
		s.Version = 9
	case "unsent part":
		s.Entries = s.Entries[:1]
	}
	c.Send("b", s)
}

func (r *replica) Message(_ *actor.Context, _ string, message any) {
	r.Got, r.Pick = message.(Snapshot).Entries, 2
	switch r.bug {
	case "ignored part":
		r.Got = r.Got[1:]
	case "wrong choice":
		r.Pick = 3
	}
}

// A mismatch in a role, a may rule, a part or a choice is reported with its actual cause.
func TestLanguageForms(t *testing.T) {
	for bug, want := range map[string][]string{
		"none":         {"passed"},
		"wrong role":   {"violated: sends snapshot", `spec.ded:6 needs source(N) with N = "b"`},
		"wrong input":  {"violated: sends snapshot", "spec.ded:6 needs data(N, V) with V = 9"},
		"unsent part":  {"violated: sends snapshot", "the spec sends other parts", `entry("b", 1, 2)`},
		"ignored part": {"violated: lacks got", "closest  the spec handles snapshot"},
		"wrong choice": {"violated: has pick", `spec.ded:10 needs entry(N, _, X) with N = "b", X = 3`},
	} {
		t.Run(bug, func(t *testing.T) {
			system := actor.System(actor.Config{
				Name: "snapshot", Nodes: []string{"a", "b"}, Messages: []any{Snapshot{}},
				New: func(string) actor.Actor { return &replica{bug: bug} },
			})
			c := fuzz.Campaign{System: system, Plan: fuzz.Plan{Events: 10, Timer: 1}, Runs: 1}
			files := map[string]string{"spec.ded": snapshotSpec}
			expect(t, run(t, c, conform.Options{File: "spec.ded"}, files), want...)
		})
	}
}

// A timer can expire at any step, but only while its premises hold. A history is reported as unchecked.
func TestTimersAndHistories(t *testing.T) {
	spec := strings.Replace(snapshotSpec, "may publish(N, V) :- data(N, V), source(N);",
		`publish(N, V) :- data(N, V), source(N) after 400 every V;
		call(N, 1, "read") :- pick(N, _); done(N, 1, X) :- pick(N, X); linearizable call, done as register;`, 1)
	check := func(bug string, o conform.Options) string {
		system := actor.System(actor.Config{
			Name: "snapshot", Nodes: []string{"a", "b"}, Messages: []any{Snapshot{}},
			New: func(string) actor.Actor { return &replica{bug: bug} },
		})
		o.File = "spec.ded"
		return run(t, fuzz.Campaign{System: system, Plan: fuzz.Plan{Events: 10, Timer: 1}, Runs: 3}, o, map[string]string{o.File: spec})
	}
	expect(t, check("none", conform.Options{}), "passed")
	expect(t, check("wrong role", conform.Options{}), "violated: sends snapshot", "needs source(N)")
	expect(t, check("none", conform.Options{InvariantsOnly: true}), "error: spec.ded:7:", "linearizable is not evaluated")
}
