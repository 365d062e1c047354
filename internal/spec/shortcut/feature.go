package shortcut

import (
	"reflect"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// A Feature is a setting of the failure model, named like its field of [failure.Spec], or a
// language form.
type Feature string

// The settings. Loss stands for the opposite of the field NoLoss.
const (
	Crashes    Feature = "Crashes"
	Delay      Feature = "Delay"
	Loss       Feature = "Loss"
	Twice      Feature = "Twice"
	FIFO       Feature = "FIFO"
	Restarts   Feature = "Restarts"
	MaxFaults  Feature = "MaxFaults"
	Lossy      Feature = "Lossy"
	Crashable  Feature = "Crashable"
	CrashUntil Feature = "CrashUntil"
	Pauses     Feature = "Pauses"
	Pausable   Feature = "Pausable"
	Skew       Feature = "Skew"
	Async      Feature = "Async"
	Reliable   Feature = "Reliable"
	Legacy     Feature = "Legacy"
)

// The language forms that mean more than the rules to which they are rewritten.
const (
	Parts           Feature = "messages with parts"
	Queues          Feature = "queues"
	Timers          Feature = "timers"
	Inputs          Feature = "may or choose"
	FaultRules      Feature = "fault rules"
	Ghosts          Feature = "ghost relations"
	Stable          Feature = "stable relations"
	Unsynced        Feature = "relations with synced by"
	Transients      Feature = "transient relations"
	Linearizable    Feature = "a linearizable declaration"
	Clocks          Feature = "now or localtime"
	Past            Feature = "premises with an absolute time"
	FailureOracles  Feature = "crash, outage or paused"
	AsyncAggregates Feature = "aggregates in an @async head"
)

// use records whether a verification problem has a feature.
type use struct {
	feature Feature
	present bool
}

// settings lists every field of a failure model except for its bounds and inputs. It uses
// reflection, so that each shortcut refuses a new field until that is classified.
func settings(spec failure.Spec) (list []use) {
	for field, value := range reflect.ValueOf(spec).Fields() {
		switch field.Name {
		case "EOT", "EFF", "Inputs":
		case "NoLoss":
			list = append(list, use{Loss, !spec.NoLoss})
		default:
			list = append(list, use{Feature(field.Name), !value.IsZero()})
		}
	}
	return list
}

// forms lists every language form.
func forms(rewritten *datalog.Program) []use {
	p := rewritten.WithoutFaults()
	some := func(is func(datalog.Relation) bool) bool { return slices.ContainsFunc(p.Relations, is) }
	return []use{
		{Parts, p.Parts != nil},
		{Queues, p.Queues != nil},
		{Timers, some(func(r datalog.Relation) bool { return r.Purpose.OfTimer() })},
		{Inputs, len(p.Inputs) > 0 || p.HasChoices()},
		{FaultRules, some(isFault)},
		{Ghosts, some(func(r datalog.Relation) bool { return r.Ghost })},
		{Stable, len(p.Stable) > 0},
		{Unsynced, p.HasUnsynced()},
		{Transients, p.Transients != nil},
		{Linearizable, p.Linearizables != nil},
		{Clocks, p.Now != datalog.NoRelation || p.LocalTime != ""},
		{Past, slices.ContainsFunc(p.Rules, readsPast)},
		{FailureOracles, p.Crash != datalog.NoRelation || p.Outage != datalog.NoRelation || p.Paused != ""},
		{AsyncAggregates, slices.ContainsFunc(p.Rules, aggregatesMessages)},
	}
}

// firstUse returns the position of a form that some shortcut refuses, in parentheses after a space.
func firstUse(p *datalog.Program, form Feature) datalog.Position {
	switch rule := slices.IndexFunc(p.Rules, aggregatesMessages); {
	case form == Parts:
		return p.Parts[0].Pos
	case form == AsyncAggregates && rule >= 0:
		return p.Rules[rule].Pos
	}
	return datalog.Position{}
}

func isFault(r datalog.Relation) bool { return r.Choice != nil && r.Choice.Fault.IsDeclared() }

func readsPast(r datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Atom.At > 0 })
}

func aggregatesMessages(r datalog.Rule) bool {
	return r.Timing == datalog.Asynchronous && r.Aggregates()
}
