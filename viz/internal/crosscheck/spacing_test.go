package crosscheck

import (
	"testing"

	"molly/viz/internal/figure"
	"molly/viz/scene"
)

// slantedHeads counts the arrows that turn right below the box at which they end.
func slantedHeads(f figure.Figure) (n int) {
	for _, it := range f.Items {
		if it.Edge != nil && it.Edge.Route.Steps[1].Kind != scene.Line {
			n++
		}
	}
	return n
}

// Arrows get the height that a lineage has to spare, and no more.
func TestArrowsGetSpareHeight(t *testing.T) {
	told := drawnOutcome(t, "unanimous", `passed("c")`, 5).Story
	roomy := figure.Lineage(told, column)
	if n := slantedHeads(roomy); n > 0 {
		t.Errorf("%d arrowheads of a small lineage are slanted", n)
	}
	o, crowded := column, false
	for o.Height = roomy.H - 1; !crowded; o.Height -= 3 {
		f := figure.Lineage(told, o)
		if f.H > o.Height {
			t.Fatalf("the lineage takes %.0f of %.0f points, but has not given up its room", f.H, o.Height)
		}
		crowded = slantedHeads(f) > 0
	}
}
