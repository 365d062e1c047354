package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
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
	hint := "messages of one round see the same old value; to handle one at a time, "
	if declaration := partDeclaration(found, relations); declaration != "" {
		hint = "one node sends both at once; if they are one message, declare `" + declaration + "` and otherwise "
	}
	return Warning{
		Code: "racing-updates", Pos: p.Rules[found.derivation(updates[0]).Rule].Pos,
		Text: fmt.Sprintf("%s and %s both read and update %s %s",
			messages[0], messages[1], datalog.FormatTuple(p.Relations[keyed].Name, value), found.when()),
		Hint: hint + queueHint(p, relations),
	}
}

// partDeclaration suggests a part for two racing messages that one node has sent together, or returns "". A
// queue would split them.
func partDeclaration(found *sighting, relations []string) string {
	p := found.run.Program()
	var pair []eval.Message
	for i, update := range found.premises[:2] {
		args := found.run.Args(update)
		for _, m := range found.run.Messages() {
			same := p.SourceName(m.Relation) == relations[i] && slices.Equal(m.Args, args[len(args)-len(m.Args):])
			if same && len(pair) == i && m.Arrived && m.Sent == found.time-1 {
				pair = append(pair, m)
			}
		}
	}
	if len(pair) < 2 || pair[0].From != pair[1].From || !commonOrigin(p, pair[0], pair[1]) {
		return ""
	}
	s := guessHeader(p, pair[0], pair[1])
	s.run = found.run
	return s.Declaration(p)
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
