package guided

import (
	"math/rand/v2"

	"molly/failure"
	"molly/internal/rounds"
)

// adversary disturbs a run in episodes. An episode has one partition and one stimulus, and lasts until the
// nodes are idle. Deep bugs need whole phases of a protocol to succeed between their faults, which
// independent faults in every round would prevent.
type adversary struct {
	engine *rounds.Engine
	random *rand.Rand
	links  [][2]int // those that can have faults

	partition partition
	cut       []bool // by link
	episode

	idle    int // the rounds since a node last changed its state
	offered int // the admissible options of may clauses in the latest round
}

// episode is the plan for some rounds.
type episode struct {
	first, last int // its rounds
	stimulus    stimulus
	countdown   int             // the options to skip before the input
	late        *rounds.Message // arrives across the partition of a reliable network

	flush    bool // the messages in flight at its start have faults
	delays   bool // those of links are delays instead of losses, if possible
	releases bool // late messages arrive together
	reorders bool // queues and choose rules take any option

	// A few episodes are noisy, so that every scenario is possible.
	faultRate, inputRate float64
}

// The shares of the episodes that have a trait.
const (
	steadyShare  = 0.3 // at most one node is isolated, for long enough to finish several phases
	keepShare    = 0.3 // the partition stays, because healing it would undo what it has caused
	flushShare   = 0.3
	releaseShare = 0.3
	noisyShare   = 0.1
)

// The most rounds of an episode, and of a steady one.
const (
	episodeRounds = 14
	steadyRounds  = 24
)

// partition selects the links whose messages have faults.
type partition struct {
	shape shape
	seed  uint64
}

type shape int

const (
	whole shape = iota
	oneIsolated
	twoIsolated // together
	twoSides
	anyLinks // each direction by itself
)

// stimulus is the event that begins an episode.
type stimulus int

const (
	nothing stimulus = iota
	input
	failing
	pause
	lateMessage
	duplicate
)

func newAdversary(e *rounds.Engine, random *rand.Rand) *adversary {
	a := &adversary{engine: e, random: random, cut: make([]bool, len(e.Nodes)*len(e.Nodes))}
	for from := range e.Nodes {
		for to := range e.Nodes {
			if e.Lossy(from, to) {
				a.links = append(a.links, [2]int{from, to})
			}
		}
	}
	return a
}

// Disturb returns a function that executes the next round of one run as a search would.
func Disturb(e *rounds.Engine, random *rand.Rand) func(*rounds.State) error {
	return newAdversary(e, random).advance
}

func (a *adversary) chance(p float64) bool { return p > 0 && a.random.Float64() < p }

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// advance runs one round, in a new episode if the current one is over.
func (a *adversary) advance(s *rounds.State) error {
	silent := len(s.Flight) == 0 || s.Flight[len(s.Flight)-1].Sent < s.Time
	if s.Time >= a.last || a.idle > 2 || (a.idle > 0 && silent) {
		a.begin(s)
	}
	a.offered = 0
	err := a.engine.Advance(s, a)
	a.idle++
	if s.Changed {
		a.idle = 0
	}
	return err
}

// resume prepares a run from a saved state.
func (a *adversary) resume(from *snapshot) {
	a.partition = from.partition
	a.offered = from.offered
	a.begin(&from.state)
}

// begin plans an episode.
func (a *adversary) begin(s *rounds.State) {
	a.idle = 0
	options := max(a.offered, 1)
	a.episode = episode{
		first: s.Time + 1, stimulus: a.drawStimulus(s), countdown: a.random.IntN(options),
		delays: a.chance(0.5), releases: a.chance(releaseShare), reorders: a.chance(0.5),
	}
	if a.stimulus == lateMessage && a.engine.Spec.Reliable {
		a.late = oneOf(a.random, s.Flight...).Message
	}
	if a.chance(steadyShare) {
		a.last = s.Time + steadyRounds
		a.split(partition{oneOf(a.random, whole, oneIsolated), a.random.Uint64()})
		return
	}
	a.last = a.first + a.random.IntN(episodeRounds)
	a.flush = a.chance(flushShare)
	if a.chance(2 * noisyShare) {
		a.faultRate = 0.2
	}
	if a.chance(noisyShare) {
		a.inputRate = 0.5 / float64(options)
	}
	if a.chance(keepShare) {
		a.split(a.partition)
	} else {
		a.split(partition{oneOf(a.random, whole, oneIsolated, twoIsolated, twoSides, anyLinks), a.random.Uint64()})
	}
}

// stimuli has each kind in proportion to its share of the episodes.
var stimuli = []stimulus{nothing, input, input, input, input, failing, failing, pause, lateMessage, lateMessage, duplicate}

func (a *adversary) drawStimulus(s *rounds.State) stimulus {
	for {
		if drawn := oneOf(a.random, stimuli...); a.possible(s, drawn) {
			return drawn
		}
	}
}

func (a *adversary) possible(s *rounds.State, what stimulus) bool {
	spec := &a.engine.Spec
	switch what {
	case failing:
		return len(s.Failures) < spec.Crashes
	case pause:
		return spec.Pauses > 0
	case lateMessage:
		return len(s.Missing) > 0 || (spec.Reliable && len(s.Flight) > 0)
	case duplicate:
		return spec.Twice || len(s.Pool) > 0
	case input:
		return a.offered > 0 || s.Time == 0 || a.chance(0.25) // an option can appear later
	}
	return true
}

// split cuts the links of a partition, and heals the others.
func (a *adversary) split(p partition) {
	a.partition = p
	bits := func(n int) int { return int(rounds.Mix(rounds.Mix(p.seed, uint64(n)), 0) >> 33) }
	isolated := func(n int) int { return a.links[bits(n)%len(a.links)][0] }
	inside := func(node int) bool {
		if p.shape == twoSides {
			return bits(node)%2 == 0
		}
		return p.shape == whole || node == isolated(0) || (p.shape == twoIsolated && node == isolated(1))
	}
	for i, link := range a.links {
		from, to := link[0], link[1]
		cut := inside(from) != inside(to)
		if p.shape == anyLinks {
			cut = bits(i)%2 == 0
		}
		a.cut[from*len(a.engine.Nodes)+to] = cut
	}
}

func (a *adversary) due(s *rounds.State, what stimulus) bool {
	return a.stimulus == what && s.Time == a.first
}

// duration draws up to 16 rounds, and mostly a few.
func (a *adversary) duration() int { return 1 + a.random.IntN(1<<a.random.IntN(5)) }

func (a *adversary) Interrupt(s *rounds.State) []failure.Fault {
	e := a.engine
	switch {
	case a.due(s, pause):
		f := failure.PauseOf(a.victim(e.Spec.Pausable), s.Time, min(s.Time+a.duration(), s.EFF))
		f.Unsent = e.Spec.PausesHoldMessages() && a.chance(0.25)
		return []failure.Fault{f}
	case a.due(s, failing) && e.Spec.Restarts > 0 && s.Time < s.EFF && a.chance(0.9):
		from := s.Time
		if e.Program.HasUnsynced() {
			from++ // writes are lost in the round before
		}
		until := min(from+oneOf(a.random, 1, a.duration()), s.EFF)
		return []failure.Fault{failure.OutageOf(a.victim(e.Spec.Crashable), from, until)}
	case a.due(s, failing):
		return []failure.Fault{failure.CrashAt(a.victim(e.Spec.Crashable), s.Time)}
	}
	return nil
}

func (a *adversary) victim(among failure.NodeSet) (node string) {
	for _, i := range a.random.Perm(len(a.engine.Nodes)) {
		if node = a.engine.Nodes[i]; among.Has(node) {
			break
		}
	}
	return node
}

// blocks reports whether a message on a link gets a fault.
func (a *adversary) blocks(s *rounds.State, from, to int) bool {
	return a.cut[from*len(a.engine.Nodes)+to] || (a.flush && s.Time == a.first) || a.chance(a.faultRate)
}

func (a *adversary) Link(s *rounds.State, from, to int) (fate rounds.Fate) {
	spec := &a.engine.Spec
	if a.blocks(s, from, to) {
		fate.Lost = spec.Delay == 0 || !a.delays
		fate.Delay = 1 + a.random.IntN(max(spec.Delay, 1))
	}
	if spec.Twice && a.due(s, duplicate) && a.chance(0.5) {
		fate.Copy = 1 + a.random.IntN(spec.CopyDelay())
	}
	return fate
}

func (a *adversary) Withholds(s *rounds.State, t rounds.Transit) bool {
	if t.Message == a.late {
		return false
	}
	old := t.Sent < s.Time-1
	return (old && !a.releases) || a.blocks(s, t.From, t.To)
}

func (a *adversary) Redeliver(s *rounds.State) []*rounds.Message {
	switch {
	case a.due(s, lateMessage) && len(s.Missing) > 0:
		m := oneOf(a.random, s.Missing...)
		if !a.releases {
			return []*rounds.Message{m}
		}
		var list []*rounds.Message
		for _, other := range s.Missing {
			if other.To == m.To {
				list = append(list, other)
			}
		}
		return list
	case a.due(s, duplicate):
		return []*rounds.Message{oneOf(a.random, s.Pool...)}
	}
	return nil
}

func (a *adversary) Take(s *rounds.State, d *rounds.Decision, taken []int) []int {
	if !d.Optional {
		if a.reorders {
			taken = append(taken, a.random.IntN(len(d.Options)))
		}
		return taken
	}
	for i := range d.Options {
		o := &d.Options[i]
		if !a.engine.Admits(s, o) {
			continue
		}
		selected := a.stimulus == input && a.countdown == 0
		if selected || (o.Last && a.chance(0.5)) || a.chance(a.inputRate) {
			taken = append(taken, i)
		}
		a.offered++
		a.countdown--
	}
	return taken
}
