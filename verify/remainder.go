package verify

import (
	"context"
	"fmt"

	"molly/dedalus/datalog"
)

// NegativeRemainders warns about each clause that computes a negative remainder in some run. It fails
// like [World.Verify].
func (w *World) NegativeRemainders(ctx context.Context, strategy Strategy) (list []Warning, err error) {
	for _, clause := range w.program.SignedRemainders() {
		found, err := w.probeWith(ctx, w.program.WithNegativeRemainders(clause), strategy, nil)
		if err != nil {
			return list, err
		}
		if found != nil {
			list = append(list, remainderWarning(found, clause))
		}
	}
	return list, nil
}

func remainderWarning(found *sighting, clause datalog.Position) Warning {
	operands := found.run.Args(found.premises[0])
	x, y := operands[1].Number(), operands[2].Number()
	if found.run.Program().Rule(found.derivation(found.premises[0]).Rule).Timing != datalog.Deductive {
		found.time--
	}
	return Warning{
		Code: "negative-remainder", Pos: clause,
		Text: fmt.Sprintf("this rule computes %d %% %d = %d %s; in TLA+ and Python, %% with a positive divisor is never negative",
			x, y, x%y, found.when()),
		Hint: "for a result from 0 to N - 1, write `(X % N + N) % N`",
	}
}
