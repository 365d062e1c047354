package lamport

import (
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/scene"
)

// band is an interval in which some nodes are partitioned from each other.
type band struct {
	viz.Band
	left, right int // lanes
	lines       []string
}

// gatherBands finds each band's lanes and wraps its caption.
func (d *diagram) gatherBands() {
	for _, b := range d.Bands {
		left, right := -1, -1
		for _, n := range b.Nodes {
			if lane, ok := d.lane[n]; ok {
				if left < 0 {
					left, right = lane, lane
				}
				left, right = min(left, lane), max(right, lane)
			}
		}
		if left < 0 || b.First > d.Last {
			continue
		}
		g := band{Band: b, left: left, right: right}
		if d.explains(b) && d.band > 0 {
			g.lines = d.face.Wrap(b.Text, d.labelSize(), d.band*d.size, 8)
		}
		d.bands = append(d.bands, g)
	}
}

// explains reports whether a band needs its text, which the heading may already have.
func (d *diagram) explains(b viz.Band) bool { return !d.Neutral && !strings.Contains(d.Title, b.Text) }

// captionWidth is the width of the band captions, right of the lanes.
func (d *diagram) captionWidth() float64 {
	width := 0.0
	for _, b := range d.bands {
		width = max(width, d.face.WidthOf(b.lines, d.labelSize(), false))
	}
	if width > 0 {
		width += 1.4 * d.size
	}
	return width
}

// right is the x coordinate at which the lanes end.
func (d *diagram) right() float64 {
	if d.captionX > 0 {
		return d.captionX
	}
	return d.width
}

// bandExtent returns the vertical extent of a band.
func (d *diagram) bandExtent(b band) (top, bottom float64) {
	top, bottom = d.at(b.First)-0.5*d.size, d.at(b.Last+1)-0.9*d.size
	if b.Last >= d.Last {
		bottom = d.departure(d.Last) + 0.9*d.size
	}
	return top, max(bottom, top+d.size)
}

// shadeBands draws each band's background, and a bracket with its caption at the right.
func (d *diagram) shadeBands() {
	free := 0.0 // the y coordinate below the previous caption
	for _, b := range d.bands {
		top, bottom := d.bandExtent(b)
		shapes := []scene.Shape{scene.Rectangle(scene.Box{X0: d.x[b.left] - 0.6*d.size, Y0: top, X1: d.x[b.right] + 0.6*d.size, Y1: bottom}, 3).Filled(d.theme.Shade)}
		if b.lines != nil {
			x := d.captionX
			shapes = append(shapes, scene.Polyline(
				scene.Point{X: x - 0.5*d.size, Y: top}, scene.Point{X: x, Y: top}, scene.Point{X: x, Y: bottom}, scene.Point{X: x - 0.5*d.size, Y: bottom},
			).Drawn(scene.Pen{Colour: d.theme.Bad, Width: 0.8}))
			y := max(top, free)
			for _, line := range b.lines {
				y += scene.Leading * d.labelSize()
				shapes = append(shapes, scene.Text{String: line, At: scene.Point{X: x + 0.6*d.size, Y: y}, Size: d.labelSize(), Colour: d.theme.Bad})
			}
			free = y + 0.6*d.size
		}
		d.add(scene.Item{
			Class: "band", Title: b.Text, Shapes: shapes,
			Data: []scene.Attribute{{Name: "first", Value: strconv.Itoa(b.First)}, {Name: "last", Value: strconv.Itoa(b.Last)}},
		})
	}
	d.bandEnd = free
}
