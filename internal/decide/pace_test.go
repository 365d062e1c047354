package decide

import (
	"testing"

	"molly/internal/base/meter"
)

func TestPaceTakesTheLargestStepThatFits(t *testing.T) {
	var tripling pace
	tripling.record(5, 100)
	if got := tripling.furthest(8, 1); got != 8 {
		t.Errorf("one depth predicts nothing, but the horizon is %d", got)
	}
	tripling.record(8, 2700)
	for available, want := range map[meter.Work]int{8000: 8, 9000: 9, 25_000: 10, 1 << 30: 12} {
		if got := tripling.furthest(12, available); got != want {
			t.Errorf("with the work %d: got the horizon %d, want %d", available, got, want)
		}
	}
}

func TestDeepeningEndsOnlyIfNoDepthFits(t *testing.T) {
	var tripling pace
	tripling.record(5, 100)
	tripling.record(8, 2700)
	for _, c := range []struct {
		forecast
		horizon int
		fits    bool
	}{
		{forecast{likely: 25_000, most: 1 << 30}, 10, true},
		{forecast{likely: 8000, most: 9000}, 9, true},
		{forecast{likely: 8000, most: 8000}, 9, false},
	} {
		if horizon, fits := tripling.next(12, c.forecast); horizon != c.horizon || fits != c.fits {
			t.Errorf("next(12, %+v) = %d, %t; want %d, %t", c.forecast, horizon, fits, c.horizon, c.fits)
		}
	}
}
