package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
)

// RacingUpdates warns about each keyed relation that two messages can update in one round,
// although both read the same old value. It fails like [World.Verify].
//
// proverFor may be nil. It returns a prover for a program that adds views to [World.Program].
func (w *World) RacingUpdates(
	ctx context.Context, strategy Strategy, proverFor func(*datalog.Program) Prover,
) (list []Warning, err error) {
	for id := range w.program.Relations {
		p := w.program.WithRacingUpdates(datalog.RelID(id))
		if p == nil {
			continue
		}
		found, err := w.probeWith(ctx, p, strategy, proverFor)
		if err != nil {
			return list, err
		}
		if found != nil {
			list = append(list, racingWarning(found, datalog.RelID(id)))
		}
	}
	return list, nil
}

func racingWarning(found *sighting, keyed datalog.RelID) Warning {
	run, updates := found.run, found.premises
	p, key := run.Program(), run.Program().Relations[keyed].Key
	value := make([]datalog.Value, p.Relations[keyed].Arity())
	for i, column := range key {
		value[column] = run.Args(updates[0])[i]
	}
	var messages, relations []string
	for _, f := range updates {
		name := p.SourceName(run.Relation(f))
		messages, relations = append(messages, datalog.FormatTuple(name, run.Args(f)[len(key):])), append(relations, name)
	}
	return Warning{
		Code: "racing-updates", Pos: p.Rules[found.derivation(updates[0]).Rule].Pos,
		Text: fmt.Sprintf("%s and %s both read and update %s %s",
			messages[0], messages[1], datalog.FormatTuple(p.Relations[keyed].Name, value), found.when()),
		Hint: "messages of one round see the same old value; to handle one at a time, " + queueHint(p, relations),
	}
}

// queueHint suggests one queue for some message relations, and for those that share a queue with them.
func queueHint(p *datalog.Program, messages []string) string {
	verb := "declare"
	for _, name := range messages {
		id, _ := p.Lookup(name)
		for _, queued := range p.QueueOf(id) {
			verb, messages = "put them in one queue:", append(messages, p.Relations[queued.Relation].Name)
		}
	}
	slices.Sort(messages)
	return fmt.Sprintf("%s `queue %s;`", verb, strings.Join(slices.Compact(messages), ", "))
}
