package verify

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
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
	search := func(probe *datalog.Program) (*sighting, error) { return w.probeWith(ctx, probe, strategy, proverFor) }
	for _, keyed := range w.program.DoubtfulKeys() {
		if slices.Contains(unique, keyed) {
			continue
		}
		c, err := keyConflict(w.program, keyed, search)
		if c != nil {
			list = append(list, *c)
		}
		if err != nil {
			return list, err
		}
	}
	return list, nil
}

// KeyConflictsIn returns the warnings of [World.KeyConflicts] for one run. A counterexample with such a
// conflict often shows a mistake in the model, not in the protocol.
func KeyConflictsIn(ctx context.Context, run *eval.Run) (list []Warning) {
	replay := func(probe *datalog.Program) (*sighting, error) { return probeRun(ctx, probe, run) }
	for keyed := range datalog.RelID(len(run.Program().Relations)) {
		if ctx.Err() != nil || !repeatsKey(run, keyed) {
			continue
		}
		if c, _ := keyConflict(run.Program(), keyed, replay); c != nil { // the run stands without the warning
			list = append(list, c.Warning)
		}
	}
	return list
}

// repeatsKey reports whether a keyed relation has two tuples with one key in some round.
func repeatsKey(run *eval.Run, id datalog.RelID) bool {
	columns := run.Program().Relations[id].Key
	for time := 1; columns != nil && time <= run.EOT(); time++ {
		seen := map[string]bool{}
		for _, f := range run.At(id, time) {
			var values []datalog.Value
			for _, column := range columns {
				values = append(values, run.Args(f)[column])
			}
			key := datalog.FormatTuple("", values)
			if seen[key] {
				return true
			}
			seen[key] = true
		}
	}
	return false
}

// keyConflict returns the conflict that a search with probes finds in a relation, or nil. With an error,
// it may lack some writers.
func keyConflict(p *datalog.Program, keyed datalog.RelID, search func(*datalog.Program) (*sighting, error)) (*KeyConflict, error) {
	found, err := search(p.WithKeyConflict(keyed, nil))
	if found == nil {
		return nil, err
	}
	c := &KeyConflict{Relation: keyed, Warning: Warning{
		Code: "key-conflict", Pos: p.Defined(keyed), Hint: "select one value with choose<X>, min<X> or max<X>",
		Text: fmt.Sprintf("%s can get several values for one key in the same round, and keeps them all: %s and %s %s",
			p.Relations[keyed].Name, found.tuple(0), found.tuple(1), found.when()),
	}}
	var messages []string
	for _, writer := range p.Writers(keyed) {
		found, err := search(p.WithKeyConflict(keyed, writer))
		if err != nil {
			return c, err
		}
		if found != nil {
			c.Writers = slices.Compact(append(c.Writers, writer.Pos))
			c.Pos, messages = c.Writers[0], append(messages, p.UnqueuedMessages(writer)...)
		}
	}
	if messages != nil {
		c.Hint += "; to handle one message at a time, " + queueHint(p, messages)
	}
	return c, nil
}
