package decide

import (
	"testing"

	"molly/internal/base/meter"
)

func TestPaceTakesTheLargestStepThatFits(t *testing.T) {
	var tripling pace
	tripling.record(5, 100)
	if got := tripling.furthest(8, 1); got != 8 {
		t.Errorf("one rung predicts nothing, but the horizon is %d", got)
	}
	tripling.record(8, 2700)
	for available, want := range map[meter.Work]int{8000: 8, 9000: 9, 25_000: 10, 1 << 30: 12} {
		if got := tripling.furthest(12, available); got != want {
			t.Errorf("with the work %d: got the horizon %d, want %d", available, got, want)
		}
	}
}

func TestLadderYieldsOnlyIfNoRungFits(t *testing.T) {
	var tripling pace
	tripling.record(5, 100)
	tripling.record(8, 2700)
	for _, c := range []struct {
		available meter.Work
		contested bool
		want      int
	}{{9000, true, 9}, {8000, true, 10}, {8000, false, 8}} {
		plan := allowance{
			available: func() meter.Work { return c.available },
			contested: func() bool { return c.contested },
			renew:     func() { c.available = 25_000 },
		}
		if got := plan.next(&tripling, 12); got != c.want {
			t.Errorf("%+v: got the horizon %d", c, got)
		}
	}
}
