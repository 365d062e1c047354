package mcp

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestExplainReturnsItsTextIfItsJSONIsTooLarge(t *testing.T) {
	arguments := map[string]any{
		"files": []string{"agreement/raft-forgets"}, "faults": []string{"omit=a:b:4", "outage=a@8..9"},
	}
	text, document, wrong := call(t, session(t, bounded, nil), "explain", arguments)
	explained := strings.Contains(text, "leader") && strings.Contains(text, "the structured content is omitted")
	if wrong || document != nil || !explained {
		t.Errorf("explain %v: got error %t and %d bytes of JSON, want only the text and a note:\n%s",
			arguments, wrong, len(document), text)
	}
}

func TestALongRunKeepsItsVerdict(t *testing.T) {
	program := strings.Replace(patientPing, `"ping"`, `"`+strings.Repeat("x", 1000)+`"`, 1)
	arguments := map[string]any{"program": program, "spec": map[string]any{"eot": 100}}
	text, _, wrong := call(t, session(t, bounded, nil), "run", arguments)
	if wrong || len(text) > maxResultSize {
		t.Fatalf("run: got error %t and %d bytes, want at most %d: %.200s", wrong, len(text), maxResultSize, text)
	}
	for _, want := range []string{"lines omitted here", "select fewer relations", "\nholds: "} {
		if !strings.Contains(text, want) {
			t.Errorf("run: the text lacks %q; it ends with\n%s", want, text[len(text)-500:])
		}
	}
}

func TestFormatIsNeverShortened(t *testing.T) {
	program := strings.Repeat("// "+strings.Repeat("x", 1000)+"\n", 250) + "p(\"a\")@1;\n"
	text, _, wrong := call(t, session(t, bounded, nil), "format", map[string]any{"program": program})
	if wrong || text != program {
		t.Errorf("format: got error %t and %d bytes, want the same %d bytes", wrong, len(text), len(program))
	}
}

func TestShortened(t *testing.T) {
	const lines = 100_000
	got := shortened(strings.Repeat("line\n", lines), "")
	if kept := strings.Count(got, "line\n"); kept != 39_799 || !strings.Contains(got, "note: 60201 lines omitted") {
		t.Errorf("shortened(%d lines) keeps %d, want 39799 and a note on the other 60201", lines, kept)
	}
	got = shortened("x"+strings.Repeat("→", maxResultSize), "")
	if len(got) > maxResultSize || !utf8.ValidString(got) {
		t.Errorf("shortened(one long line) has %d bytes, want valid UTF-8 of at most %d", len(got), maxResultSize)
	}
}
