package chart

import (
	"math"
	"slices"
)

// tierGap is the distance between the parallel arrows of a broadcast, in font sizes.
const tierGap = 0.62

// depth returns how far an arrow runs below the top line of the arrows that are drawn with it. On one line,
// a broadcast would look like a relay from receiver to receiver. So each receiver on the same side of the
// sender gets its own line, and the farthest is on top, where it crosses no other.
func (c *chart) depth(m *Message, together []*Message) float64 {
	reach := func(m *Message) float64 { return c.x(m.To) - c.x(m.From) }
	var farther []string
	for _, other := range together {
		sameWay := other.From == m.From && reach(other)*reach(m) > 0
		if sameWay && math.Abs(reach(other)) > math.Abs(reach(m)) && !slices.Contains(farther, other.To) {
			farther = append(farther, other.To)
		}
	}
	return float64(len(farther)) * tierGap * c.Em
}

// deepest returns the greatest depth of some arrows.
func (c *chart) deepest(together []*Message) (depth float64) {
	for _, m := range together {
		depth = max(depth, c.depth(m, together))
	}
	return depth
}
