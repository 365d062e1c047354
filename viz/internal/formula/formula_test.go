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
		for _, r := range Plain(math) {
			if r == '\\' || !face.Has(r, false) || !face.Has(r, true) {
				t.Errorf("the %v font lacks %q", family, r)
			}
		}
	}
}
