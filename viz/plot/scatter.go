package plot

import "molly/viz/scene"

// Scatter is a plot of unconnected points. It has a key if there are several series.
type Scatter struct {
	Title  string
	X, Y   Axis
	Series []Series
}

// Draw lays the plot out.
func (s Scatter) Draw(style scene.Style) *scene.Scene { return drawn(style, 260, s.lay) }

func (s Scatter) lay(style scene.Style, width float64) *scene.Scene {
	c := newCanvas(s.Title, style)
	var xs, ys []float64
	var names []string
	for _, series := range s.Series {
		names = append(names, series.Name)
		for _, p := range series.Points {
			xs, ys = append(xs, p.X), append(ys, p.Y)
		}
	}
	const height = 150
	left, top := 4*c.size, 2.4*c.size
	if len(names) > 1 {
		c.key(names, left+width)
		top += 1.6 * c.size * float64(c.keyLines(names, left+width))
	}
	x, y := newScale(s.X, xs, left, left+width), newScale(s.Y, ys, top+height, top)
	c.axisX(x, top, top+height)
	c.axisY(y, left, left+width)
	for i, series := range s.Series {
		item := scene.Item{Class: "series", Title: series.Name}
		taken := map[[2]int]bool{} // coinciding marks only enlarge the file
		for _, p := range series.Points {
			at := scene.Point{X: x.at(p.X), Y: y.at(p.Y)}
			if cell := [2]int{int(at.X), int(at.Y)}; x.drawable(p.X) && y.drawable(p.Y) && !taken[cell] {
				taken[cell] = true
				item.Shapes = append(item.Shapes, mark(i, at, 0.22*c.size, c.theme.Series[i%len(c.theme.Series)], 0))
			}
		}
		c.items = append(c.items, item)
	}
	return c.scene(left+width+2*c.size, top+height+3.4*c.size)
}
