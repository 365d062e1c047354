// Package formula carries LaTeX math from an author's labels through the layout of a diagram.
// TikZ gets the source; the layout and the other formats get a plain-text approximation.
package formula

import (
	"strings"

	"molly/internal/base/latex"
	"molly/viz/scene"
)

// Table holds the sources of the formulas of one figure.
type Table struct{ sources []string }

// Embed replaces each formula of a label with marked plain text. It leaves a malformed label as it is.
func (t *Table) Embed(label string) string {
	parts, err := latex.Split(label)
	if err != nil {
		return label
	}
	var b strings.Builder
	for _, p := range parts {
		if !p.Math {
			b.WriteString(p.Text)
			continue
		}
		text, _ := latex.Plain(p.Text)
		b.WriteString(string(scene.FirstFormula+rune(len(t.sources))) + text + string(scene.EndFormula))
		t.sources = append(t.sources, p.Text)
	}
	return b.String()
}

// Resolve removes the marks from a scene and sets Text.Formulas.
func (t *Table) Resolve(s *scene.Scene) *scene.Scene {
	if len(t.sources) == 0 {
		return s
	}
	for i, sentence := range s.Caption {
		if unmarked(sentence.Text) != sentence.Text {
			s.Caption[i].Formulas = t.typeset(sentence.Text)
		}
	}
	for _, it := range s.Items {
		for k, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && unmarked(text.String) != text.String {
				text.Formulas = t.typeset(text.String)
				it.Shapes[k] = text
			}
		}
	}
	s.Rewrite(unmarked)
	return s
}

func unmarked(text string) string {
	return strings.Map(func(r rune) rune {
		if r >= scene.EndFormula {
			return -1
		}
		return r
	}, text)
}

// typeset returns the value of Text.Formulas for a marked line.
func (t *Table) typeset(line string) string {
	var b strings.Builder
	inside := false
	for _, r := range line {
		switch n := int(r - scene.FirstFormula); {
		case r == scene.EndFormula && !inside:
			b.Reset() // the rest of a formula that was too wide for the previous line
		case r == scene.EndFormula:
			inside = false
		case n >= 0 && n < len(t.sources):
			b.WriteString("\x00" + t.sources[n] + "\x00")
			inside = true
		case !inside && r != 0:
			b.WriteRune(r)
		}
	}
	return b.String()
}
