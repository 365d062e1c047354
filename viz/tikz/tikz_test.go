package tikz

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

func picture(texts ...string) *scene.Scene {
	s := &scene.Scene{W: 300, H: 200, Face: scene.NewTypeface(scene.Sans)}
	for i, text := range texts {
		s.Items = append(s.Items, scene.Item{
			Title: text,
			Shapes: []scene.Shape{
				scene.Rectangle(scene.Box{X0: 5, Y0: 5, X1: 50, Y1: 30}, 3).Drawn(scene.Pen{Colour: scene.RGB(0xff0000), Width: 1, Dash: []float64{2, 1}}).Filled(scene.White),
				scene.Text{String: text, At: scene.Point{X: 10, Y: 12 * float64(i)}, Anchor: scene.Anchor(i % 3), Size: 8, Bold: i%2 == 0, Colour: scene.RGB(0)},
			},
		})
	}
	return s
}

// The coordinates of any diagram stay within TeX's maximum length.
func TestLargest(t *testing.T) {
	const tex = 16_383 // points of 1/72.27 inch
	place := regexp.MustCompile(`\((-?[\d.]+),(-?[\d.]+)\)`)
	size := regexp.MustCompile(`fontsize\{([\d.]+)\}`)
	for _, by := range []float64{1, 40, 50, 100} { // 12,000 to 30,000 points
		written := string(Write(picture("a", "b").Scaled(by)))
		most := 0.0
		for _, m := range place.FindAllStringSubmatch(written, -1) {
			for _, text := range m[1:] {
				x, err := strconv.ParseFloat(text, 64)
				if err != nil {
					t.Fatal(err)
				}
				most = max(most, math.Abs(x)*72.27/72)
			}
		}
		if most >= tex || most < 300 {
			t.Errorf("%v times as large, it goes to %.0f pt", by, most)
		}
		want := 8 * min(by, Largest/300.0)
		if got := size.FindStringSubmatch(written)[1]; got != decimal.Format(want) {
			t.Errorf("%v times as large, its text has %s pt, want %s", by, got, decimal.Format(want))
		}
	}
}

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		`a_b`: `a\_b`, `50%`: `50\%`, `\x`: `\textbackslash{}x`, `{a}`: `\{a\}`, `--`: `{-}{-}`, "é": "é", "日": `\mollychar{日}{U+65E5}`, "\x00": "U+0000", "a b": `a\ b`,
		"⊥": `\mollysymbol{⊥}{\bot}`, "ε": `\mollysymbol{ε}{\varepsilon}`,
	} {
		if got := escape(text, inLabel); got != want {
			t.Errorf("%q is written as %s, want %s", text, got, want)
		}
	}
}

const symbols = "αβγδεζηθικλμνξοπρςστυφχψω ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩ ⊥⊤∅∈∉∪∩⊂⊆∀∃⟨⟩₁₂"

func TestSymbolsAreTypeset(t *testing.T) {
	if got := escape(symbols, inLabel); strings.Contains(got, "U+") {
		t.Errorf("pdfLaTeX would print a character code: %s", got)
	}
}

// The output compiles with the packages that its first line names, whatever its texts contain.
func TestCompiles(t *testing.T) {
	tier.Slow(t, "runs LaTeX")
	latex, err := exec.LookPath("pdflatex")
	if err != nil {
		t.Skip("no pdflatex here: that LaTeX reads the pictures is not tested")
	}
	var letters []rune
	for r := rune(0x80); r < 0x400; r++ {
		letters = append(letters, r)
	}
	for _, s := range []*scene.Scene{
		picture(
			`"`, `'quoted' "twice"`, "<b>&amp;</b>", `back\slash \n`, "", " ", "日本", "😀", "a\nb", "\x1b",
			"%d $x$ {y} ~^_#&|", "[a], (b); c", strings.Repeat("x", 500), "]]>", "--", "→≤†…×–¬—‘’€\u2126",
			"ff fi ?`", symbols, string(letters[:400]), string(letters[400:]),
		),
		withFormula(`Ω_ę + x₁₂ → \text{þ Ω 日} \in \mathbb{N}`),
	} {
		folder, body := t.TempDir(), Write(s)
		first, _, _ := strings.Cut(string(body), "\n")
		packages := regexp.MustCompile(`(\\usepackage\{\w+\})+`).FindString(first)
		document := `\documentclass{article}` + packages + "\\begin{document}\n" + string(body) + `\end{document}`
		if err := os.WriteFile(filepath.Join(folder, "document.tex"), []byte(document), 0o666); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command(latex, "-interaction=nonstopmode", "-halt-on-error", "-draftmode", "document.tex")
		cmd.Dir = folder
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
	}
}

func withFormula(source string) *scene.Scene {
	s := picture("x")
	s.Items[0].Shapes = []scene.Shape{scene.Text{String: "x", Formulas: "\x00" + source + "\x00", Size: 8}}
	return s
}

func TestFirstLine(t *testing.T) {
	for want, s := range map[string]*scene.Scene{
		`\usepackage{tikz}.`:                                               picture(`ę þ Ω \text`),
		`\usepackage{tikz}\usepackage{amssymb}.`:                           withFormula(`\textrm{x} \in \mathbb{N}`),
		`\usepackage{tikz}; the characters "ħ日" need LuaLaTeX or XeLaTeX.`: picture("ħ日", "日"),
	} {
		if got, _, _ := strings.Cut(string(Write(s)), "\n"); got != "% Needs "+want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// In any document font, a text is at most as wide as planned. A narrower text is not stretched.
func TestTextFits(t *testing.T) {
	out := typeset(t, string(Write(picture("a"))), `\input{picture.tikz}\mollyplan
\setbox2\hbox{\mollyfit{60bp}{22}{\ttfamily many wide words}}\typeout{WIDE \the\wd2 \the\ht2}
\setbox2\hbox{\ttfamily many wide words}\typeout{HIGH \the\ht2}
\setbox2\hbox{\mollyfit{60bp}{1}{i}}\setbox3\hbox{i}\typeout{NARROW \the\wd2 \the\wd3}`)
	said := func(word string) (list []float64) {
		line := regexp.MustCompile(word + ` (.*)`).FindString(out)
		for _, m := range regexp.MustCompile(`[\d.]+pt`).FindAllString(line, -1) {
			x, err := strconv.ParseFloat(strings.TrimSuffix(m, "pt"), 64)
			if err != nil {
				t.Fatal(err)
			}
			list = append(list, x)
		}
		return list
	}
	wide, high, narrow := said("WIDE"), said("HIGH"), said("NARROW")
	if len(wide) != 2 || len(high) != 1 || len(narrow) != 2 {
		t.Fatalf("%v %v %v", wide, high, narrow)
	}
	if math.Abs(wide[0]-60*72.27/72) > 0.1 || math.Abs(wide[1]-high[0]) > 0.01 {
		t.Errorf("a wide text is %v pt wide and high, want %v wide and %v high", wide, 60*72.27/72, high[0])
	}
	if narrow[0] != narrow[1] {
		t.Errorf("a narrow text is %v pt wide, and was %v", narrow[0], narrow[1])
	}
}
