package verify

import (
	"context"
	"fmt"
	"slices"

	"molly/datalog"
)

// KeyConflict is the warning that a keyed relation holds two values for one key.
type KeyConflict struct {
	Warning
	Relation datalog.RelID
	Writers  []datalog.Position // the rules that write such values; the first is at Pos
}

// KeyConflicts finds the keyed relations that have a conflict in some admissible execution. It skips
// those that are known to have none. Its other arguments and errors are those of [World.RacingUpdates].
func (w *World) KeyConflicts(
	ctx context.Context, strategy Strategy, proverFor func(*datalog.Program) Prover, unique ...datalog.RelID,
) (list []KeyConflict, err error) {
	p := w.program
	for _, keyed := range p.DoubtfulKeys() {
		if slices.Contains(unique, keyed) {
			continue
		}
		found, err := w.probeWith(ctx, p.WithKeyConflict(keyed, nil), strategy, proverFor)
		if err != nil {
			return list, err
		}
		if found == nil {
			continue
		}
		c := KeyConflict{Relation: keyed, Warning: Warning{
			Code: "key-conflict", Pos: p.Defined(keyed), Hint: "select one value with choose<X>, min<X> or max<X>",
			Text: fmt.Sprintf("%s can get several values for one key in the same round, and keeps them all: %s and %s %s",
				p.Relations[keyed].Name, found.tuple(0), found.tuple(1), found.when()),
		}}
		var messages []string
		for _, writer := range p.Writers(keyed) {
			found, err := w.probeWith(ctx, p.WithKeyConflict(keyed, writer), strategy, proverFor)
			if err != nil {
				return append(list, c), err
			}
			if found != nil {
				c.Writers = slices.Compact(append(c.Writers, writer.Pos))
				c.Pos, messages = c.Writers[0], append(messages, p.UnqueuedMessages(writer)...)
			}
		}
		if messages != nil {
			c.Hint += "; to handle one message at a time, " + queueHint(p, messages)
		}
		list = append(list, c)
	}
	return list, nil
}
