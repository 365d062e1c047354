package scene

import "molly/viz/internal/glyph"

// While a diagram is laid out, a LaTeX formula is plain text between two marks without width:
// FirstFormula plus the formula's number, and EndFormula. Both are private-use characters.
const (
	EndFormula   rune = 0x100000
	FirstFormula      = EndFormula + 1
)

// FirstTag and the characters after it have no width either. They trace an author's edits through the layout.
const FirstTag rune = 0x108000

// symbol draws a logical symbol that the fonts lack. It returns nil for any other character.
func symbol(t Text, r Run) (shapes []Shape) {
	for _, stroke := range glyph.Strokes([]rune(r.Text)[0]) {
		var points []Point
		for _, p := range stroke {
			points = append(points, Point{r.X + p.X*t.Size, t.At.Y - p.Y*t.Size})
		}
		shapes = append(shapes, Polyline(points...).Drawn(Pen{t.Colour, 0.07 * t.Size, nil}))
	}
	return shapes
}
