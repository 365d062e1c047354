package check_test

import (
	"fmt"
	"strings"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

func TestDurableRegisters(t *testing.T) {
	const first, replace = `[["w",1,1]]`, `[["r",1,1],["w",1,2]]`
	for name, c := range map[string]struct {
		txns, final []string // a transaction that begins with ? has an unknown outcome
		lost        int
	}{
		"null":            {[]string{first}, []string{"null"}, 1},
		"replaced":        {[]string{first, replace}, []string{"1", "1"}, 2},
		"kept":            {[]string{first, replace}, []string{"2", "2"}, 0},
		"at one node":     {[]string{first, replace}, []string{"1", "2"}, 0},
		"null or older":   {[]string{first, replace}, []string{"null", "1"}, 2},
		"twice replaced":  {[]string{first, replace, `[["r",1,2],["w",1,3]]`}, []string{"1", "2"}, 3},
		"own write":       {[]string{`[["w",1,1],["w",1,2]]`}, []string{"1"}, 2},
		"blind write":     {[]string{first, `[["w",1,2]]`}, []string{"1"}, 0},
		"lost update":     {[]string{first, replace, `[["r",1,1],["w",1,3]]`}, []string{"2"}, 0},
		"read afterwards": {[]string{first, `[["w",1,2],["r",1,2]]`}, []string{"1"}, 0},
		"another key":     {[]string{first, `[["w",2,1]]`, `[["r",2,1],["w",1,2]]`}, []string{"1"}, 0},
		"unacknowledged":  {[]string{first, "?" + replace}, []string{"1"}, 0},
	} {
		var h, final ops
		for _, txn := range c.txns {
			steps, unknown := strings.CutPrefix(txn, "?")
			op := history.Operation{Input: history.Value(steps), Output: history.Value(steps), Outcome: history.OK}
			if unknown {
				op.Outcome = history.Unknown
			}
			h = append(h, op)
		}
		for _, value := range c.final {
			final = append(final, history.Operation{Output: history.Value(`[["r",1,` + value + `]]`)})
		}
		a := check.Durable(h, final, len(final), false)
		lost := a != nil && a.Kind == check.LostWrite
		if lost != (c.lost != 0) || (lost && !strings.HasPrefix(a.Text, fmt.Sprintf("the write of %d ", c.lost))) {
			t.Errorf("%s: got %+v, want the loss of %d", name, a, c.lost)
		}
	}
}
