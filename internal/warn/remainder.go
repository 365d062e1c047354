package warn

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/verify"
)

// negativeRemainders suspects each clause that may compute a negative remainder.
func (c *checker) negativeRemainders() (list []suspect) {
	for _, clause := range c.probed.SignedRemainders() {
		if !c.settled(codeRemainder, clause) {
			list = append(list, suspect{codeRemainder, c.probed.NegativeRemainder(clause), func(found *sighting) error {
				c.add(remainderWarning(found, clause))
				return nil
			}})
		}
	}
	return list
}

func remainderWarning(found *sighting, clause datalog.Position) verify.Warning {
	operands := found.run.Args(found.premises[0])
	x, y := operands[1].Number(), operands[2].Number()
	if found.run.Program().Rule(found.derivation(found.premises[0]).Rule).Timing != datalog.Deductive {
		found.time--
	}
	return verify.Warning{
		Code: codeRemainder, Pos: clause,
		Text: fmt.Sprintf("this rule computes %d %% %d = %d %s; in TLA+ and Python, %% with a positive divisor is never negative",
			x, y, x%y, found.when()),
		Hint: "for a result from 0 to N - 1, write `(X % N + N) % N`",
	}
}
