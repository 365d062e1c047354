// Package caption lays out the heading above a diagram and the legend below it.
package caption

import (
	"math"
	"strings"

	"molly/viz/scene"
)

// Layout is the space available to a caption. Captions start at the origin.
type Layout struct {
	scene.Style
	Face *scene.Typeface
}

// New returns a layout with a font size and a total width, in points.
func New(style scene.Style, face *scene.Typeface, size, width float64) Layout {
	style.Size, style.Width = size, width
	return Layout{style, face}
}

// boldShare converts a width for Typeface.Wrap, which measures regular text.
const boldShare = 0.88

// TitleWidth returns the width that a diagram should have so that its title wraps little.
func TitleWidth(face *scene.Typeface, title string, size float64) float64 {
	first, rest, _ := strings.Cut(title, "\n")
	width := face.WidthOf(strings.Split(rest, "\n"), 0.9*size, false)
	return min(max(width, face.Width(first, size, false)/boldShare)+2*size, 36*size)
}

// Heading draws a title in full. Its first line is bold, and long lines wrap.
func (l Layout) Heading(title string) (items []scene.Item, height float64) {
	if title == "" {
		return nil, 0
	}
	item := scene.Item{Class: "title", Title: title}
	y, room := 0.25*l.Size, l.Width-l.Size
	for i, paragraph := range strings.Split(title, "\n") {
		size, width, indent := l.Smaller(0.9), room-0.8*l.Size, 0.8*l.Size
		if i == 0 {
			size, width, indent = l.Size, boldShare*room, 0
		}
		lines := l.Face.Wrap(paragraph, size, width, math.MaxInt)
		bold := i == 0 && l.Face.WidthOf(lines, size, true) <= room
		for k, line := range lines {
			y += 1.25 * size
			at := scene.Point{X: 0.5*l.Size + indent*float64(min(k, 1)), Y: y}
			item.Shapes = append(item.Shapes,
				scene.Text{String: line, At: at, Size: size, Bold: bold, Colour: l.Theme().Ink})
		}
	}
	return []scene.Item{item}, y + 0.35*l.Size
}

// Entry explains a symbol of a diagram.
type Entry struct {
	Text string
	// Sample is centered on the origin and at most two font sizes wide. It may be empty.
	Sample []scene.Shape
}

// Legend draws entries in rows, unless the style has no legend.
func (l Layout) Legend(entries []Entry) (items []scene.Item, height float64) {
	if l.Neutral || l.NoLegend || len(entries) == 0 {
		return nil, 0
	}
	size, left, leading := l.Smaller(0.85), 0.6*l.Size, 1.4*l.Size
	x, y := left, leading/2
	for _, e := range entries {
		indent := 0.0
		if e.Sample != nil {
			indent = 2.4 * l.Size
		}
		lines := l.Face.Wrap(e.Text, size, l.Width-2*left-indent, math.MaxInt)
		width := indent + l.Face.WidthOf(lines, size, false)
		if x > left && x+width > l.Width-left {
			x, y = left, y+leading
		}
		item := scene.Moved([]scene.Item{{Class: "key", Title: e.Text, Shapes: e.Sample}}, x+l.Size, y)[0]
		for k, line := range lines {
			if k > 0 {
				y += scene.Leading * size
			}
			at := scene.Point{X: x + indent, Y: y + 0.32*size}
			item.Shapes = append(item.Shapes, scene.Text{String: line, At: at, Size: size, Colour: l.Theme().Soft})
		}
		items = append(items, item)
		x += width + 1.2*l.Size
	}
	return items, y + leading
}

// NoteFrame returns the frame of an author's note: a box with a folded corner.
func NoteFrame(style scene.Style, b scene.Box) scene.Shape {
	fold := 0.35 * style.Points()
	return scene.Polygon(
		scene.Point{X: b.X0, Y: b.Y0}, scene.Point{X: b.X1 - fold, Y: b.Y0}, scene.Point{X: b.X1, Y: b.Y0 + fold},
		scene.Point{X: b.X1, Y: b.Y1}, scene.Point{X: b.X0, Y: b.Y1},
	).Filled(style.Theme().Note).Drawn(scene.Pen{Colour: style.Theme().Soft, Width: 0.5})
}
