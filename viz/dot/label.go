package dot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

// A line is the texts on one baseline, from left to right.
type line []scene.Text

func linesOf(texts []scene.Text) (lines []line) {
	byHeight := func(a, b scene.Text) int { return cmp.Compare(a.At.Y, b.At.Y) }
	for _, t := range slices.SortedStableFunc(slices.Values(texts), byHeight) {
		if last := len(lines) - 1; last >= 0 && t.At.Y-lines[last][0].At.Y < t.Size/2 {
			lines[last] = append(lines[last], t)
		} else {
			lines = append(lines, line{t})
		}
	}
	for _, l := range lines {
		slices.SortStableFunc(l, func(a, b scene.Text) int { return cmp.Compare(a.At.X, b.At.X) })
	}
	return lines
}

// withSigns adds the crosses and daggers among some paths to the texts.
func withSigns(texts []scene.Text, paths []scene.Path) []scene.Text {
	for _, p := range paths {
		if s := sign(p); s != "" {
			mark := texts[0]
			mark.String, mark.Colour, mark.At.X = s, p.Stroke.Colour, bounds(p).Centre().X
			texts = append(slices.Clip(texts), mark)
		}
	}
	return texts
}

// plainLabel is like label, but gives up bold type and all colours except the first. Authors can
// restyle a plain string with one attribute, and scripts can read it. Only a highlight needs HTML.
func (w *writer) plainLabel(a dot.AttributesMap, texts []scene.Text, paths []scene.Path) {
	if slices.ContainsFunc(texts, func(t scene.Text) bool { return w.highlight(t, paths) != 0 }) {
		w.label(a, texts, paths)
		return
	}
	w.font(a, texts[0])
	texts = slices.Clone(withSigns(texts, paths))
	for i := range texts {
		texts[i].Anchor = scene.Middle
	}
	a.Attr("label", plain(linesOf(texts)))
}

// label sets a label that shows some texts, with the highlights and signs among some paths. It is
// a plain string if one regular font suffices.
func (w *writer) label(a dot.AttributesMap, texts []scene.Text, paths []scene.Path) {
	first := texts[0]
	w.font(a, first)
	texts = withSigns(texts, paths)
	lines := linesOf(texts)
	differs := func(t scene.Text) bool {
		return t.Bold || t.Size != first.Size || t.Colour != first.Colour || w.highlight(t, paths) != 0
	}
	if !slices.ContainsFunc(texts, differs) {
		a.Attr("label", plain(lines))
		return
	}
	var rows []string
	for _, l := range lines {
		var runs []string
		for _, t := range l {
			runs = append(runs, markup(t))
		}
		rows = append(rows, row(cell(l[0].Anchor, w.highlight(l[0], paths), strings.Join(runs, " "))))
	}
	a.Attr("label", dot.HTML(table(rows...)))
}

// highlight returns the colour of the path behind a text, if there is one.
func (w *writer) highlight(t scene.Text, paths []scene.Path) scene.Colour {
	for _, p := range slices.Backward(paths) {
		if p.Fill != 0 && contains(bounds(p), t.Box(w.Face).Centre()) {
			return p.Fill
		}
	}
	return 0
}

// fontNames has the common fonts with the widths of each family. Fontconfig substitutes Liberation
// for them, but may choose a wider font for Helvetica. Pango would read a final "Roman" as a style.
var fontNames = [...]string{
	scene.Sans: "Arial", scene.Serif: "Times New Roman,serif", scene.Mono: "Courier New",
}

func (w *writer) font(a dot.AttributesMap, t scene.Text) {
	a.Attr("fontname", fontNames[w.Face.Family])
	a.Attr("fontsize", decimal.Format(t.Size))
	if t.Colour != 0 {
		a.Attr("fontcolor", hex(t.Colour))
	}
}

// Graphviz decodes HTML entities in labels, and does not know Go's escapes such as \t and \u00a0.
// It expands sequences such as \N in HTML labels too.
var (
	escapes     = strings.NewReplacer("&", "&amp;", `\`, `\\`, `"`, `\"`, "\n", `\n`)
	htmlEscapes = strings.NewReplacer("&", "&amp;", `\`, `\\`, "<", "&lt;", ">", "&gt;")
)

// printable replaces control characters with spaces.
func printable(text string) string {
	return strings.Map(func(r rune) rune { return max(r, ' ') }, text)
}

// escape quotes a label so that Graphviz displays it unchanged.
func escape(text string) dot.Literal {
	return dot.Literal(`"` + printable(escapes.Replace(text)) + `"`)
}

// lineEnds has the escape sequence that ends a line with each alignment.
var lineEnds = [...]string{scene.Start: `\l`, scene.Middle: `\n`, scene.End: `\r`}

func plain(lines []line) dot.Literal {
	var b strings.Builder
	for _, l := range lines {
		var words []string
		for _, t := range l {
			words = append(words, printable(escapes.Replace(t.String)))
		}
		b.WriteString(strings.Join(words, " "))
		if len(lines) > 1 {
			b.WriteString(lineEnds[l[0].Anchor])
		}
	}
	return dot.Literal(`"` + strings.TrimSuffix(b.String(), `\n`) + `"`)
}

// markup returns a text as a part of an HTML label.
func markup(t scene.Text) string {
	text := printable(htmlEscapes.Replace(t.String))
	if t.Bold {
		text = "<b>" + text + "</b>"
	}
	size := decimal.Format(t.Size)
	return fmt.Sprintf(`<font color="%s" point-size="%s">%s</font>`, hex(t.Colour), size, text)
}

var alignments = [...]string{scene.Start: "left", scene.Middle: "center", scene.End: "right"}

func cell(anchor scene.Anchor, background scene.Colour, content string) string {
	attributes := fmt.Sprintf("align=%q", alignments[anchor])
	if background != 0 {
		attributes += fmt.Sprintf(" bgcolor=%q", hex(background))
	}
	return "<td " + attributes + ">" + content + "</td>"
}

func row(cells ...string) string { return "<tr>" + strings.Join(cells, "") + "</tr>" }

func table(rows ...string) string {
	return `<table border="0" cellspacing="0" cellpadding="0">` + strings.Join(rows, "") + "</table>"
}
