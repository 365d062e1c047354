package dot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/scene"
)

// writeCaption makes the conclusion and the legend the label of the graph.
func (w *writer) writeCaption(items []scene.Item) {
	var texts []scene.Text
	samples := map[scene.Text]string{} // the cell before the first text of a legend entry
	for _, it := range items {
		own := textsOf(it)
		texts = append(texts, own...)
		if it.Class == "key" {
			samples[own[0]] = sample(shapesOf[scene.Path](it), own[0].Size)
		}
	}
	if len(texts) == 0 {
		return
	}
	var rows []string
	for _, l := range linesOf(texts) {
		var cells []string
		for _, t := range l {
			cells = append(cells, samples[t], cell(scene.Start, 0, markup(t)), `<td width="8"></td>`)
		}
		// Graphviz would spread the cells over the width of the longest row.
		rest := w.extent(texts).X1 - w.extent(l).X1
		cells = append(cells, fmt.Sprintf(`<td width="%.0f"></td>`, rest))
		// Cells in a table of their own do not line up with those of other rows.
		rows = append(rows, row(cell(scene.Start, 0, table(row(cells...)))))
	}
	w.font(w.graph.AttributesMap, scene.Text{Size: texts[0].Size})
	w.graph.Attr("label", dot.HTML(table(rows...)))
	w.graph.Attr("labeljust", "l")
	w.graph.Attr("lp", w.point(w.extent(texts).Centre()))
}

var lineSamples = map[string]string{"solid": "——", "dashed": "– – –", "dotted": "·····"}

// sample returns the cells that imitate the symbol of a legend entry, or "".
func sample(paths []scene.Path, size float64) string {
	const gap = `<td width="3"></td>`
	var b strings.Builder
	box := slices.IndexFunc(paths, isClosed)
	for _, p := range paths {
		text := scene.Text{String: sign(p), Size: size, Colour: p.Stroke.Colour, Bold: p.Stroke.Width > 1}
		if text.String == "" && box < 0 {
			text.String = lineSamples[dashes(p.Stroke)]
		}
		if text.String != "" {
			b.WriteString(markup(text))
		}
	}
	if box < 0 {
		if b.Len() == 0 {
			return ""
		}
		return "<td>" + b.String() + "</td>" + gap
	}
	attributes, p := `width="14"`, paths[box]
	if p.Fill != 0 {
		attributes += fmt.Sprintf(" bgcolor=%q", hex(p.Fill))
	}
	if p.Stroke.Colour != 0 {
		attributes += fmt.Sprintf(` border="%.0f" color=%q`, max(p.Stroke.Width, 1), hex(p.Stroke.Colour))
	}
	if p.Stroke.Dash != nil {
		attributes += fmt.Sprintf(" style=%q", dashes(p.Stroke))
	}
	return "<td " + attributes + ">" + b.String() + "</td>" + gap
}
