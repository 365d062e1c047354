package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/rogpeppe/go-internal/txtar"

	"molly/internal/output/wire"
)

var example = regexp.MustCompile("(?s)```\n\\$ molly ([^\n]*)\n(.*?)```")

// The output of each command that prints JSON matches its golden in testdata/json.txtar.
func TestJSONGoldens(t *testing.T) {
	file, err := filepath.Abs("testdata/json.txtar")
	if err != nil {
		t.Fatal(err)
	}
	goldens, err := txtar.ParseFile(file)
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir() // the commands use paths from the repository root, and write files
	if err := os.CopyFS(filepath.Join(folder, "docs"), os.DirFS("../../docs")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(folder)
	commands, judge := map[string]bool{}, newJudge(t)
	for i, golden := range goldens.Files {
		commands[words(golden.Name)[0]] = true
		got := indentedJSON(t, judge, golden.Name)
		if *update {
			goldens.Files[i].Data = []byte(got)
		} else if got != string(golden.Data) {
			t.Errorf("molly %s differs from its golden; go test ./cmd/molly -run TestJSONGoldens -update rewrites it:\n%s", golden.Name, got)
		}
	}
	for _, c := range wire.Commands() {
		if c == "version" || c == "live" {
			continue // the output depends on the machine
		}
		if !commands[c] && c != "merge" { // merge prints the documents of other commands
			t.Errorf("%s has no golden of %s", file, c)
		}
	}
	if *update {
		if err := os.WriteFile(file, txtar.Format(goldens), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// The examples in docs/json.md are what the commands print.
func TestJSONExamples(t *testing.T) {
	const file = "docs/json.md"
	page, judge := readPage(t, file), newJudge(t)
	got := example.ReplaceAllStringFunc(page, func(block string) string {
		line := example.FindStringSubmatch(block)[1]
		return "```\n$ molly " + line + "\n" + indentedJSON(t, judge, line) + "```"
	})
	switch {
	case !example.MatchString(page):
		t.Errorf("%s has no example", file)
	case *update:
		if err := os.WriteFile(filepath.Join("../..", file), []byte(got), 0o666); err != nil {
			t.Fatal(err)
		}
	case got != page:
		t.Errorf("%s does not show what molly prints; go test ./cmd/molly -update rewrites it", file)
	}
}

// indentedJSON runs a command, validates its output against the schema, and returns the output indented and
// without times.
func indentedJSON(t *testing.T, judge *judge, line string) string {
	t.Helper()
	args := words(line)
	var stdout, stderr, out bytes.Buffer
	if code := run(args, nil, &stdout, &stderr); code >= exitInternal {
		t.Errorf("molly %s ends with %d: %s", line, code, stderr.String())
	}
	judge.judge(t, line, stdout.String())
	list := slices.Collect(strings.Lines(settle(stdout.String())))
	if len(list) != 1 && !slices.Contains(args, "--all") {
		t.Errorf("molly %s prints not one line:\n%s", line, stdout.String())
	}
	for _, object := range list {
		if err := json.Indent(&out, []byte(object), "", "  "); err != nil {
			t.Errorf("molly %s prints no JSON: %v\n%s", line, err, stdout.String())
		}
	}
	if got := strings.Count(out.String(), fmt.Sprintf("\"schema\": %d", wire.Schema)); got != len(list) {
		t.Errorf("molly %s names the schema %d times in %d lines", line, got, len(list))
	}
	return fold(out.String())
}

// words splits a command line at spaces outside single quotes.
func words(line string) []string {
	quoted := false
	list := strings.FieldsFunc(line, func(c rune) bool {
		if c == '\'' {
			quoted = !quoted
		}
		return !quoted && unicode.IsSpace(c)
	})
	for i, w := range list {
		list[i] = strings.ReplaceAll(w, "'", "")
	}
	return list
}

// innermost matches a list or object that contains no other.
var innermost = regexp.MustCompile(`[\[{][^\[\]{}]*[\]}]`)

// fold puts short lists and objects back on one line.
func fold(indented string) string {
	return innermost.ReplaceAllStringFunc(indented, func(s string) string {
		one := strings.Join(strings.Fields(s), " ")
		one = strings.NewReplacer("[ ", "[", " ]", "]", "{ ", "{", " }", "}").Replace(one)
		if len(one) > 100 || strings.Contains(s, `\n`) {
			return s
		}
		return one
	})
}

// The certificate in docs/internals/certificate-format.md matches the program on that page.
func TestCertificatePage(t *testing.T) {
	const file = "docs/internals/certificate-format.md"
	page := readPage(t, file)
	path, err := filepath.Abs(filepath.Join("../..", file))
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	writePrograms(t, page, folder)
	t.Chdir(folder)
	var stdout, stderr bytes.Buffer
	if code := run([]string{"verify", "ping.ded", "--certificate", "ping.cert"}, nil, &stdout, &stderr); code != exitOK {
		t.Fatalf("%d: %s", code, stderr.String())
	}
	made, err := os.ReadFile("ping.cert")
	if err != nil {
		t.Fatal(err)
	}
	shown := regexp.MustCompile("(?s)```\n(molly certificate .*?)```")
	got := shown.ReplaceAllLiteralString(page, "```\n"+string(made)+"```")
	switch {
	case len(shown.FindAllString(page, -1)) != 1:
		t.Errorf("%s shows not one certificate", file)
	case *update:
		if err := os.WriteFile(path, []byte(got), 0o666); err != nil {
			t.Fatal(err)
		}
	case got != page:
		t.Errorf("%s does not show the certificate; go test ./cmd/molly -update rewrites it", file)
	}
}
