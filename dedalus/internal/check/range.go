package check

import (
	"fmt"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// maxRangeFacts limits the facts that a program's time ranges expand to.
const maxRangeFacts = 1_000_000

// rangeShape checks the range of times of a fact or an input.
func rangeShape(u *unit.Unit, c *ast.Clause) {
	m := c.When
	switch {
	case m.Open():
	case m.Until < m.Time:
		u.Fail(m.Whole, "time", fmt.Sprintf("the range %d..%d is empty", m.Time, m.Until),
			fmt.Sprintf("put the earlier time first: `@%d..%d`", m.Until, m.Time))
	case m.Until-m.Time >= MaxTime:
		u.Fail(m.Whole, "time", fmt.Sprintf("the range %d..%d is longer than the longest run, %d", m.Time, m.Until, MaxTime),
			fmt.Sprintf("a fact that holds until the end of the run is written `@%d..`", m.Time))
	default:
		within := u.Ranges <= maxRangeFacts
		u.Ranges += m.Until - m.Time + 1
		if within && u.Ranges > maxRangeFacts {
			u.Fail(m.Whole, "time", fmt.Sprintf("time ranges expand to more than %d facts", maxRangeFacts),
				fmt.Sprintf("a fact that holds until the end of the run is written `@%d..`", m.Time))
		}
	}
}

// MaxTime is the last round of the longest run.
const MaxTime = 100_000

// maxStatedTime limits the times in a program. One beyond MaxTime is valid and never arrives, but
// adding a number of rounds to it must not overflow, even in 32 bits.
const maxStatedTime = 1_000_000_000
