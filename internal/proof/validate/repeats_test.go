package validate

import (
	"testing"

	"molly/internal/base/meter"
)

func TestOnlyAPassedTestIsSkipped(t *testing.T) {
	var spent meter.Work
	r := newRepeats(meter.NewBudget(100))
	ctx, cancel := r.budget.Limit(meter.Counting(t.Context(), &spent))
	defer cancel()
	for i, c := range []struct {
		key         string
		passes      bool
		spent, left meter.Work
	}{{"a", true, 10, 90}, {"a", true, 10, 80}, {"b", false, 20, 70}, {"b", false, 30, 60}} {
		passed := r.passes(c.key, func() bool {
			meter.Charge(ctx, 10)
			return c.passes
		})
		if passed != c.passes || spent != c.spent || r.budget.Left() != c.left {
			t.Errorf("test %d: got %t, with %d spent and %d left", i, passed, spent, r.budget.Left())
		}
	}
}
