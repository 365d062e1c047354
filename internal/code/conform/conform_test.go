package conform_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/explore/fuzz"
	"molly/internal/code/conform"
	"molly/internal/dev/tier"
	"molly/internal/output/nodetext"
	"molly/node"
	"molly/node/actor"
	"molly/node/script"
	"molly/node/session"
)

// edit replaces a text in the Paxos mapping or its spec. An empty old text appends to the mapping.
type edit struct{ old, new string }

// outcome runs Paxos against its edited spec, and returns the verdict followed by its details.
func outcome(t *testing.T, bug string, o conform.Options, edits ...edit) string {
	files := map[string]string{}
	for _, name := range []string{"paxos.ded", "paxos-map.ded"} {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		if err != nil {
			t.Fatal(err)
		}
		files[name] = string(text)
	}
	for _, e := range edits {
		name := "paxos-map.ded"
		if e.old == "" {
			files[name] += e.new
			continue
		} else if !strings.Contains(files[name], e.old) {
			name = "paxos.ded"
		}
		if !strings.Contains(files[name], e.old) {
			t.Fatalf("no file has %q", e.old)
		}
		files[name] = strings.Replace(files[name], e.old, e.new, 1)
	}
	o.File = "paxos-map.ded"
	plan := fuzz.Plan{Events: 120, Timer: 0.1, Duplicate: 0.05, Crash: 0.005, Restart: 1}
	return run(t, fuzz.Campaign{System: paxos(bug), Plan: plan, Runs: 6}, o, files)
}

func run(t *testing.T, c fuzz.Campaign, o conform.Options, files map[string]string) string {
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	c.System.Oracle, c.Seed, c.Until = nil, 1, 1
	if err := conform.Add(t.Context(), c.System, o); err != nil {
		return "error: " + err.Error()
	}
	r, err := c.Run(t.Context())
	switch {
	case err != nil:
		return "error: " + err.Error()
	case len(r.Violations) > 0:
		return "violated: " + r.Violations[0].Fingerprint + "\n" + r.Violations[0].Text
	case !r.Passed():
		return "undecided: " + strings.Join(r.Inconclusive(), "\n")
	}
	return fmt.Sprint("passed:\n", nodetext.Coverage(r.Coverage), r.Coverage.Mistakes)
}

// expect checks that an outcome begins with the first text and contains the others.
func expect(t *testing.T, got string, want ...string) {
	t.Helper()
	lacks := func(text string) bool { return !strings.Contains(got, text) }
	if !strings.HasPrefix(got, want[0]) || slices.ContainsFunc(want, lacks) {
		t.Errorf("got:\n%s\nwant %q", got, want)
	}
}

func TestOutcomes(t *testing.T) {
	narrow := edit{"B >= Min, accepted", "B > Min, accepted"}
	twoVotes := edit{"", `never("two votes", A) :- voted(A, B, _), voted(A, C, _), B != C;`}
	invariants := conform.Options{InvariantsOnly: true}
	unreachable := `sometimes("p2 adopts the value of p1")`
	for name, c := range map[string]struct {
		bug     string
		options conform.Options
		edits   []edit
		want    []string
	}{
		"a pass lists what it leaves out": {
			edits: []edit{{"", `proposed(P, 0)@next :- start(P, 0, _); never("hidden") :- proposed(_, 0);`}},
			want: []string{"passed", "hidden relations: ballot, proposed\n", "ignored messages: Done, Nack, P2B\n",
				"spec rules never used: proposed (paxos-map.ded:",
				`properties not evaluated: never("hidden") reads proposed`},
		},
		"a persistence rule is not listed as unused": {
			edits: []edit{{"", "idle(P)@next :- idle(P);\nidle(P)@next :- start(P, 0, _);"}},
			want:  []string{"passed", "spec rules never used: idle (paxos-map.ded:10)\n"},
		},
		"a pass lists messages that lack a field": {
			edits: []edit{{"", `may tip(*, "")@1; observe tip(P, M.Vote.Value) :- code.message(_, P, "P1B", M);`}},
			want:  []string{"passed", `skipped messages: P1B without "Vote" (paxos-map.ded:9)`},
		},
		"a narrow spec": {
			edits: []edit{narrow},
			want:  []string{"violated: sends promise", "event    a", "needs B > Min with B = "},
		},
		"a waiver": {
			options: conform.Options{Waive: []string{"sends promise"}}, edits: []edit{narrow},
			want: []string{"passed", "waived: sends promise"},
		},
		"a waiver of another difference": {
			options: conform.Options{Waive: []string{"sends accept"}}, edits: []edit{narrow},
			want: []string{"violated: sends promise"},
		},
		"a misspelled waiver": {
			options: conform.Options{Waive: []string{"send promise"}},
			want:    []string{"error", `did you mean "sends promise"?`},
		},
		"the closest step": {
			bug:  "accept-keeps-floor",
			want: []string{"violated: has", "closest  the spec handles accept(", "lacks promised("},
		},
		"a failing count": {
			edits: []edit{{"2 * count<A : promise", "count<A : promise"}},
			want:  []string{"violated: sends accept", "needs value(P, B, V) with B = ", "with count = 2, count = 3"},
		},
		"an unobserved message": {
			edits: []edit{{"observe promise(", "/*"}, {"observe accept(A", "*/ observe accept(A"}},
			want:  []string{"violated: sends accept", "the mapping does not observe promise"},
		},
		"a misspelled type": {
			edits: []edit{{`"P1B"`, `"P1b"`}},
			want:  []string{"error", "paxos-map.ded:", `no message has the type "P1b"; did you mean "P1B"?`},
		},
		"a misspelled field": {
			edits: []edit{{"S.Floor[0]", "S.floor[0]"}},
			want:  []string{"error", `paxos-map.ded:3:28: no state has the field "floor"; did you mean "Floor"?`},
		},
		"a misspelled field with a default": {
			edits: []edit{{"S.Vote.Value", "S.Vote.Valeu"}},
			want:  []string{"error", `did you mean "Value"?`},
		},
		"an unknown field": {
			edits: []edit{{"S.Floor[0]", "S.Promised[0]"}},
			want:  []string{"error", `no state has the field "Promised" (found: Floor, Vote)`},
		},
		"a rule without tuples": {
			edits: []edit{{"", `observe start(P, 0, "") :- code.timer(P, "Campaign", _);`}},
			want:  []string{"undecided", `the observe rule for start never yields a tuple: no timer has the type "Campaign"; did`},
		},
		"a deadline": {
			edits: []edit{{"", `proposed(P, 0)@next :- now(P, 9);`}},
			want:  []string{"passed", "a deadline in rounds"},
		},
		"a deadline on a node's clock": {
			edits: []edit{{"", `proposed(P, 0)@next :- localtime(P, T), T == 9;`}},
			want:  []string{"passed", "a deadline in rounds"},
		},
		"a rule for all types does not conceal ignored messages": {
			edits: []edit{{`code.message(_, A, "P2A", M)`, `code.message(_, A, Type, M), Type == "P2A"`}},
			want:  []string{"passed", "ignored messages: Done, Nack, P2B\n"},
		},
		"an invariant with the steps": {edits: []edit{twoVotes}, want: []string{`violated: never("two votes")`}},
		"only invariants": {
			options: invariants, edits: []edit{narrow, twoVotes},
			want: []string{`violated: never("two votes")`, `never("two votes", "a`},
		},
		"invariants wait for all nodes to start": {
			edits: []edit{{"", `never("unstarted") :- acceptor(A), notin promised(A, _);`}}, want: []string{"passed"},
		},
		"an unreached claim": {options: invariants, want: []string{"undecided: " + unreachable + " is never reached"}},
		"invariants that hold": {
			options: conform.Options{InvariantsOnly: true, Waive: []string{unreachable}}, edits: []edit{narrow},
			want: []string{"passed"},
		},
		"an invariant on hidden state": {
			options: invariants, edits: []edit{{"", `never("hidden") :- promised(A, B), notin proposed(A, B);`}},
			want: []string{"undecided", `never("hidden") depends on proposed`},
		},
		"a role with other nodes": {
			options: conform.Options{Define: []string{"role acceptor=x,y"}},
			want:    []string{"error", `role acceptor has the node "x", but the code's nodes are p1, p2, a1`},
		},
	} {
		t.Run(name, func(t *testing.T) { expect(t, outcome(t, c.bug, c.options, c.edits...), c.want...) })
	}
}

func TestMistakesInMappings(t *testing.T) {
	for clause, want := range map[string]string{
		`observe acepted(A, 1) :- code.state(A, _);`:                           "did you mean accepted?",
		`observe promised(A) :- code.state(A, _);`:                             "promised has 2 columns in the spec, but 1 here",
		`observe promised(A, X) :- code.state(A, _);`:                          "unbound variable X",
		`observe promised(A, _) :- code.state(A, _);`:                          "a wildcard is allowed only",
		`observe promised(A, 1) :- code.stat(A, _);`:                           "did you mean code.state?",
		`observe promised(A, 1) :- code.state(A);`:                             "write code.state(Node, State)",
		`observe promised(A, 1) :- acceptor(A);`:                               "reads nothing from the code",
		`observe promised(A, B) :- code.state(A, _), proposed(A, B);`:          "proposed is not a role",
		`observe promised(A, 1) :- code.state(A, S), S.Floor;`:                 "expected a comparison",
		`observe promised(A, S.Floor[0) :- code.state(A, S);`:                  "expected `]`, found `)`",
		`observe promised(A, 1) :- code.timer(A, _, _);`:                       "promised is state, so it cannot come from code.timer",
		`observe accept(A, 1, "") :- code.state(A, _);`:                        "accept is a message",
		`observe voted(A, 1, "") :- code.state(A, _);`:                         "cannot observe ghost relation",
		`observe promised(A, S.Floor) :- code.state(A, S);`:                    "must be an integer, but the code has a list",
		`observe promised(A, S.Mine + 1) :- code.state(A, S);`:                 "+ needs two integers",
		`observe promised(A, 1) :- code.state(A, S), S.Mine > 1;`:              "cannot compare a string with an integer",
		`observe accept(P, 1, "") :- code.message(P, _, "P1A", _);`:            "must be the receiver",
		`observe promised(A, 1) :- code.state(A, S), S.Ok == True;`:            "did you mean true?",
		`observe promised(A, 1) :- code.state(A, S), S.Ok != None;`:            "did you mean null?",
		`observe promised(A, 1) :- code.state(A, S), Mine == S.Mine;`:          "Mine is used only once",
		`observe accept(A, 1, "") :- code.message(_, A, P2A, _);`:              `write "P2A" for a string`,
		`accept(A, 1, "") :- code.message(_, A, "P2A", _);`:                    "rule can read code.message",
		`promised(A, S.Ballot) :- code.state(A, S);`:                           "rule can read code.state",
		`promised(A, S.Floor[0]) :- code.state(A, S);`:                         "begin the rule with `observe`",
		`proposed(P, B)@next :- ballot(P, B, _)@1;`:                            "a premise with an absolute time",
		`proposed(P, B)@next :- ballot(P, B, _), promised(_, B);`:              "a rule that spans several nodes",
		`proposed(P, 1)@next :- crash(P, _, _);`:                               "a rule that reads crash",
		`tally(A, count<P>)@async :- ballot(P, _, _), acceptor(A);`:            "an aggregate in an @async head",
		`stable persistent w synced by f; f(N) :- w(N); w(N)@next :- boot(N);`: "which is synced by f",
	} {
		t.Run(want, func(t *testing.T) {
			expect(t, outcome(t, "", conform.Options{}, edit{"", clause}), "error", "paxos-map.ded:", want)
		})
	}
}

// scripted is a node whose state is the next one of a list after each timer.
type scripted struct {
	State json.RawMessage
	rest  []string
}

func (s *scripted) Message(*actor.Context, string, any) {}
func (s *scripted) Start(c *actor.Context)              { s.Timer(c, "") }

func (s *scripted) Timer(c *actor.Context, _ string) {
	s.State, s.rest = json.RawMessage(s.rest[0]), s.rest[1:]
	if len(s.rest) > 0 {
		c.Set("next")
	}
}

func scriptedSystem(states ...string) *node.System {
	return actor.System(actor.Config{
		Name: "script", Nodes: []string{"a"}, New: func(string) actor.Actor { return &scripted{rest: states} },
	})
}

func runScript(t *testing.T, spec string, o conform.Options, states ...string) string {
	system := scriptedSystem(states...)
	o.File = "spec.ded"
	if !strings.Contains(spec, "observe") {
		spec += "\nobserve x(N, S.State) :- code.state(N, S);"
	}
	c := fuzz.Campaign{System: system, Plan: fuzz.Plan{Events: 10, Timer: 1}, Runs: 1}
	return run(t, c, o, map[string]string{o.File: spec})
}

func TestScripts(t *testing.T) {
	const x = "persistent x(N, V) key(N) default 0;\n"
	const guess = x + `persistent secret; option(*, 1)@1..; option(*, 2)@1..;
		x(N, 1)@next :- x(N, 0);
		secret(N, choose<V>)@next :- x(N, 0), option(N, V);
		x(N, 10 * V)@next :- x(N, 1), secret(N, V);`
	t.Run("an earlier choice is revised", func(t *testing.T) {
		expect(t, runScript(t, guess, conform.Options{}, "0", "1", "20"), "passed")
	})
	t.Run("a choice is made only once", func(t *testing.T) {
		expect(t, runScript(t, guess, conform.Options{}, "0", "1", "20", "10"), "violated")
	})
	t.Run("a long batch is explained", func(t *testing.T) {
		const spec = `persistent log; log(*, 0)@1; may add(*, 1)@1..;
			log(N, I)@next :- add(N, I), log(N, I - 1);
			observe log(N, I) :- code.state(N, S), S.State[I] == 0;
			observe add(N, I) :- code.state(N, S), S.State[I] == 0;`
		expect(t, runScript(t, spec, conform.Options{}, "[0]", "[0"+strings.Repeat(",0", 600)+"]"), "passed")
	})
	t.Run("a counter cannot go back", func(t *testing.T) {
		expect(t, runScript(t, x+"x(N, V + 1)@next :- x(N, V);", conform.Options{}, "0", "7", "6"), "violated: has x")
	})
	t.Run("a search that gives up is undecided", func(t *testing.T) {
		tier.Slow(t, "exhausts the limit on steps")
		// The change needs a million steps of a hidden counter, so the code is in fact correct.
		const slow = x + `persistent c(N, V) key(N) default 0; c(N, V + 1)@next :- c(N, V);
			x(N, 1)@next :- c(N, 1000000);`
		expect(t, runScript(t, slow, conform.Options{}, "0", "1"), "undecided: unconfirmed mismatch", `has x("a", 1)`)
	})
	t.Run("a negated premise is explained", func(t *testing.T) {
		const spec = x + "busy(N) :- x(N, V), V < 5; x(N, 1)@next :- x(N, _), notin busy(N);"
		expect(t, runScript(t, spec, conform.Options{}, "0", "1"),
			"violated: has x", `needs notin busy(N) with N = "a"`, `spec.ded:2 derives busy with N = "a", V = 0`)
	})
	t.Run("a delete rule is explained", func(t *testing.T) {
		for rule, want := range map[string]string{
			"delete x(N, V)@next :- x(N, V), V > 5;":     "spec.ded:1 needs V > 5 with V = 1",
			"delete x(N, _)@next :- x(N, 7);":            "spec.ded:1 needs x(N, 7)",
			"may delete x(N, V)@next :- x(N, V), V > 5;": "spec.ded:1 needs V > 5 with V = 1",
			"delete x(N, 2 * V)@next :- x(N, V);":        `spec.ded:1 deletes only x("a", 2)`,
			"":                                           `no spec step that removes x("a", 1)`,
		} {
			got := runScript(t, "persistent x; x(*, 1)@1;"+rule, conform.Options{}, "1", "null")
			expect(t, got, "violated: lacks x", want)
		}
	})
	t.Run("a view is explained by the stored state below it", func(t *testing.T) {
		const spec = `persistent y; y(*, 1)@1; x(N, V) :- z(N, V); z(N, V) :- y(N, V);
			y(N, V + 1)@next :- y(N, V), V > 3;
			delete y(N, V)@next :- y(N, V), V > 5;`
		expect(t, runScript(t, spec, conform.Options{}, "1", "2"), "violated: has x", "needs V > 3 with V = 1")
		expect(t, runScript(t, spec, conform.Options{}, "1", "null"), "violated: lacks x", "needs V > 5 with V = 1")
	})
	t.Run("a message to itself is received once", func(t *testing.T) {
		const spec = x + "m(N)@async :- boot(N); x(N, V + 1)@next :- m(N), x(N, V);"
		expect(t, runScript(t, spec, conform.Options{}, "0", "1"), "passed")
		expect(t, runScript(t, spec, conform.Options{}, "0", "1", "2"), "violated: has x")
	})
	t.Run("ghosts follow a revised explanation", func(t *testing.T) {
		const spec = x + `persistent secret; option(*, 1)@1..; option(*, 2)@1..;
			pick(N, choose<V>) :- x(N, 0), option(N, V);
			x(N, V)@next, secret(N, V)@next :- pick(N, V);
			x(N, 3)@next :- x(N, V), option(N, V);
			x(N, 10 * V)@next :- x(N, 3), secret(N, V);
			ghost was; was(N, V) :- x(N, V);
			never("other path") :- x(N, 20), (was(N, 1) or notin was(N, 2));`
		expect(t, runScript(t, spec, conform.Options{}, "0", "3", "20"), "passed")
		expect(t, runScript(t, spec+`never("path") :- was(_, 2);`, conform.Options{}, "0", "3", "20"),
			`violated: never("path")`)
	})
	t.Run("a search stops with its context", func(t *testing.T) {
		const slow = x + `persistent c(N, V) key(N) default 0; c(N, V + 1)@next :- c(N, V);
			x(N, 1)@next :- c(N, 1000000); observe x(N, S.State) :- code.state(N, S);`
		system := scriptedSystem("1")
		system.StepLimit = -1
		p, _ := dedalus.ParseString("spec.ded", slow)
		if err := conform.AddLoaded(system, p, conform.Options{}); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		_, err := node.Watch(ctx, system, func(_ context.Context, s *node.System) (*node.World, error) {
			return node.Begin(s)
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("got %v", err)
		}
	})
	t.Run("a pass lists unobserved inputs", func(t *testing.T) {
		for _, input := range []string{
			"may tick(*)@1..;", "may tick(N) :- x(N, _);", `role server = "a"; may tick(N) :- server(N);`,
		} {
			got := runScript(t, x+input+"x(N, V + 1)@next :- tick(N), x(N, V);", conform.Options{}, "0", "1")
			expect(t, got, "passed", "hidden relations: tick\n")
		}
	})
	t.Run("a constant that is an upper bound is named", func(t *testing.T) {
		const note = "if Last = 1 only bounds verification, raise it with --spec-define Last=N"
		for premise, want := range map[string]bool{
			"V < Last": true, "Last>V": true, "V + 1 <= Last": true, "V < 1": false, "1 - V >= Last": false,
		} {
			spec := x + "const Last = 1; go(N, V) :- x(N, V), " + premise + "; x(N, V + 1)@next :- go(N, V);"
			got := runScript(t, spec, conform.Options{}, "0", "1", "2")
			expect(t, got, "violated: has x")
			if strings.Contains(got, note) != want {
				t.Errorf("%s: got:\n%s\nwant the note: %v", premise, got, want)
			}
		}
	})
	t.Run("a fault rule never fires", func(t *testing.T) {
		expect(t, runScript(t, x+"fault x(N, 1)@next :- x(N, 0);", conform.Options{}, "0", "1"), "violated")
	})
	t.Run("a check that cannot fail is an error", func(t *testing.T) {
		waived := conform.Options{Waive: []string{"has x", "lacks x"}}
		expect(t, runScript(t, x, waived, "0"), "error", "checks nothing")
		expect(t, runScript(t, x, conform.Options{InvariantsOnly: true}, "0"), "error", "no never rule")
	})
	t.Run("invariants need no protocol", func(t *testing.T) {
		const spec = `ghost old; old(N, V)@next :- x(N, V); never("back") :- old(N, V), x(N, W), W < V;`
		expect(t, runScript(t, spec, conform.Options{InvariantsOnly: true}, "0", "2", "3"), "passed")
		expect(t, runScript(t, spec, conform.Options{InvariantsOnly: true}, "0", "2", "1"), `violated: never("back")`)
	})
	t.Run("removing a tuple violates an invariant", func(t *testing.T) {
		const spec = `need(*, 0)@1..; never("gone") :- need(N, V), notin x(N, V);`
		expect(t, runScript(t, spec, conform.Options{InvariantsOnly: true}, "0", "null"), `violated: never("gone")`)
	})
}

func TestRestartMismatchNamesDurability(t *testing.T) {
	const spec = `persistent x; x(*, 1)@1; may x(N, 2)@next :- x(N, 1);
		observe x(N, S.State[_]) :- code.state(N, S);`
	for modifier, want := range map[string]string{
		"stable ": "x is stable in the spec",
		"":        "x is not stable in the spec",
	} {
		system := actor.System(actor.Config{
			Name: "script", Nodes: []string{"a"},
			New: func(string) actor.Actor { return &scripted{rest: []string{"[1]", "[1, 2]"}} },
		})
		plan := fuzz.Plan{Events: 20, Timer: 1, Crash: 0.5, Restart: 1}
		c := fuzz.Campaign{System: system, Plan: plan, Runs: 10}
		got := run(t, c, conform.Options{File: "x.ded"}, map[string]string{"x.ded": modifier + spec})
		expect(t, got, "violated", "a: restart", want)
	}
}

// lazyRaft is a single Raft node that plays a list of states, and restarts with another one.
type lazyRaft struct {
	scripted
	saved string
}

func (r *lazyRaft) Restart(*actor.Context) { r.State = json.RawMessage(r.saved) }

func TestRaftSpecAdmitsLazyCommitAndSteppingDown(t *testing.T) {
	spec, err := os.ReadFile("../../../examples/conformance/raft.ded")
	if err != nil {
		t.Fatal(err)
	}
	p, _ := dedalus.ParseString("map.ded", strings.Replace(string(spec), "nodes=a,b,c", "nodes=a", 1)+`
		observe term(N, S.State[0]) :- code.state(N, S);
		observe commit(N, S.State[1]) :- code.state(N, S);
		observe leader(N, S.State[0]) :- code.state(N, S), S.State[2] == true;
		observe timeout(N) :- code.timer(N, _, _);`)
	for _, c := range []struct{ last, saved, want string }{
		{"[1, 2]", "[1, 1]", ""}, {"[1, 2]", "[1, 0]", ""}, {"[1, 2, true]", "[1, 2]", ""},
		{"[1, 1]", "[1, 1]", "has commit"}, {"[1, 2]", "[1, 2, true]", "has leader"},
	} {
		system := actor.System(actor.Config{Name: "raft", Nodes: []string{"a"}, New: func(string) actor.Actor {
			return &lazyRaft{scripted{rest: []string{"[0, 0]", "[1, 2, true]", c.last}}, c.saved}
		}})
		if err := conform.AddLoaded(system, p, conform.Options{}); err != nil {
			t.Fatal(err)
		}
		x, err := session.New(system)
		if err != nil {
			t.Fatal(err)
		}
		runner := script.Runner{Session: x, Out: io.Discard}
		err = runner.Run(t.Context(), "", strings.NewReader("fire a next\nfire a next\ncrash a\nrestart a"))
		got := cmp.Or(x.World.Violation(), &node.Violation{})
		if err != nil || runner.Undecided != nil || got.Fingerprint != c.want {
			t.Errorf("%v: %v %v %s", c, err, runner.Undecided, got.Text)
		}
		x.Close()
	}
}
