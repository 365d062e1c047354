package lamport

import (
	"slices"

	"molly/viz/scene"
)

// candidate is one way to fit a diagram to a width.
type candidate struct {
	Options
	setting
	stacked bool // in a comparison, the second trace is below the first
}

// candidates lists the layouts from best to worst: large text and wide spacing come first.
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
	if o.Width > 0 {
		add(packed(), sizes[min(1, len(sizes)-1):])
	}
	return list
}

// fitted returns the first layout that fits the width and the height, or else the lowest that fits
// the width. Only the last size of text may need numbered labels. If no layout fits, it widens the
// last one until it does.
func fitted(ways []candidate, draw func(candidate) (s *scene.Scene, fits bool)) *scene.Scene {
	var lowest *scene.Scene
	last := ways[len(ways)-1]
	for _, c := range ways {
		final := c.Size == last.Size && c.packed == last.packed && c.stacked == last.stacked
		switch s, fits := draw(c); {
		case !fits, !final && slices.ContainsFunc(s.Items, isNumberedLabel):
		case c.Height <= 0 || s.H <= c.Height:
			return s
		case lowest == nil || s.H < lowest.H:
			lowest = s
		}
	}
	if lowest != nil {
		return lowest
	}
	c := last
	const step, maxTries = 1.05, 200
	for range maxTries {
		c.Width *= step
		if s, fits := draw(c); fits {
			return s
		}
	}
	c.Width, c.setting = 0, natural()
	s, _ := draw(c)
	return s
}

func isNumberedLabel(it scene.Item) bool { return it.Class == "legend" }

// fits reports whether the lanes are within the width.
func (d *diagram) fits() bool { return d.Width <= 0 || d.minWidth <= d.Width+0.01 }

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
