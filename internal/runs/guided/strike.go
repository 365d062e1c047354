package guided

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/rounds"
)

// strike is the [rounds.Adversary] of a targeted run. It repeats one round of another run, and adds a fault that
// follows an event of that round. Apart from that fault, an ordinary adversary decides the later rounds.
type strike struct {
	kind  strikeKind
	event rounds.Event
	time  int // the round of the event
	// The fault lasts from start until end. It starts at time if it precedes the messages of that step, and
	// otherwise one round later.
	start, end int

	repeated *rounds.Script // has the faults and inputs of the round time
	ordinary *adversary
}

// strikeKind is a fault at the node of an event.
type strikeKind int

const (
	isolates   strikeKind = iota // its messages in both directions are lost or delayed
	delaysSent                   // the message that it has sent arrives at the end, or else is lost
	copiesSent                   // that message arrives again at the end
	pauses
	restarts
	crashes
	declared // a fault rule fires, or its clock drifts
)

// strikeKinds lists the faults that a failure model admits, in groups that get equal shares of the runs.
func strikeKinds(e *rounds.Engine) (groups [][]strikeKind) {
	add := func(enabled bool, kinds ...strikeKind) {
		if enabled {
			groups = append(groups, kinds)
		}
	}
	spec := &e.Spec
	isDeclared := func(r datalog.Relation) bool { return r.Choice != nil && r.Choice.Fault == failure.Declared }
	add(!spec.NoLoss || spec.Delay > 0 || spec.Async, isolates, delaysSent)
	add(spec.Twice || (spec.Async && !spec.Reliable), copiesSent)
	add(spec.Pauses > 0, pauses)
	add(spec.Restarts > 0, restarts)
	add(spec.Crashes > 0, crashes)
	add(spec.Skew > 0 || slices.ContainsFunc(e.Program.Relations, isDeclared), declared)
	return groups
}

// canFollow reports whether a fault can follow an event in the round after a state.
func (k strikeKind) canFollow(e *rounds.Engine, before *rounds.State, event rounds.Event) bool {
	if event.Node == len(e.Nodes) { // a location that is no node
		return false
	}
	node := e.Nodes[event.Node]
	if k == restarts || k == crashes {
		canFail := e.Spec.Crashable.Has(node) && len(before.Failures) < e.Spec.Crashes
		return canFail && (k == crashes || before.Time+2 < before.EFF)
	}
	inTime := before.Time+1 < before.EFF
	switch k {
	case delaysSent, copiesSent:
		return inTime && event.Sent != nil && e.Lossy(event.Node, event.Sent.To)
	case pauses:
		return inTime && e.Spec.Pausable.Has(node) && before.Pauses < e.Spec.Pauses
	}
	return inTime
}

// newStrike plans a fault of some rounds. The script has the event in the round after the given state.
func newStrike(
	a *adversary, script *rounds.Script, kind strikeKind, event rounds.Event, before *rounds.State, length int,
) *strike {
	time := before.Time + 1
	k := &strike{kind: kind, event: event, time: time, start: time, repeated: script, ordinary: a}
	if a.chance(0.5) || (kind == pauses && !a.engine.Spec.PausesHoldMessages()) {
		k.start++
	}
	k.end = min(k.time+1+length, before.EFF)
	if kind == delaysSent && a.engine.Spec.Async && !a.engine.Spec.Reliable {
		k.end = min(k.end, before.EFF-1) // the last round in which an old message can arrive
	}
	return k
}

// advance runs one round.
func (k *strike) advance(s *rounds.State) error {
	// A new episode can give an input to the other nodes during the fault, and to the first step after it.
	if s.Time == k.time || s.Time+1 == k.end {
		k.ordinary.begin(s)
	}
	return k.ordinary.advanceWith(s, k)
}

// others returns the adversary that decides everything except the fault.
func (k *strike) others(s *rounds.State) rounds.Adversary {
	if s.Time == k.time {
		return k.repeated
	}
	return k.ordinary
}

func (k *strike) Interrupt(s *rounds.State) (list []failure.Fault) {
	node := k.ordinary.engine.Nodes[k.event.Node]
	switch {
	case k.kind == pauses && s.Time == k.start:
		f := failure.PauseOf(node, k.start, k.end)
		f.Unsent = k.start == k.time
		list = append(list, f)
	case k.kind == restarts && s.Time == k.time: // writes are lost in the round before the outage
		list = append(list, failure.OutageOf(node, k.time+1, k.end))
	case k.kind == crashes && s.Time == k.start:
		list = append(list, failure.CrashAt(node, k.start))
	}
	if s.Time == k.time { // a script would announce the failures of the whole run
		return list
	}
	return append(list, k.ordinary.Interrupt(s)...)
}

// isSent reports whether the event has sent a message on a link at some time.
func (k *strike) isSent(from, to, sent int) bool {
	return k.event.Sent != nil && from == k.event.Node && to == k.event.Sent.To && sent == k.time
}

// cuts reports whether the fault stops all messages that were sent on a link at some time.
func (k *strike) cuts(from, to, sent int) bool {
	during := k.start <= sent && sent+1 < k.end
	switch k.kind {
	case isolates:
		return during && (from == k.event.Node || to == k.event.Node)
	case restarts: // the node goes down between its step and its messages
		return during && from == k.event.Node
	case delaysSent:
		return !k.ordinary.engine.Spec.Async && k.isSent(from, to, sent)
	}
	return false
}

func (k *strike) Link(s *rounds.State, from, to int) rounds.Fate {
	spec, wait := &k.ordinary.engine.Spec, max(k.end-s.Time, 1)
	switch {
	case k.cuts(from, to, s.Time-1):
		delays := spec.Delay > 0 && (k.kind == delaysSent || k.ordinary.delays)
		return rounds.Fate{Lost: !delays, Delay: min(wait, spec.Delay)}
	case k.kind == copiesSent && k.isSent(from, to, s.Time-1):
		return rounds.Fate{Copy: min(wait, spec.CopyDelay())}
	}
	return k.others(s).Link(s, from, to)
}

func (k *strike) Withholds(s *rounds.State, t rounds.Transit) bool {
	delayed := k.kind == delaysSent && k.isSent(t.From, t.To, t.Sent) && t.Name == k.event.Sent.Name
	if delayed || k.cuts(t.From, t.To, t.Sent) {
		return s.Time < k.end
	}
	return k.others(s).Withholds(s, t)
}

func (k *strike) Redeliver(s *rounds.State) []*rounds.Message {
	if s.Time == k.end && (k.kind == delaysSent || k.kind == copiesSent) {
		named := func(m *rounds.Message) bool { return m.Name == k.event.Sent.Name }
		if i := slices.IndexFunc(s.Pool, named); i >= 0 {
			return []*rounds.Message{s.Pool[i]}
		}
	}
	return k.others(s).Redeliver(s)
}

func (k *strike) Take(s *rounds.State, d *rounds.Decision, taken []int) []int {
	if s.Time == k.time {
		k.ordinary.Take(s, d, nil) // it only counts the options, for its next episode
	}
	first := len(taken)
	taken = k.others(s).Take(s, d, taken)
	for i := range d.Options {
		o := &d.Options[i]
		losesWrite := k.kind == restarts && s.Time == k.time && o.Fault.Kind == failure.LostWrite
		fires := k.kind == declared && s.Time == k.start && o.Fault.Kind.IsFault()
		if o.Node != k.event.Node || (!losesWrite && !fires) || k.ordinary.chance(0.5) {
			continue
		}
		if at, repeated := slices.BinarySearch(taken[first:], i); !repeated {
			taken = slices.Insert(taken, first+at, i)
		}
	}
	return taken
}
