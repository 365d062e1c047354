package github_test

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/export/github"
)

func TestEscapeLog(t *testing.T) {
	var commands strings.Builder
	if err := github.Write(&commands, dedalus.Diagnostics{
		{Severity: dedalus.Error, Code: "syntax", Message: "a::b", Pos: datalog.Position{File: "a,b:c.ded", Line: 1, Column: 1}},
		{Severity: dedalus.Warning, Code: "unused"},
		{Severity: dedalus.Info, Code: "note"},
	}); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		commands.String():                  commands.String(),
		`log("b", "##[error]x")`:           `log("b", "## [error]x")`,
		"stderr:\n  ::add-mask::a\nb::c\n": "stderr:\n  : :add-mask::a\nb::c\n",
		"::error title=node::failed":       ": :error title=node::failed",
	} {
		if got := string(github.EscapeLog([]byte(text))); got != want {
			t.Errorf("EscapeLog(%q) = %q, want %q", text, got, want)
		}
	}
}
