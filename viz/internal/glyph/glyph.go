// Package glyph defines the logical symbols that the bundled fonts lack, as straight strokes.
package glyph

// Stroke is a polyline in a box of one em. The y coordinate is the height above the baseline.
type Stroke []struct{ X, Y float64 }

// Strokes returns the strokes of a symbol, or nil for any other character.
func Strokes(r rune) []Stroke {
	switch r {
	case '∧':
		return []Stroke{{{0.24, 0.02}, {0.5, 0.62}, {0.76, 0.02}}}
	case '∨':
		return []Stroke{{{0.24, 0.62}, {0.5, 0.02}, {0.76, 0.62}}}
	case '⊥':
		return []Stroke{{{0.17, 0.035}, {0.83, 0.035}}, {{0.5, 0.035}, {0.5, 0.69}}}
	case '⊤':
		return []Stroke{{{0.17, 0.655}, {0.83, 0.655}}, {{0.5, 0.655}, {0.5, 0}}}
	}
	return nil
}
