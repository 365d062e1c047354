package dedalus_test

import (
	"strings"
	"testing"

	"molly/dedalus"
)

const afterComments = "\np(\"a\")@1;\nnever(N) :- p(N), notin member(N, N);\n"

func TestStrayAnnotationsAreErrors(t *testing.T) {
	for _, test := range []struct {
		comments, code string
		line           int
		fixed          string // the line after the automatic fix, if there is one
	}{
		{"/// molly: crashes=1", "directive", 1, "// molly: crashes=1"},
		{"//! molly: crashes=1", "directive", 1, "// molly: crashes=1"},
		{"/** molly: crashes=1 **/", "directive", 1, "// molly: crashes=1"},
		{"/* Molly crashes=1 */", "directive", 1, ""},
		{"/* A broadcast.\n * molly: crashes=1\n */", "directive", 2, ""},
		{"// molly: nodes=a,b\n//   crashes=1", "directive", 2, "// molly: crashes=1"},
		{"// molly: nodes=a,b\n// crashs=1 crashable=a, b", "directive", 2, "// molly: crashs=1 crashable=a, b"},
		{"// molly: nodes=a,b\n//        crashes=1 (the sender)", "directive", 2, "// molly: crashes=1 (the sender)"},
		{"// nodes=a,b crashes=1", "directive", 1, "// molly: nodes=a,b crashes=1"},
		{"/// expect: eot=4 eff=2 -> certified", "expect", 1, "// expect: eot=4 eff=2 -> certified"},
		{"/* Expected: → proved */", "expect", 1, ""},
		{"// expect: → counterexample\n// input=p(\"a\", 1)@2 omit=a:b:1", "expect", 2, ""},
		{"// expect: → proved\n// crashes=1 → refuted", "expect", 2, ""},
		{"/// lint:ignore unread it is meant so", "ignore", 1, "// lint:ignore unread it is meant so"},
		{"// lint ignore unread it is meant so", "ignore", 1, ""},
	} {
		source := test.comments + afterComments
		_, found := dedalus.ParseString("t.ded", source)
		errors := found.Errors()
		if len(errors) != 1 || errors[0].Code != test.code || errors[0].Pos.Line != test.line {
			t.Errorf("%s\nhas the errors %v; want one with the code %s in line %d", test.comments, errors, test.code, test.line)
			continue
		}
		fixed := ""
		if fixes := errors[0].Fixes; fixes != nil {
			edit, line := fixes[0].Edits[0], []rune(strings.Split(source, "\n")[test.line-1])
			fixed = string(line[:edit.Pos.Column-1]) + edit.Text + string(line[edit.Pos.Column-1+edit.Width:])
		}
		if fixed != test.fixed {
			t.Errorf("%s\nis fixed to %q; want %q", test.comments, fixed, test.fixed)
		}
		if !dedalus.HasStrayComment("t.ded", source) {
			t.Errorf("HasStrayComment(%q) = false", test.comments)
		}
	}
}

func TestProseIsNoAnnotation(t *testing.T) {
	for _, comments := range []string{
		"/// Molly checks this spec.",
		"/* molly: a tool that finds bugs */",
		"/* expect: the leader wins */",
		"/* expected: K=2 */",
		"// // molly: crashes=1",
		"/*\n// expect: → proved\n*/",
		"// molly: nodes=a,b\n// loss=no hides this bug.",
		"// molly: nodes=a,b\n// a -> b -> a",
		"// expect: → proved\n// Fixed=1 → the bug goes away",
		"// It also fails with\n// crashes=1",
		"// Try:\n//\n//   crashes=1",
		"// lint:file-ignore unread it is meant so if\n//   Fixed=1",
		"// lint ignores this",
		"////////////",
		"/**/",
	} {
		if _, found := dedalus.ParseString("t.ded", comments+afterComments); len(found.Errors()) > 0 {
			t.Errorf("%s\nhas the errors %v", comments, found.Errors())
		}
	}
}
