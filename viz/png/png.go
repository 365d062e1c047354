// Package png writes a scene as PNG.
package png

import (
	"bytes"
	"fmt"
	"math"

	"git.sr.ht/~sbinet/gg"

	"molly/viz/scene"
)

// defaultResolution is the default pixels per inch, unless the picture is too large.
const defaultResolution = 192

// The resolution is lowered to stay within these pixel counts, per side and in total.
const (
	maxSide   = 16_000
	maxPixels = 30e6
)

// Scale returns the pixels per point.
func Scale(s *scene.Scene) float64 {
	resolution := s.Resolution
	if resolution <= 0 {
		resolution = defaultResolution
	}
	return min(resolution/72, maxSide/max(s.W, s.H), math.Sqrt(maxPixels/(s.W*s.H)))
}

// Write returns the scene as a PNG file that records its resolution.
func Write(s *scene.Scene) ([]byte, error) {
	scale := Scale(s)
	if scale < 0.25 {
		return nil, fmt.Errorf("a figure of %.0f by %.0f points is too large for PNG", s.W, s.H)
	}
	width := math.Ceil(s.W * scale)
	if s.Resolution > 0 { // in print, a partial pixel would overflow the column
		width = max(math.Floor(s.W*scale+1e-6), 1)
	}
	c := gg.NewContext(int(width), int(math.Ceil(s.H*scale)))
	c.SetRGB(1, 1, 1)
	c.Clear()
	c.Scale(scale, scale)
	c.SetLineCapButt()
	w := &writer{c, s.Face, scale}
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			w.shape(shape)
		}
	}
	var out bytes.Buffer
	if err := c.EncodePNG(&out); err != nil {
		return nil, err
	}
	return withMetadata(out.Bytes(), scale, s.Caption.String()), nil
}

type writer struct {
	c     *gg.Context
	face  *scene.Typeface
	scale float64
}

func (w *writer) shape(s scene.Shape) {
	switch s := s.(type) {
	case scene.Path:
		w.path(s)
	case scene.Text:
		w.text(s)
	}
}

func (w *writer) path(p scene.Path) {
	w.outline(p)
	if p.Fill != 0 {
		w.colour(p.Fill)
		w.c.FillPreserve()
	}
	if pen := p.Stroke; pen.Colour != 0 {
		w.colour(pen.Colour)
		w.c.SetLineWidth(pen.Width * w.scale)
		dash := make([]float64, len(pen.Dash))
		for i, d := range pen.Dash {
			dash[i] = d * w.scale
		}
		w.c.SetDash(dash...)
		w.c.StrokePreserve()
	}
	w.c.ClearPath()
}

func (w *writer) outline(p scene.Path) {
	for _, s := range p.Steps {
		switch s.Kind {
		case scene.Move:
			w.c.MoveTo(s.To.X, s.To.Y)
		case scene.Line:
			w.c.LineTo(s.To.X, s.To.Y)
		case scene.Curve:
			w.c.CubicTo(s.C1.X, s.C1.Y, s.C2.X, s.C2.Y, s.To.X, s.To.Y)
		case scene.Close:
			w.c.ClosePath()
		}
	}
}

func (w *writer) text(t scene.Text) {
	for _, r := range w.face.Runs(t) {
		if r.Missing {
			for _, s := range w.face.Box(t, r) {
				w.shape(s)
			}
			continue
		}
		w.path(w.face.Outline(r.Text, r.X, t.At.Y, t.Size, t.Bold).Filled(t.Colour))
	}
}

func (w *writer) colour(c scene.Colour) {
	r, g, b := c.Parts()
	w.c.SetRGB255(int(r), int(g), int(b))
}
