package formula

import (
	"testing"

	"molly/viz/scene"
)

func TestFontsHaveThePlainForms(t *testing.T) {
	const math = `$\alpha\upsilon\Xi\ell\infty\prime\le\ge\ne\approx\equiv\neg\times\cdot\div\pm\cap\sum\prod\partial` +
		`\dagger\bullet\to\gets\leftrightarrow\uparrow\downarrow\dots\langle\rangle\sqrt{x}_{0123456789}^{12345678}x^{90}$`
	for _, family := range []scene.Family{scene.Sans, scene.Serif, scene.Mono} {
		face := scene.NewTypeface(family)
		for _, r := range unmarked(new(Table).Embed(math)) {
			if r == '\\' || !face.Has(r, false) || !face.Has(r, true) {
				t.Errorf("the %v font lacks %q", family, r)
			}
		}
	}
}

func TestResolve(t *testing.T) {
	var table Table
	label := table.Embed(`send $\alpha$ to $\beta$`)
	s := table.Resolve(&scene.Scene{Title: label, Items: []scene.Item{{
		Title:  label,
		Node:   &scene.Node{Label: label},
		Edge:   &scene.Edge{Label: label},
		Shapes: []scene.Shape{scene.Text{String: label}, scene.Text{String: "no math"}},
	}}})
	item := s.Items[0]
	text := item.Shapes[0].(scene.Text)
	for _, got := range []string{s.Title, item.Title, item.Node.Label, item.Edge.Label, text.String} {
		if got != "send α to β" {
			t.Errorf("the plain text is %q", got)
		}
	}
	if want := "send \x00\\alpha\x00 to \x00\\beta\x00"; text.Formulas != want {
		t.Errorf("the source for TikZ is %q, want %q", text.Formulas, want)
	}
	if got := item.Shapes[1].(scene.Text).Formulas; got != "" {
		t.Errorf("a text without math has the formulas %q", got)
	}
}
