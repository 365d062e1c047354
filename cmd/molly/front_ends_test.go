package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/textproto"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"molly"
	"molly/internal/decide"
	"molly/internal/dev/laws"
	"molly/internal/dev/tier"
	page "molly/internal/front/playground/engine"
	"molly/verify"
)

// This file tests the law that every command and front end gives a spec the same grade: pass,
// counterexample or inconclusive.

var verdictWord = regexp.MustCompile(`(?m)(?:^|"|\\n)(counterexample|certified|proved|reached|inconclusive|unknown)[:,] `)

// gradeIn returns the grade of the first verdict in an output, which may be JSON.
func gradeIn(output string) string {
	switch found := verdictWord.FindStringSubmatch(output); {
	case found == nil:
		return "error"
	case found[1] == "counterexample":
		return found[1]
	case found[1] == "inconclusive":
		return "inconclusive"
	}
	return "pass"
}

func standardOutput(stdin string, args ...string) (code int, text string) {
	var out strings.Builder
	code = run(args, strings.NewReader(stdin), &out, io.Discard)
	return code, out.String()
}

// frontEnds has a function that grades a file for each front end.
var frontEnds = map[string]func(t *testing.T, file string) string{
	"verify": func(t *testing.T, file string) string {
		code, out := standardOutput("", "verify", file, "--look-further=no")
		codes := map[string]int{"pass": exitOK, "counterexample": exitCounterexample, "inconclusive": exitInconclusive}
		if want, graded := codes[gradeIn(out)]; graded && code != want {
			t.Errorf("verify exits with code %d after\n%s", code, out)
		}
		return gradeIn(out)
	},
	"report": func(t *testing.T, file string) string {
		code, out := standardOutput("", "report", file, "--limit", "1", "-o", t.TempDir())
		if code == exitInconclusive { // without bounds to show, there is no report
			return "inconclusive"
		}
		return gradeIn(out)
	},
	"test": gradeByTest,
	"MCP": func(_ *testing.T, file string) string {
		const requests = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18"}}
{"jsonrpc":"2.0","method":"notifications/initialized"}
{"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"verify","arguments":{"files":[%q]},"inputResponses":{"roots":{"roots":[{"uri":"file:///"}]}}}}
`
		_, out := standardOutput(fmt.Sprintf(requests, file), "mcp")
		_, response, _ := strings.Cut(out, "\n")
		return gradeIn(response)
	},
	"language server": gradeByLanguageServer,
	"playground": func(t *testing.T, file string) string {
		project := page.Project{Main: filepath.Base(file), Files: map[string]string{}, Effort: decide.DefaultEffort}
		siblings, _ := filepath.Glob(filepath.Join(filepath.Dir(file), "*.ded"))
		for _, name := range siblings {
			project.Files[filepath.Base(name)] = sourceOf(t, name)
		}
		request, _ := json.Marshal(project)
		return gradeIn(string(new(page.Engine).Call(t.Context(), "verify", request, nil)))
	},
	"Go API": func(t *testing.T, file string) string {
		p, err := molly.Load(t.Context(), file)
		if err != nil {
			t.Fatal(err)
		}
		q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
		if err != nil {
			return "error"
		}
		v, _ := q.Verify(t.Context(), molly.Search{Strategy: verify.Auto}) // a limit leaves a verdict
		if v == nil {
			return "error"
		}
		return gradeIn(v.Describe(file))
	},
}

func sourceOf(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// gradeByTest finds the expectation that a copy of the file meets.
func gradeByTest(t *testing.T, file string) string {
	expecting := filepath.Join(filepath.Dir(file), "expecting.ded")
	meets := func(verdict string) bool {
		put(t, expecting, sourceOf(t, file)+"\n// expect: -> "+verdict+"\n")
		code, _ := standardOutput("", "test", expecting)
		return code == exitOK
	}
	switch {
	case meets("counterexample"):
		return "counterexample"
	case meets("certified"):
		// Without bounds, that expectation asks for less than verify, which needs a proof.
		if _, out := standardOutput("", "verify", file, "--look-further=no"); strings.Contains(out, "to accept these bounds") {
			return "inconclusive"
		}
		return "pass"
	}
	// The expectation vacuous covers weak passes too, so only the text of verify can tell them apart.
	_, out := standardOutput("", "verify", file, "--look-further=no")
	weak := strings.Contains(out, "vacuously") && meets("vacuous")
	if grade := gradeIn(out); weak || grade == "error" {
		return grade
	}
	return "inconclusive"
}

func gradeByLanguageServer(t *testing.T, file string) string {
	stdin, client := io.Pipe()
	responses, stdout := io.Pipe()
	go func() {
		run([]string{"lsp"}, stdin, stdout, io.Discard)
		stdout.Close()
	}()
	type object = map[string]any
	uri := "file://" + filepath.ToSlash(file)
	document := object{"uri": uri, "languageId": "dedalus", "version": 1, "text": sourceOf(t, file)}
	command := object{"command": "molly.verify", "arguments": []object{{"uri": uri}}}
	var requests bytes.Buffer
	for _, message := range []object{
		{"id": 1, "method": "initialize", "params": object{"capabilities": object{}}},
		{"method": "textDocument/didOpen", "params": object{"textDocument": document}},
		{"id": "verdict", "method": "workspace/executeCommand", "params": command},
	} {
		message["jsonrpc"] = "2.0"
		body, _ := json.Marshal(message)
		fmt.Fprintf(&requests, "Content-Length: %d\r\n\r\n%s", len(body), body)
	}
	go requests.WriteTo(client)
	grade := "no response"
	for r := bufio.NewReader(responses); ; {
		header, err := textproto.NewReader(r).ReadMIMEHeader()
		if err != nil {
			return grade
		}
		length, _ := strconv.ParseInt(header.Get("Content-Length"), 10, 64)
		if body, _ := io.ReadAll(io.LimitReader(r, length)); bytes.Contains(body, []byte(`"id":"verdict"`)) {
			grade = gradeIn(string(body))
			client.Close()
		}
	}
}

func gradesOf(t *testing.T, file string) map[string]string {
	grades := map[string]string{}
	for name, grade := range frontEnds {
		grades[name] = grade(t, file)
	}
	return grades
}

func TestLawFrontEnds(t *testing.T) {
	tier.Second(t, "many commands per program")
	grades := func(file string) map[string]string { return gradesOf(t, file) }
	laws.FrontEnds(t.TempDir(), grades).Test(t, *firstSeed, *programCount)

	alwaysPasses := func(file string) map[string]string {
		return map[string]string{"verify": frontEnds["verify"](t, file), "broken": "pass"}
	}
	if !laws.FrontEnds(t.TempDir(), alwaysPasses).Rejects(t.Context(), "broken") {
		t.Error("a front end that always passes is accepted")
	}
}

// The random programs have bounds, and are small. These specs have each other kind of evidence.
func TestFrontEndsAgree(t *testing.T) {
	tier.Second(t, "many commands per spec")
	for name, want := range map[string]string{
		"wide": "counterexample", "livelock": "counterexample",
		"commit": "pass", "counter": "inconclusive",
		"late": "inconclusive", "vacuous": "inconclusive",
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "spec.ded")
			put(t, file, sourceOf(t, "testdata/cases/decide/"+name+".ded"))
			for frontEnd, got := range gradesOf(t, file) {
				if got != want {
					t.Errorf("%s: got %s, want %s", frontEnd, got, want)
				}
			}
		})
	}
}
