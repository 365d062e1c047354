package plot

import "molly/viz/scene"

// mark draws the mark of the i-th series: a filled circle, an open square, a cross, an open circle,
// a filled square or an open diamond, cyclically. inside is the fill of open marks; the zero Colour
// is transparent.
func mark(i int, at scene.Point, r float64, ink, inside scene.Colour) scene.Path {
	pen := scene.Pen{Colour: ink, Width: 0.8}
	diamond := scene.Polygon(scene.Point{X: at.X, Y: at.Y - 1.2*r}, scene.Point{X: at.X + 1.2*r, Y: at.Y}, scene.Point{X: at.X, Y: at.Y + 1.2*r}, scene.Point{X: at.X - 1.2*r, Y: at.Y})
	square := scene.Rectangle(scene.Around(at, 1.8*r, 1.8*r), 0)
	switch i % 6 {
	case 0:
		return scene.Circle(at, r).Filled(ink).Drawn(pen)
	case 1:
		return square.Filled(inside).Drawn(pen)
	case 2:
		return scene.Cross(at, 0.9*r).Drawn(scene.Pen{Colour: ink, Width: 1.1})
	case 3:
		return scene.Circle(at, r).Filled(inside).Drawn(pen)
	case 4:
		return square.Filled(ink).Drawn(pen)
	}
	return diamond.Filled(inside).Drawn(pen)
}

// dash is the dash pattern of the i-th series.
func dash(i int) []float64 {
	return [...][]float64{nil, {5, 2}, {1.5, 1.5}, {6, 1.5, 1.5, 1.5}, {3, 1}, {9, 2}}[i%6]
}
