package rounds

import (
	"slices"

	"molly/failure"
)

// Script is the [Adversary] that follows a scenario. The zero Script has no faults or inputs.
type Script struct {
	nodes    []string
	failures []failure.Fault
	byTime   []failure.Scenario
}

// NewScript takes a sorted scenario whose tuples are spelled as Molly prints them.
func NewScript(e *Engine, sc failure.Scenario) *Script {
	script := &Script{nodes: e.Nodes, failures: sc.Of(failure.Crash, failure.Outage)}
	for len(sc) > 0 {
		n := 0
		for n < len(sc) && sc[n].Time <= len(script.byTime) {
			n++
		}
		script.byTime = append(script.byTime, sc[:n])
		sc = sc[n:]
	}
	return script
}

func (a *Script) at(time int) failure.Scenario {
	if time < len(a.byTime) {
		return a.byTime[time]
	}
	return nil
}

// Interrupt announces all failures in the first round, from which the rules of package eval see them too.
func (a *Script) Interrupt(s *State) []failure.Fault {
	pauses := a.at(s.Time).Of(failure.Pause)
	if s.Time == 1 {
		return append(pauses, a.failures...)
	}
	return pauses
}

// Link implements [Adversary].
func (a *Script) Link(s *State, from, to int) (fate Fate) {
	for _, f := range a.at(s.Time - 1) {
		switch {
		case f.Node != a.nodes[from] || f.To != a.nodes[to]:
		case f.Kind == failure.Omission:
			fate.Lost = true
		case f.Kind == failure.Late:
			fate.Delay = f.D
		case f.Kind == failure.Twice:
			fate.Copy = f.D
		}
	}
	return fate
}

// Withholds implements [Adversary].
func (a *Script) Withholds(s *State, t Transit) bool {
	return slices.ContainsFunc(a.at(t.Sent), func(f failure.Fault) bool {
		held := f.Kind == failure.Hold && s.Time <= f.Time+f.D
		return (held || f.Kind == failure.Lose) && f.Node == t.Name
	})
}

// Redeliver implements [Adversary].
func (a *Script) Redeliver(s *State) (list []*Message) {
	for _, f := range a.at(s.Time).Of(failure.Arrive) {
		if i := slices.IndexFunc(s.Pool, func(m *Message) bool { return m.Name == f.Node }); i >= 0 {
			list = append(list, s.Pool[i])
		}
	}
	return list
}

// Take implements [Adversary].
func (a *Script) Take(s *State, d *Decision, taken []int) []int {
	faults := a.at(s.Time)
	for i := range d.Options {
		if slices.ContainsFunc(faults, d.Options[i].Is) {
			taken = append(taken, i)
		}
	}
	return taken
}
