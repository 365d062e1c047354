package mcp

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/docs"
	"molly/internal/dev/tier"
	"molly/internal/dev/workclock"
	"molly/protocols"
)

const ping = `// molly: eot=4 eff=2 crashes=0 nodes=a,b
ask("a", "b", "ping")@1;
question(M, N, Q)@async :- ask(N, M, Q);
answer(N, M, Q)@async   :- question(M, N, Q);
answer(N, M, Q)@next    :- answer(N, M, Q);
pre(N, Q)  :- ask(N, _, Q)@1;
post(N, Q) :- answer(N, _, Q);
`

const patientPing = ping + "ask(N, M, Q)@next :- ask(N, M, Q);\n"

// Under arbitrary bounds, a request in the last round would look like a counterexample.
func TestNoBoundsToChoose(t *testing.T) {
	const program = `// molly: nodes=a,b loss=no
persistent want, got;
may want("a")@1..;
got("b")@async :- want("a");
pre("b") :- want(_);
post(N) :- got(N);`
	s := session(t, bounded, nil)
	text, _, wrong := call(t, s, "repair", map[string]any{"program": program})
	if !wrong || !strings.Contains(text, "no bounds could be chosen") {
		t.Errorf("repair: %v\n%s", wrong, text)
	}
	// Coverage chooses no bounds.
	text, _, wrong = call(t, s, "coverage", map[string]any{"program": program})
	if wrong || !strings.Contains(text, "inconclusive: the spec itself is undecided") {
		t.Errorf("coverage: %v\n%s", wrong, text)
	}
}

// A client writes a program, fixes it, and verifies, runs and explains it.
func TestSession(t *testing.T) {
	s := session(t, bounded, nil)
	tools, err := s.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, tool := range tools.Tools {
		names = append(names, tool.Name)
		if schema, err := json.Marshal(tool.InputSchema); err != nil || strings.Contains(string(schema), "null") || tool.Description == "" {
			t.Errorf("%s: %s, %v", tool.Name, schema, err)
		}
	}
	slices.Sort(names)
	if got := strings.Join(names, " "); got != "coverage docs explain format lint protocols prove repair run verify" {
		t.Errorf("the tools: %s", got)
	}

	text, document, wrong := call(t, s, "lint", map[string]any{"program": strings.Replace(ping, "N, M, Q)@next ", "N, M, R)@next ", 1)})
	valid(t, "check", document)
	if wrong || !strings.Contains(text, "program.ded:5:14: error: unbound variable R") || !strings.Contains(string(document), `"ok":false`) {
		t.Errorf("lint: %v\n%s\n%s", wrong, text, document)
	}
	text, document, wrong = call(t, s, "lint", map[string]any{"program": ping})
	valid(t, "check", document)
	if wrong || !strings.Contains(text, "ok: ") || !strings.Contains(string(document), `"ok":true`) {
		t.Errorf("lint: %v\n%s\n%s", wrong, text, document)
	}

	if text, _, wrong = call(t, s, "format", map[string]any{"program": "p( N,X ) :- q(N,X);"}); wrong || text != "p(N, X) :- q(N, X);\n" {
		t.Errorf("format: %v %s", wrong, text)
	}
	text, document, wrong = call(t, s, "repair", map[string]any{"files": []string{"delivery/simple"}})
	valid(t, "repair", document)
	if wrong || !strings.Contains(text, "+persistent bcast;") {
		t.Errorf("repair: %v\n%s", wrong, text)
	}
	text, document, wrong = call(t, s, "coverage", map[string]any{"files": []string{"delivery/ack"}})
	valid(t, "coverage", document)
	if wrong || !strings.Contains(text, "covered: ") {
		t.Errorf("coverage: %v\n%s", wrong, text)
	}
	text, document, wrong = call(t, s, "verify", map[string]any{"program": ping})
	valid(t, "verify", document)
	if wrong || !strings.Contains(text, "messages from a to b at time 1 are lost") || !strings.Contains(string(document), `"omissions":[{"from":"a","time":1,"to":"b"}]`) {
		t.Errorf("verify: %v\n%s\n%s", wrong, text, document)
	}
	faults := map[string]any{"program": ping, "faults": []string{"omit=a:b:1"}}
	text, document, wrong = call(t, s, "run", faults)
	valid(t, "run", document)
	if wrong || !strings.Contains(text, "violated: ") || !strings.Contains(string(document), `"verdict":"violated"`) {
		t.Errorf("run: %v\n%s\n%s", wrong, text, document)
	}
	text, document, wrong = call(t, s, "explain", faults)
	valid(t, "explain", document)
	if wrong || !strings.Contains(text, "the message from a to b, sent at 1, is lost to the omission O(a,b,1)") {
		t.Errorf("explain: %v\n%s\n%s", wrong, text, document)
	}
	faults["tuples"] = []string{`answer("a", _, _)@3`}
	if text, document, wrong = call(t, s, "explain", faults); wrong || !strings.Contains(text, "answer") {
		t.Errorf("explain a tuple: %v\n%s", wrong, text)
	}
	valid(t, "explain", document)

	text, document, wrong = call(t, s, "verify", map[string]any{"program": patientPing})
	valid(t, "verify", document)
	if wrong || !strings.HasPrefix(text, "certified: ") || !strings.Contains(string(document), `"verdict":"certified"`) {
		t.Errorf("verify: %v\n%s\n%s", wrong, text, document)
	}
	text, document, wrong = call(t, s, "verify", map[string]any{"program": patientPing, "spec": map[string]any{"crashes": 1, "eot": 5}, "all": true})
	var all struct {
		Listed          int
		Counterexamples []struct{ Crashes []any }
	}
	if err := json.Unmarshal(document, &all); err != nil || wrong || all.Listed == 0 || all.Listed != len(all.Counterexamples) || len(all.Counterexamples[0].Crashes) != 1 {
		t.Errorf("verify all: %v\n%s\n%s", err, text, document)
	}
}

// Programs come from files and from the library too.
func TestFiles(t *testing.T) {
	s := session(t, bounded, nil)
	folder := t.TempDir()
	t.Chdir(folder)
	for name, text := range map[string]string{"ping.ded": ping, "more.ded": "include \"ping.ded\";\nconst Who = \"b\";\nask(\"a\", Who, \"pong\")@1;\n"} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	more := filepath.Join(folder, "more.ded")
	spec := map[string]any{"eot": 4, "eff": 2, "nodes": []string{"a", "b"}}
	if text, _, wrong := call(t, s, "verify", map[string]any{"files": []string{more}, "spec": spec}); wrong || !strings.Contains(text, `post("a", "pong")`) {
		t.Errorf("a file: %s", text)
	}
	if text, _, wrong := call(t, s, "run", map[string]any{"files": []string{more}, "spec": spec, "define": []string{"Who=a"}, "relations": []string{"question"}}); wrong || !strings.Contains(text, `"a", "a", "pong"`) {
		t.Errorf("a file with a constant: %s", text)
	}
	if text, _, wrong := call(t, s, "verify", map[string]any{"files": []string{"delivery/ack"}}); wrong || !strings.HasPrefix(text, "certified: ") {
		t.Errorf("the library: %s", text)
	}
	wide := map[string]any{"delay": 2, "loss": false, "fifo": true, "twice": false, "lossy": "a->*", "crashable": "b", "restarts": 0, "faults": 3, "crash_until": 2}
	if text, _, wrong := call(t, s, "verify", map[string]any{"files": []string{"delivery/ack"}, "spec": wide}); wrong || !strings.Contains(text, "no loss, delay 2, fifo, ") {
		t.Errorf("a wide specification: %s", text)
	}
	reliable := map[string]any{"files": []string{"delivery/simple"}, "spec": map[string]any{"reliable": true}}
	if text, _, _ := call(t, s, "verify", reliable); !strings.Contains(text, "bounds ⟨4,2,0; async reliable⟩") {
		t.Errorf("a reliable network: %s", text)
	}
}

// Every tool that takes define applies it to a program that is given as text.
func TestDefineAppliesToProgram(t *testing.T) {
	const program = `// molly: eot=3 eff=0
include "consensus/election";`
	s := session(t, bounded, nil)
	for tool := range strings.FieldsSeq("lint verify prove coverage repair run explain") {
		text, _, _ := call(t, s, tool, map[string]any{"program": program, "define": []string{"MaxTrem=3"}})
		if !strings.Contains(text, "MaxTerm") {
			t.Errorf("%s with a misspelled constant: got %s, want a hint with MaxTerm", tool, text)
		}
	}
	arguments := map[string]any{"program": program + `limit("s1", MaxTerm)@1;`, "define": []string{"MaxTerm=7"}}
	arguments["relations"] = []string{"limit"}
	if text, _, wrong := call(t, s, "run", arguments); wrong || !strings.Contains(text, `"s1", 7`) {
		t.Errorf("run %v: got %s, want the tuple limit(\"s1\", 7)", arguments, text)
	}
}

// Invalid input gives a tool error that describes the fix.
func TestToolErrors(t *testing.T) {
	s := session(t, bounded, nil)
	type m = map[string]any
	overflow := `// molly: eot=3 eff=0 nodes=a
p("a", 9223372036854775807)@1; q(N, X + 1) :- p(N, X); pre(X) :- q(_, X); post(X) :- q(_, X);`
	for _, c := range []struct {
		tool      string
		arguments m
		want      string
	}{
		{"verify", m{}, "no program is given"},
		{"verify", m{"program": ping, "files": []string{"delivery/ack"}}, "not both"},
		{"verify", m{"program": "p(\"a\"@1;"}, "program.ded:1:"},
		{"verify", m{"program": `p("a")@1; p(N)@next :- p(N);`, "spec": m{"eot": 0}}, "eot must be at least 1"},
		{"verify", m{"program": ping, "spec": m{"eff": 9}}, "EFF"},
		{"verify", m{"program": ping, "spec": m{"eotx": 9}}, "eotx"},
		{"verify", m{"program": ping, "spec": m{"lossy": "a-b"}}, "lossy: "},
		{"verify", m{"program": ping, "spec": m{"crashable": "a,,"}}, "crashable: "},
		{"verify", m{"program": ping, "timeout": -1}, "timeout -1"},
		{"verify", m{"files": []string{"nothing.ded"}}, "no such file"},
		{"verify", m{"files": []string{"-"}}, "standard input is not available"},
		{"verify", m{"program": ping, "define": []string{"K=1"}}, "constant K"},
		{"verify", m{"program": ping, "define": []string{"K"}}, "write NAME=VALUE"},
		{"verify", m{"program": counting, "invariants": []string{"to high"}}, "too high"},
		{"prove", m{"program": counting, "caps": []string{"level"}}, "expected RELATION=N"},
		{"prove", m{"program": counting, "max_values": -1}, "max_values -1"},
		{"verify", m{"program": overflow}, "the program has no result under"},
		{"run", m{"program": overflow}, "error: "},
		{"format", m{"program": "p(\"a\"@1;"}, "program.ded:1:6: error: "},
		{"format", m{}, "program"},
		{"run", m{"program": ping, "faults": []string{"drop=a:b:1"}}, `drop=a:b:1 is not a fault: faults are written late=`},
		{"run", m{"program": ping, "faults": []string{"omit=a:b"}}, `"a:b" is not an omission`},
		{"run", m{"program": ping, "faults": []string{"omit=a:b:3"}}, "not admissible"},
		{"run", m{"program": ping, "relations": []string{"answr"}}, "did you mean answer?"},
		{"explain", m{"program": ping, "tuples": []string{"answer(1"}}, "tuple answer(1: "},
		{"protocols", m{"name": "delivery/akc"}, "did you mean delivery/ack?"},
		{"docs", m{"page": "languag"}, "did you mean language?"},
	} {
		text, document, wrong := call(t, s, c.tool, c.arguments)
		if !wrong || !strings.Contains(strings.ToLower(text), strings.ToLower(c.want)) || document != nil {
			t.Errorf("%s %v: %v %s", c.tool, c.arguments, wrong, text)
		}
	}
}

// The bundled protocols and the manual are available as tools and as resources.
func TestLibrary(t *testing.T) {
	s := session(t, bounded, nil)
	t.Run("all protocols", func(t *testing.T) {
		tier.Slow(t, "loads every bundled spec")
		text, document, _ := call(t, s, "protocols", map[string]any{})
		valid(t, "protocols", document)
		if !strings.Contains(text, "agreement/paxos") {
			t.Errorf("protocols returned %s, want a list with agreement/paxos", text)
		}
	})
	if text, _, _ := call(t, s, "protocols", map[string]any{"name": "delivery/ack"}); !strings.Contains(text, "// molly: ") {
		t.Errorf("delivery/ack: %s", text)
	}
	text, document, _ := call(t, s, "protocols", map[string]any{"name": "delivery"})
	valid(t, "protocols", document)
	if !strings.Contains(text, "delivery/ack") || strings.Contains(text, "paxos") {
		t.Errorf("delivery: %s", text)
	}
	if text, _, _ := call(t, s, "docs", map[string]any{}); !strings.Contains(text, "language: The language") {
		t.Errorf("docs: %s", text)
	}
	if text, _, _ := call(t, s, "docs", map[string]any{"page": "language"}); !strings.HasPrefix(text, "# The language") {
		t.Errorf("language: %.100s", text)
	}
	count := 0
	for r, err := range s.Resources(t.Context(), nil) {
		if err != nil {
			t.Fatal(err)
		}
		count++
		content, err := s.ReadResource(t.Context(), &mcp.ReadResourceParams{URI: r.URI})
		if err != nil || len(content.Contents) != 1 || int64(len(content.Contents[0].Text)) != r.Size {
			t.Errorf("%s: %v", r.URI, err)
		}
	}
	if want := len(pages()) + len(protocols.All()); count != want {
		t.Errorf("%d resources, want %d", count, want)
	}
	if _, err := s.ReadResource(t.Context(), &mcp.ReadResourceParams{URI: "molly://docs/../go.mod"}); err == nil {
		t.Error("a resource that is none can be read")
	}
}

// hard takes very long to evaluate.
const hard = `// molly: eot=6 eff=3 crashes=1 nodes=a,b
num(N, X + 1) :- num(N, X), X < 1500;
num("a", 1)@1; num("b", 1)@1;
num(N, X)@next :- num(N, X);
told(M, X)@async :- num(N, X), N == "a", M == "b", num(M, X);
hit(N, X) :- num(N, X), num(N, Y), num(N, Z), X * Y * Z == 123456789013;
pre(X) :- hit("a", X);
post(X) :- hit("b", X);
`

// A call that times out returns its partial result.
func TestTimeoutReturnsPartialResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := sessionUnder(workclock.Context(t), t, bounded, nil)
		begin := time.Now()
		text, document, wrong := call(t, s, "verify", map[string]any{"program": hard, "timeout": 0.2})
		valid(t, "verify", document)
		if wrong || !strings.Contains(text, "\ninconclusive: ") || !strings.Contains(string(document), `"reason":"timed out"`) {
			t.Errorf("verify with a timeout: got error %v, want the verdict unknown, timed out:\n%s\n%s", wrong, text, document)
		}
		if text, _, wrong = call(t, s, "run", map[string]any{"program": hard, "timeout": 0.2}); !wrong || !strings.Contains(text, "timed out before there was a result") {
			t.Errorf("run with a timeout: got error %v, want an error that it timed out:\n%s", wrong, text)
		}
		if took := time.Since(begin); took > 30*time.Second {
			t.Errorf("two calls with a timeout of 0.2 s took %v, want at most 30s", took)
		}
	})
}

// A long call reports progress, does not block other calls even on one core, and can be cancelled.
func TestCancel(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	progress := make(chan string, 1)
	client := &mcp.ClientOptions{ProgressNotificationHandler: func(_ context.Context, r *mcp.ProgressNotificationClientRequest) {
		select {
		case progress <- r.Params.Message:
		default:
		}
	}}
	cancelled, answered := make(chan struct{}, 1), make(chan struct{}, 1)
	// This runs after the session's cleanup, which fails unless the search has stopped.
	t.Cleanup(func() {
		if len(answered) > 0 {
			t.Error("the server answered the cancelled request")
		}
	})
	s := session(t, Options{Version: "test"}, client, detector{"notifications/cancelled", cancelled}, detector{`"isError":true`, answered})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		call := &mcp.CallToolParams{Name: "verify", Arguments: map[string]any{"program": hard}, Meta: mcp.Meta{"progressToken": "p"}}
		_, err := s.CallTool(ctx, call)
		ended <- err
	}()
	select {
	case message := <-progress:
		if !strings.Contains(message, " after ") {
			t.Errorf("progress: %q", message)
		}
	case err := <-ended:
		t.Fatalf("the call ended without progress: %v", err)
	}
	if text, _, wrong := call(t, s, "lint", map[string]any{"program": ping}); wrong {
		t.Errorf("lint meanwhile: %s", text)
	}
	cancel()
	if err := <-ended; err == nil {
		t.Error("the call ended before it was cancelled")
	}
	// The client sends its cancellation in the background. The session must stay open until it has.
	select {
	case <-cancelled:
	case <-time.After(time.Minute):
		t.Error("the client did not send the cancellation")
	}
}

// The manual lists every tool.
func TestPage(t *testing.T) {
	section, _ := docs.Find("integrations#mcp-server")
	page := section.Text
	s := session(t, bounded, nil)
	tools, err := s.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, tool := range tools.Tools {
		if !strings.Contains(page, "\n| `"+tool.Name+"` | ") {
			t.Errorf("docs/integrations.md has no tool %s", tool.Name)
		}
	}
	if got := strings.Count(page, "\n| `"); got != len(tools.Tools) {
		t.Errorf("docs/integrations.md has %d tools, there are %d", got, len(tools.Tools))
	}
}

// A pass is qualified as it is on the command line.
func TestPassIsQualified(t *testing.T) {
	swapped := `// molly: eot=3 eff=2 crashes=0 nodes=bank,shop
order("shop", "o1")@1;
ledger("bank", "o1")@1..;
charge("bank", O)@async :- order(_N, O);
never(B, O) :- charge(B, O), ledger(O, B);`
	text, _, _ := call(t, session(t, bounded, nil), "verify", map[string]any{"program": swapped})
	if !strings.Contains(text, "a warning can hide a violation") {
		t.Error(text)
	}
}
