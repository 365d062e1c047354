package lamport

import "molly/viz/scene"

// candidate is one way to fit a diagram to a width.
type candidate struct {
	Options
	setting
	stacked bool // in a comparison, the second trace is below the first
}

// candidates lists the layouts from best to worst: large text and wide spacing come first, and
// numbered labels last.
func candidates(o Options, stacked bool) []candidate {
	sizes := o.Sizes()
	var list []candidate
	add := func(s setting, sizes []float64) {
		for _, size := range sizes {
			o.Size = size
			list = append(list, candidate{o, s, stacked})
		}
		if o.Height > 0 {
			s.row = flatRow
			list = append(list, candidate{o, s, stacked})
		}
	}
	add(natural(), sizes)
	for i, s := range closer() {
		from := len(sizes) - 1
		if i == 0 {
			from = min(1, from)
		}
		add(s, sizes[from:])
	}
	return list
}

// fitted returns the first layout that fits the width and the height, or else the lowest that fits
// the width. If none does, it widens the last one until it fits.
func fitted(ways []candidate, draw func(candidate) (s *scene.Scene, fits bool)) *scene.Scene {
	var lowest *scene.Scene
	for _, c := range ways {
		if c.keys && lowest != nil {
			break // a taller figure is easier to read than numbered labels
		}
		switch s, fits := draw(c); {
		case !fits:
		case c.Height <= 0 || s.H <= c.Height:
			return s
		case lowest == nil || s.H < lowest.H:
			lowest = s
		}
	}
	if lowest != nil {
		return lowest
	}
	c := ways[len(ways)-1]
	const step, maxTries = 1.05, 200
	for range maxTries {
		c.Width *= step
		if s, fits := draw(c); fits {
			return s
		}
	}
	c.Width = 0
	s, _ := draw(c)
	return s
}

// fits reports whether the layout is within the width and has room for every label.
func (d *diagram) fits() bool { return d.Width <= 0 || d.minWidth <= d.Width+0.01 && !d.overcrowded }

// spread moves the lanes apart to fill the width.
func (d *diagram) spread() {
	spare := d.Width - d.minWidth
	if d.Width <= 0 || spare <= 0 {
		return
	}
	if gaps := len(d.x) - 1; gaps > 0 {
		widest := 0.0
		for i := 1; i < len(d.x); i++ {
			widest = max(widest, d.x[i]-d.x[i-1])
		}
		more := max(min(spare/float64(gaps), maxLaneDistance*d.size-widest), 0)
		for i := range d.x {
			d.x[i] += more * float64(i)
		}
		d.width += more * float64(gaps)
		spare -= more * float64(gaps)
	}
	d.padding = spare / 2
}

// maxLaneDistance is the largest distance, in font sizes, to which spread moves two lanes.
const maxLaneDistance = 36
