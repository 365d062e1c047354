package scene

// While a diagram is laid out, a LaTeX formula is plain text between two marks without width:
// FirstFormula plus the formula's number, and EndFormula. Both are private-use characters.
const (
	EndFormula   rune = 0x100000
	FirstFormula      = EndFormula + 1
)

// connective draws the logical operators that the fonts lack, in a box of one em.
func connective(t Text, r Run) (shape Shape, ok bool) {
	ends, tip := 0.62, 0.02
	if r.Text == "∧" {
		ends, tip = tip, ends
	} else if r.Text != "∨" {
		return nil, false
	}
	at := func(x, y float64) Point { return Point{r.X + x*t.Size, t.At.Y - y*t.Size} }
	return Polyline(at(0.24, ends), at(0.5, tip), at(0.76, ends)).Drawn(Pen{t.Colour, 0.07 * t.Size, nil}), true
}
