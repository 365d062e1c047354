package circuit

import (
	"testing"

	"molly/failure"
)

func TestFreeVariables(t *testing.T) {
	c, loss := New(), failure.Omit("a", "b", 1)
	x, y, lost := c.Free(), c.Free(), c.Var(loss)
	all := c.And(x, y.Not(), lost)
	c.Free() // so that the prefix is a proper one
	for _, c := range []*Circuit{c, c.Prefix(all.Node() + 1)} {
		if !c.IsFree(y.Not()) || c.IsFree(lost) || c.IsFree(all) || c.And(x, y.Not(), lost) != all {
			t.Error("a variable or a gate has changed its kind")
		}
		s := failure.NewScenario(loss)
		if !c.Evaluate(s, x).Holds(all) || c.Evaluate(s).Holds(all) || c.Evaluate(s, x, y).Holds(all) || c.Evaluate(nil, x).Holds(all) {
			t.Error("the conjunction must hold only with the loss, with x and without y")
		}
	}
}
