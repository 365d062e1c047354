// Package formula carries LaTeX math from an author's labels through the layout of a diagram.
// TikZ gets the source; the layout and the other formats get a plain-text approximation.
package formula

import (
	"errors"
	"slices"
	"strings"

	"molly/internal/base/lazy"
	"molly/viz/scene"
)

// Table holds the sources of the formulas of one figure.
type Table struct{ sources []string }

// Embed replaces each $…$ in a label with marked plain text. \$ is a dollar sign.
func (t *Table) Embed(label string) (string, error) {
	const dollar = "\x00"
	parts := strings.Split(strings.ReplaceAll(label, `\$`, dollar), "$")
	if len(parts)%2 == 0 {
		return "", errors.New(`unmatched $; write \$ for a dollar sign`)
	}
	for i := 1; i < len(parts); i += 2 {
		source := strings.ReplaceAll(parts[i], dollar, `\$`)
		if err := check(source); err != nil {
			return "", err
		}
		parts[i] = string(scene.FirstFormula+rune(len(t.sources))) + plain(source) + string(scene.EndFormula)
		t.sources = append(t.sources, source)
	}
	return strings.ReplaceAll(strings.Join(parts, ""), dollar, "$"), nil
}

var escaped = lazy.Regexp(`\\.`)

// check rejects the mistakes that would make LaTeX fail far from the formula.
func check(source string) error {
	depth := 0
	for _, r := range escaped().ReplaceAllString(source, "x") {
		switch r {
		case '%', '#', '&', '\n':
			return errors.New(`a formula cannot contain a line break, or %, # or & without a backslash`)
		case '{':
			depth++
		case '}':
			depth--
		}
		if depth < 0 {
			break
		}
	}
	if depth != 0 {
		return errors.New("unbalanced braces in a formula")
	} else if strings.TrimSpace(source) == "" {
		return errors.New("empty formula")
	}
	return nil
}

var (
	// A command that takes an argument, such as \mathit{, only changes the font or adds an accent.
	command   = lazy.Regexp(`\\([a-zA-Z]+\{?|.)`)
	subscript = lazy.Regexp(`_(\d|\{\d+\})`)
	symbols   = strings.Fields(`alpha α beta β gamma γ delta δ epsilon ε varepsilon ε zeta ζ eta η theta θ
		iota ι kappa κ lambda λ mu μ nu ν xi ξ pi π rho ρ sigma σ tau τ phi φ varphi φ chi χ psi ψ omega ω
		Gamma Γ Delta Δ Theta Θ Lambda Λ Pi Π Sigma Σ Phi Φ Psi Ψ Omega Ω ell ℓ infty ∞ prime ′
		le ≤ leq ≤ ge ≥ geq ≥ ne ≠ neq ≠ neg ¬ lnot ¬ lor ∨ vee ∨ land ∧ wedge ∧ times × cdot ·
		to → rightarrow → gets ← leftarrow ← dots … ldots … langle ‹ rangle ›`)
)

// plain approximates a formula with characters that the fonts have.
func plain(source string) string {
	text := subscript().ReplaceAllStringFunc(source, func(s string) string {
		return strings.Map(func(r rune) rune {
			if r < '0' || r > '9' {
				return -1
			}
			return '₀' + r - '0'
		}, s)
	})
	text = command().ReplaceAllStringFunc(text, func(s string) string {
		name := strings.TrimSuffix(s[1:], "{")
		if i := slices.Index(symbols, name); i >= 0 && i%2 == 0 {
			return symbols[i+1]
		} else if strings.HasSuffix(s, "{") || strings.Contains(",;:! ", name) {
			return ""
		}
		return name
	})
	return strings.NewReplacer("{", "", "}", "", " ", "\u00a0", "'", "′").Replace(text)
}

// Resolve removes the marks from a scene and sets Text.Formulas.
func (t *Table) Resolve(s *scene.Scene) *scene.Scene {
	if len(t.sources) == 0 {
		return s
	}
	s.Title = unmarked(s.Title)
	for i := range s.Items {
		it := &s.Items[i]
		it.Title = unmarked(it.Title)
		for k := range it.Data {
			it.Data[k].Value = unmarked(it.Data[k].Value)
		}
		if it.Node != nil {
			it.Node.Label = unmarked(it.Node.Label)
		}
		if it.Edge != nil {
			it.Edge.Label = unmarked(it.Edge.Label)
		}
		for k, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && unmarked(text.String) != text.String {
				text.String, text.Formulas = unmarked(text.String), t.typeset(text.String)
				it.Shapes[k] = text
			}
		}
	}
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
