package tikz

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

// extentStyle makes an invisible node of a given width and height.
const extentStyle = "extent/.style 2 args={rectangle, anchor=center, minimum width=#1bp, minimum height=#2bp, draw=none, fill=none}"

// names counts how often each name was requested.
type names map[string]int

// unique returns a name, with a number from 2 on if it is taken.
func (n names) unique(name string) string {
	n[name]++
	if n[name] > 1 {
		return n.unique(fmt.Sprint(name, "-", n[name]))
	}
	return name
}

// identifier reduces a text to characters that mean nothing to TeX or TikZ. Other characters become underscores.
func identifier(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case 'a' <= r && r <= 'z', 'A' <= r && r <= 'Z', '0' <= r && r <= '9':
			return r
		case '₀' <= r && r <= '₉':
			return r - '₀' + '0'
		}
		return '_'
	}, text)
}

// nameOf returns the name of a lifeline, its head, a round or a step, and "" for any other item.
func nameOf(it scene.Item) string {
	data := map[string]string{}
	for _, a := range it.Data {
		data[a.Name] = identifier(a.Value)
	}
	kind, _, _ := strings.Cut(it.Class, " ")
	switch {
	case it.Class == "life", it.Class == "lane":
		return "life-" + data["node"]
	case kind == "node" && data["node"] != "":
		return "head-" + data["node"]
	case kind == "time" && data["time"] != "":
		return "round-" + data["time"]
	case data["sent"] != "":
		return data["from"] + "-" + data["to"] + "-" + data["sent"]
	case data["node"] != "" && data["time"] != "":
		return data["node"] + "-" + data["time"]
	case it.Node != nil && it.Node.Label != "" && it.Node.Form != "plaintext":
		return identifier(cmp.Or(kind, "item"))
	}
	return ""
}

// name writes an invisible node that covers an item, and coordinates for the ends of a message.
func (w *writer) name(out *bytes.Buffer, it scene.Item) {
	name := nameOf(it)
	if name == "" {
		return
	}
	b, visible := extent(it, w.face)
	if !visible {
		return
	}
	name = w.nodes.unique(name)
	fmt.Fprintf(out, "  \\node[extent={%s}{%s}] (%s) at %s {};\n",
		decimal.Format(b.Width()), decimal.Format(b.Height()), name, point(b.Centre()))
	if it.Edge != nil && len(it.Edge.Route.Steps) > 0 {
		steps := it.Edge.Route.Steps
		fmt.Fprintf(out, "  \\coordinate (%s) at %s; \\coordinate (%s) at %s;\n",
			w.nodes.unique(name+"-from"), point(steps[0].To), w.nodes.unique(name+"-to"), point(steps[len(steps)-1].To))
	}
}

// extent returns the box of a graph node, or else the bounding box of an item's shapes.
func extent(it scene.Item, face *scene.Typeface) (b scene.Box, visible bool) {
	if it.Node != nil {
		return it.Node.Box, true
	}
	var xs, ys []float64
	for _, shape := range it.Shapes {
		switch shape := shape.(type) {
		case scene.Path:
			for _, s := range shape.Steps {
				if s.Kind != scene.Close {
					xs, ys = append(xs, s.To.X), append(ys, s.To.Y)
				}
			}
		case scene.Text:
			box := shape.Box(face)
			xs, ys = append(xs, box.X0, box.X1), append(ys, box.Y0, box.Y1)
		}
	}
	if xs == nil {
		return b, false
	}
	return scene.Box{X0: slices.Min(xs), Y0: slices.Min(ys), X1: slices.Max(xs), Y1: slices.Max(ys)}, true
}
