// Package editors tests the editor integrations in its subdirectories.
package editors

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"molly/dedalus/highlight"
	"molly/internal/dev/tier"
)

// scopeClass maps TextMate scopes to token classes.
var scopeClass = []struct {
	scope string
	class highlight.Class
}{
	{"comment.line.double-slash.setting", highlight.Setting},
	{"comment.line.double-slash.lint", highlight.Setting},
	{"comment", highlight.Comment},
	{"string.quoted", highlight.String},
	{"invalid.illegal", highlight.Broken},
	{"keyword.control", highlight.Keyword},
	{"storage.type.const", highlight.Keyword},
	{"storage.modifier.time", highlight.Timing},
	{"storage.modifier", highlight.Keyword},
	{"support.function.builtin", highlight.Builtin},
	{"entity.name.function.invariant", highlight.Invariant},
	{"entity.name.function", highlight.Relation},
	{"support.function.aggregate", highlight.Aggregate},
	{"variable.language.wildcard", highlight.Wildcard},
	{"variable.other.constant", highlight.Constant},
	{"variable.other", highlight.Variable},
	{"constant.numeric", highlight.Number},
	{"keyword.operator", highlight.Operator},
	{"punctuation", highlight.Punctuation},
}

// classOf returns the class of the outermost scope that has one, or "". Anything inside a comment or
// a string thus belongs to it.
func classOf(scopes []string) highlight.Class {
	for _, s := range scopes {
		for _, c := range scopeClass {
			if s == c.scope || strings.HasPrefix(s, c.scope+".") {
				return c.class
			}
		}
	}
	return ""
}

// textmate returns a classifier that runs the grammar in this package's interpreter.
func textmate(t *testing.T) func(text string) []highlight.Class {
	g, err := readGrammar("vscode/syntaxes/dedalus.tmLanguage.json")
	if err != nil {
		t.Fatal(err)
	}
	return func(text string) []highlight.Class {
		classes := make([]highlight.Class, len(text))
		for i, scopes := range g.scopes(text) {
			classes[i] = classOf(scopes)
		}
		return classes
	}
}

// The grammar's scopes agree with Molly's token classes on every program.
func TestGrammar(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	classify := textmate(t)
	for _, p := range programs(t) {
		compare(t, p, classify(p.text))
	}
}

// columnsBelow matches a relation whose arguments start on another line, which a grammar cannot
// recognize.
var columnsBelow = regexp.MustCompile(`[\w.?]\s*\n\s*\(`)

// headBelow matches a modifier whose head is on another line, which a grammar cannot recognize.
var headBelow = regexp.MustCompile(`(?m)^(may|fault|delete|observe)[ \t]*$`)

// Half-edited programs are highlighted too. The test deletes, duplicates or inserts a fragment.
func TestGrammarOnBrokenPrograms(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	classify := textmate(t)
	list := programs(t)
	r := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		p := list[r.IntN(len(list))]
		for range 1 + r.IntN(3) {
			at, other := r.IntN(len(p.text)+1), list[r.IntN(len(list))].text
			from := r.IntN(len(other) + 1)
			piece := other[from:min(len(other), from+r.IntN(12))]
			p.text = p.text[:at] + piece + p.text[min(len(p.text), at+r.IntN(6)):]
		}
		p.text = strings.ToValidUTF8(p.text, "?")
		if columnsBelow.MatchString(p.text) || headBelow.MatchString(p.text) {
			continue
		}
		compare(t, p, classify(p.text))
		if t.Failed() {
			t.Fatal(p.text)
		}
	}
}
