package main

import (
	"os"
	"path/filepath"
	"testing"

	"molly"
	"molly/verify/repair"
)

func TestApplyKeepsEncodingAndOtherEdits(t *testing.T) {
	const before = "\uFEFFp(\"a\")@1;\r\n"
	name := filepath.Join(t.TempDir(), "p.ded")
	if err := os.WriteFile(name, []byte(before), 0o666); err != nil {
		t.Fatal(err)
	}
	p, err := molly.Load(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	text := p.Sources()[0].Text
	change := repair.Change{File: name, Before: text, After: text + "persistent p;\n"}
	if err := applyChange(p.Sources(), change); err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadFile(name); string(got) != before+"persistent p;\r\n" {
		t.Errorf("%q", got)
	}
	if applyChange(p.Sources(), change) == nil {
		t.Error("a file that changed during the search is overwritten")
	}
}
