package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
)

// RacingUpdates warns about each keyed relation that two unqueued messages can update in one round,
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
		var prover Prover
		if proverFor != nil && w.space == nil {
			prover = proverFor(p)
		}
		variant, found, err := w.searchVariant(ctx, p, strategy, prover)
		if err != nil {
			return list, err
		}
		if found == nil {
			continue
		}
		run, err := variant.Run(ctx, found.Scenario)
		if err != nil {
			return list, err
		}
		list = append(list, racingWarning(run, datalog.RelID(id), found.Violated[0].Fact))
	}
	return list, nil
}

func racingWarning(run *eval.Run, keyed datalog.RelID, race datalog.Fact) Warning {
	p, key := run.Program(), run.Program().Relations[keyed].Key
	derivation := func(f eval.FactID) eval.Firing { return run.Firing(slices.Min(slices.Collect(run.FiringsOf(f)))) }
	violation, _ := run.Find(race.Relation, race.Time, race.Args)
	updates := derivation(violation).Premises
	value := make([]datalog.Value, p.Relations[keyed].Arity())
	for i, column := range key {
		value[column] = run.Args(updates[0])[i]
	}
	var messages, relations []string
	for _, f := range updates {
		name := p.SourceName(run.Relation(f))
		messages, relations = append(messages, datalog.FormatTuple(name, run.Args(f)[len(key):])), append(relations, name)
	}
	slices.Sort(relations)
	scenario := "without faults"
	if len(run.Scenario) > 0 {
		scenario = "under " + run.Scenario.String()
	}
	return Warning{
		Code: "racing-updates", Pos: p.Rules[derivation(updates[0]).Rule].Pos,
		Text: fmt.Sprintf("%s and %s both read and update %s at time %d %s",
			messages[0], messages[1], datalog.FormatTuple(p.Relations[keyed].Name, value), race.Time, scenario),
		Hint: fmt.Sprintf("messages of one round see the same old value; to handle one at a time, declare `queue %s;`",
			strings.Join(slices.Compact(relations), ", ")),
	}
}
