package tikz

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/viz/scene"
)

func item(class string, data ...string) scene.Item {
	line := scene.Polyline(scene.Point{X: 10, Y: 10}, scene.Point{X: 10, Y: 50}).Drawn(scene.Pen{Colour: scene.Black, Width: 1})
	it := scene.Item{Class: class, Shapes: []scene.Shape{line}}
	for pair := range slices.Chunk(data, 2) {
		it.Data = append(it.Data, scene.Attribute{Name: pair[0], Value: pair[1]})
	}
	if class == "message" {
		it.Edge = &scene.Edge{Route: line}
	}
	return it
}

// typeset compiles the body of a document that can input picture.tikz, and returns LaTeX's output.
func typeset(t *testing.T, picture, body string) string {
	t.Helper()
	if _, err := exec.LookPath("pdflatex"); err != nil {
		t.Skip(err)
	}
	folder := t.TempDir()
	document := `\documentclass{article}\usepackage{tikz}\begin{document}` + body + `\end{document}`
	for name, content := range map[string]string{"picture.tikz": picture, "document.tex": document} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("pdflatex", "-interaction=nonstopmode", "-halt-on-error", "-draftmode", "document.tex")
	cmd.Dir = folder
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return string(out)
}

// Names are unique, and a document can refer to each, whatever the nodes are called.
func TestNames(t *testing.T) {
	const odd = `\x}.(é),%`
	s := picture()
	s.Items = []scene.Item{
		item("life", "node", "a"), item("life", "node", "p₁"), item("life", "node", odd), item("time", "time", "3"),
		item("change", "node", "a", "time", "3"), item("change "+odd, "node", "a", "time", "3"),
		item("message", "from", "a", "to", "3", "sent", "2"), item("rule"), item("node", "node", "a"),
	}
	want := []string{
		"life-a", "life-p1", "life-_x_______", "round-3", "a-3", "a-3-2", "a-3-2-2", "a-3-2-2-from", "a-3-2-2-to", "head-a",
	}
	written := string(Write(s))
	var got []string
	for _, m := range regexp.MustCompile(`\((\S+)\) at`).FindAllStringSubmatch(written, -1) {
		got = append(got, m[1])
	}
	if !slices.Equal(got, want) {
		t.Errorf("got the names %q, want %q", got, want)
	}
	path := "(" + strings.Join(want, ") -- (") + ") -- (life-a |- round-3)"
	typeset(t, written, `\tikzset{molly/annotate/.code={\draw `+path+`;}}\input{picture.tikz}`)
}

func TestAnnotationEnlargesPicture(t *testing.T) {
	const measure = `\setbox0\hbox{\input{picture.tikz}}\typeout{\ifdim\wd0>400pt WIDE\else NARROW\fi}`
	out := typeset(t, string(Write(picture("a"))), measure+`\tikzset{molly/annotate/.code={\node at (15,0) {x};}}`+measure)
	if got := regexp.MustCompile(`WIDE|NARROW`).FindAllString(out, -1); !slices.Equal(got, []string{"NARROW", "WIDE"}) {
		t.Errorf("without and with a note 15 cm to the right, the picture is %v", got)
	}
}

func TestLegendFollowsItems(t *testing.T) {
	s := picture()
	s.Items = []scene.Item{item("message lost"), item("key")}
	if written := string(Write(s)); strings.Count(written, `\path[message-lost-line]`) != 2 {
		t.Errorf("the sample lacks the style of the message:\n%s", written)
	}
}

// A wide font condenses only the texts that the author has left alone.
func TestEditedTextIsNotCondensed(t *testing.T) {
	const label = "f(é, [i]) → #1" // Computer Modern is wider here
	written := string(Write(picture(label)))
	const report = `\renewcommand\scalebox{\typeout{CONDENSED}\skipscale}\def\skipscale#1[#2]{}`
	for name, c := range map[string]struct {
		picture, styles string
		condensed       bool
	}{
		"unchanged": {written, "molly/item/.style={text=red}", true},
		"longer":    {strings.Replace(written, `\#1}`, `\#12}`, 1), "", false},
		"larger":    {written, `molly/item/.style={font=\large}`, false},
	} {
		out := typeset(t, c.picture, report+`\tikzset{`+c.styles+`}\input{picture.tikz}`)
		if got := strings.Contains(out, "CONDENSED"); got != c.condensed {
			t.Errorf("%s: condensed is %v, want %v", name, got, c.condensed)
		}
	}
}
