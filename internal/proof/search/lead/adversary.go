package lead

import (
	"math"
	"math/rand/v2"
	"slices"

	"molly/failure"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/runs/rounds"
)

// adversary supplies the events of the next steps of a plan.
type adversary struct {
	*translator
	random *rand.Rand
	plan   plan
	at     position
	style
	ready []bool            // by location: its next step should occur in this round
	fresh []*rounds.Message // those that arrive on time in this round
}

// style determines how freely an episode follows the plan. The zero style follows it exactly.
type style struct {
	slack   int  // the rounds by which a node can be ahead of the slowest
	loose   bool // similar messages are delivered too
	freezes bool // waiting nodes pause, which stops their timers
	// The probabilities that a node waits for a round, that it gives up a step, that a message for a
	// later step arrives, that any other does, and that an input occurs out of turn.
	wait, skip, early, leak, stray float64
}

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func (a *adversary) chance(p float64) bool { return p > 0 && a.random.Float64() < p }

func (a *adversary) drawStyle() {
	r := a.random
	a.style = style{
		slack: oneOf(r, 0, 0, 1, 3, math.MaxInt), loose: a.chance(0.5), freezes: a.chance(0.25),
		wait: oneOf(r, 0, 0, 0.3, 0.7), skip: oneOf(r, 0, 0, 0.05, 0.3), early: oneOf(r, 0, 0.5, 1),
		leak: oneOf(r, 0, 0, 0, 0.1, 0.5, 1), stray: oneOf(r, 0, 0, 0, 0.03),
	}
}

func (a *adversary) step(node int) *step { return &a.plan[node][a.at.next[node]] }

// prepare selects the steps of the coming round. It reports whether that is the target's round.
func (a *adversary) prepare() (last bool) {
	slowest := math.MaxInt
	for node := range a.plan {
		slowest = min(slowest, a.step(node).order)
	}
	a.ready, a.fresh = a.ready[:0], a.fresh[:0]
	for node := range a.plan {
		s := a.step(node)
		possible := a.loose || a.at.hasSent(s.receives)
		a.ready = append(a.ready, possible && s.order-slowest <= a.slack && !a.chance(a.wait))
	}
	return slowest == a.plan[0][len(a.plan[0])-1].order
}

// stepScore is the worth of a step, in tuples that deviate from the plan.
const stepScore = 2

// observe updates the position after a round. It returns a measure of the progress, and a hash that
// ignores the ages of timers and the messages that no step wants.
func (a *adversary) observe(s *rounds.State) (score int, key uint64) {
	tuples := a.setOf(nil)
	for _, bag := range s.Stored {
		a.add(tuples, bag, noSender)
	}
	var expecting uint64 // the nodes to which a wanted message is in flight
	for _, t := range s.Flight {
		a.add(a.at.sent, t.Bag, t.From)
		if a.carries(t.Message, a.step(t.To), false) {
			expecting |= 1 << t.To
		}
	}
	key = rounds.Mix(0, expecting)
	for node, steps := range a.plan {
		next, deviation := a.nearest(node, tuples)
		for ; next+1 < len(steps); next++ {
			unchanged := distance(tuples, steps[next+1].before, a.stored[node]) <= deviation
			if !a.passes(node, next, unchanged) {
				break
			}
		}
		a.at.next[node] = next
		score += stepScore*next - distance(tuples, steps[next].before, a.stored[node])
		for i := range steps[:next] {
			if !a.at.hasSent(steps[i].sends) {
				score -= stepScore + 1 // giving up a step is worse than waiting for it
			}
		}
		key = rounds.Mix(key, uint64(next))
		a.visits += int64(30 + next + 2*len(tuples))
	}
	for _, word := range tuples {
		key = rounds.Mix(key, word)
	}
	return score, rounds.Mix(key, uint64(score))
}

// lookahead is the number of steps that a node can skip in one round.
const lookahead = 4

// nearest returns the first of the coming steps whose state is closest to some stored tuples. A step
// thus counts by its effect, whichever event has caused it.
func (a *adversary) nearest(node int, tuples sample.Bits) (best, least int) {
	steps, next := a.plan[node], a.at.next[node]
	least = math.MaxInt
	for i := next; i < min(next+1+lookahead, len(steps)) && least > 0; i++ {
		if d := distance(tuples, steps[i].before, a.stored[node]); d < least {
			best, least = i, d
		}
		if !a.at.hasSent(steps[i].sends) && !a.chance(a.skip) {
			break
		}
	}
	return best, least
}

// passes reports whether a node leaves a step behind. If the step would not change its stored tuples,
// it only waits for the step's messages, which usually means for a timer.
func (a *adversary) passes(node, next int, unchanged bool) bool {
	s := &a.plan[node][next]
	tried := a.ready[node] && next == a.at.next[node]
	if !unchanged {
		return tried && a.chance(a.skip/4)
	}
	return (a.at.hasSent(s.sends) && (tried || (s.faults == nil && !s.isTick))) || (tried && a.chance(a.skip))
}

func (a *adversary) Interrupt(s *rounds.State) (faults []failure.Fault) {
	for node, name := range a.engine.Nodes {
		has := func(kind sentset.Kind) bool { return a.ready[node] && slices.Contains(a.step(node).faults, kind) }
		until := s.Time + 1
		for i := a.at.next[node] + 1; i < len(a.plan[node]) && a.plan[node][i].faults != nil; i++ {
			until++
		}
		if a.loose {
			until += a.random.IntN(1 << a.random.IntN(4))
		}
		switch {
		case has(sentset.IsDown):
			faults = append(faults, failure.OutageOf(name, s.Time, until))
		case has(sentset.Crashes):
			faults = append(faults, failure.CrashAt(name, s.Time))
		case has(sentset.Pauses), a.freezes && !a.ready[node] && a.engine.Spec.Pauses > 0:
			faults = append(faults, failure.PauseOf(name, s.Time, until))
		}
	}
	return faults
}

// wantedLater reports whether a step after the next one receives a message.
func (a *adversary) wantedLater(m *rounds.Message) bool {
	later := a.plan[m.To][a.at.next[m.To]+1:]
	return slices.ContainsFunc(later, func(s step) bool { return a.carries(m, &s, false) })
}

func (a *adversary) Link(s *rounds.State, from, to int) (fate rounds.Fate) {
	now, later := false, false
	for _, t := range s.Flight {
		if t.From == from && t.To == to && t.Sent == s.Time-1 {
			now = now || a.carries(t.Message, a.step(to), a.loose)
			later = later || a.wantedLater(t.Message)
		}
	}
	spec := &a.engine.Spec
	if later && spec.Twice {
		fate.Copy = 1 + a.random.IntN(spec.CopyDelay())
	}
	switch {
	case spec.Async: // Withholds has decided
	case now && (a.ready[to] || spec.Delay == 0), later && a.chance(a.early), a.chance(a.leak):
	case spec.Delay > 0 && (now || later || spec.NoLoss):
		fate.Delay = oneOf(a.random, spec.Delay, 1+a.random.IntN(spec.Delay))
	default:
		fate.Lost = true
	}
	return fate
}

func (a *adversary) Withholds(_ *rounds.State, t rounds.Transit) bool {
	wanted := a.ready[t.To] && a.carries(t.Message, a.step(t.To), a.loose)
	if wanted {
		a.fresh = append(a.fresh, t.Message)
	}
	return !wanted && !a.chance(a.leak)
}

func (a *adversary) Redeliver(s *rounds.State) (list []*rounds.Message) {
	for _, m := range s.Pool {
		wanted := a.ready[m.To] && a.carries(m, a.step(m.To), a.loose && a.chance(0.1))
		if wanted && !slices.ContainsFunc(a.fresh, func(f *rounds.Message) bool { return f.Name == m.Name }) {
			list = append(list, m)
		}
	}
	return list
}

func (a *adversary) Take(_ *rounds.State, d *rounds.Decision, taken []int) []int {
	for i := range d.Options {
		o := &d.Options[i]
		node := a.system.Model.Node(o.Args[0])
		planned := slices.Contains(a.step(node).options, o.Fault.Node)
		if o.Fault.Kind == failure.Clock || o.Fault.Kind == failure.Offset {
			planned = a.setsClock(node, o.Fault)
		}
		a.visits += 4
		if !d.Optional && (planned || a.dequeues(o, a.step(node))) {
			return append(taken, i)
		}
		if d.Optional && ((planned && (a.ready[node] || o.Last || o.Fault.Kind == failure.Clock)) || a.chance(a.stray)) {
			taken = append(taken, i)
		}
	}
	if !d.Optional && a.loose {
		return append(taken, a.random.IntN(len(d.Options)))
	}
	return taken
}
