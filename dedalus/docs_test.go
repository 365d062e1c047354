package dedalus_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"molly/dedalus"
)

var codeInSource = regexp.MustCompile(`(?i:fail|warn)\([^"\n]*"([a-z-]+)"`)

// The examples of the language reference are programs without errors.
func TestDocumentationExamples(t *testing.T) {
	text, err := os.ReadFile("../docs/language.md")
	if err != nil {
		t.Fatal(err)
	}
	blocks := strings.Split(string(text), "```dedalus\n")[1:]
	if len(blocks) < 5 {
		t.Errorf("%d examples", len(blocks))
	}
	for _, block := range blocks {
		src, _, closed := strings.Cut(block, "```")
		if !closed {
			t.Fatalf("an example that does not end: %s", block)
		}
		p, ds := dedalus.ParseString("docs", src)
		if p == nil {
			t.Errorf("%s\n%v", src, ds.Errors())
		}
		for _, d := range ds.Warnings() {
			if d.Code != "undefined" && d.Code != "unread" && d.Code != "unjudged" {
				t.Errorf("%s\n%v", src, d)
			}
		}
	}
}

// Every diagnostic code is in the reference.
func TestDocumentationHasEveryCode(t *testing.T) {
	text, err := os.ReadFile("../docs/lint.md")
	if err != nil {
		t.Fatal(err)
	}
	var files []string
	for _, pattern := range []string{"*.go", "internal/*/*.go", "internal/form/*/*.go"} {
		matches, _ := filepath.Glob(pattern) // the patterns are valid
		files = append(files, matches...)
	}
	codes := 0
	for _, f := range files {
		if strings.HasSuffix(f, "_test.go") {
			continue
		}
		src, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range codeInSource.FindAllStringSubmatch(string(src), -1) {
			codes++
			if !strings.Contains(string(text), "\n### "+m[1]+"\n") {
				t.Errorf("%s: the code %s is not in docs/lint.md", f, m[1])
			}
		}
	}
	if codes < 20 {
		t.Errorf("only %d codes in the source", codes)
	}
}
