package guided

import (
	"math/rand/v2"

	"molly/failure"
	"molly/internal/runs/rounds"
)

// adversary disturbs a run in episodes. An episode has one partition and one stimulus, and lasts until the
// nodes are idle. Deep bugs need whole phases of a protocol to succeed between their faults, which
// independent faults in every round would prevent.
type adversary struct {
	engine *rounds.Engine
	random *rand.Rand
	links  [][2]int // those that can have faults
	tactics

	memory
	episode
	themed     bool // see [adversary.beginTheme]
	theme      stimulus
	cut        []bool            // by link
	broadcasts map[uint64]uint64 // see [adversary.missed]
	idle       int               // the rounds since a node last changed its state
	oldMenu    uint64            // of the previous round
}

// tactics are optional traits of an adversary.
type tactics struct {
	bareShare float64 // of the partitions; see bareQuorums
	// The shares of the runs that have a theme, from time 1 and from a saved state.
	freshThemes, laterThemes float64
	// eagerRate is the chance of an input in the first round that offers it, as for a write that
	// reaches a new leader before its first heartbeat.
	eagerRate float64
	// hurried episodes are brief and have further inputs, so that the phases of a protocol overlap.
	hurried bool
}

// The searches differ in their tactics too, because none suits all protocols.
var (
	viewTactics   = tactics{laterThemes: 0.2}
	pairTactics   = tactics{bareShare: 0.35, freshThemes: 0.07, eagerRate: 0.15}
	shrinkTactics = tactics{bareShare: 0.35, eagerRate: 0.15, hurried: true}
)

// memory is the part of the adversary that outlasts an episode, and is saved with a state.
type memory struct {
	partition partition
	offered   int    // the admissible options of may clauses in the latest round
	menu      uint64 // a Bloom filter of their relations and nodes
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

// The most rounds of each kind of episode.
const (
	episodeRounds = 14
	steadyRounds  = 24
	hurriedRounds = 4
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
	a.broadcasts = map[uint64]uint64{}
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
	a := newAdversary(e, random)
	a.tactics = oneOf(random, viewTactics, pairTactics, shrinkTactics)
	return a.advance
}

func (a *adversary) chance(p float64) bool { return p > 0 && a.random.Float64() < p }

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// advance runs one round, in a new episode if the current one is over.
func (a *adversary) advance(s *rounds.State) error { return a.advanceWith(s, a) }

// advanceWith is like advance, but the engine asks another adversary, which can consult this one.
func (a *adversary) advanceWith(s *rounds.State, asked rounds.Adversary) error {
	silent := len(s.Flight) == 0 || s.Flight[len(s.Flight)-1].Sent < s.Time
	if s.Time >= a.last || a.idle > 2 || (a.idle > 0 && silent) {
		a.begin(s)
	}
	if a.hurried {
		a.last = min(a.last, a.first+hurriedRounds-1)
		a.inputRate = 1 / float64(hurriedRounds*max(a.offered, 1))
	}
	a.oldMenu = a.menu
	a.menu = 0
	a.offered = 0
	err := a.engine.Advance(s, asked)
	a.idle++
	if s.Changed {
		a.idle = 0
	}
	return err
}

// resume prepares a run from a saved state.
func (a *adversary) resume(from *snapshot) {
	a.memory = from.memory
	a.themed = false
	a.begin(&from.state)
}

// beginTheme restricts a run to one shape of partition, and to inputs and one other stimulus. Many bugs
// need few kinds of faults, but need them repeatedly, and each further kind can spoil the run.
func (a *adversary) beginTheme(s *rounds.State) {
	a.theme = a.drawStimulus(s)
	a.themed = true
	cut := oneOf(a.random, oneIsolated, twoIsolated, twoSides, anyLinks)
	a.partition = partition{oneOf(a.random, cut, bareQuorums), a.random.Uint64()}
	a.begin(s)
}

// beginCalm restricts a run to inputs.
func (a *adversary) beginCalm(s *rounds.State) {
	a.theme = input
	a.themed = true
	a.partition = partition{shape: whole}
	a.begin(s)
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
	if a.themed {
		a.last = s.Time + steadyRounds
		if a.chance(0.5) {
			a.partition.seed = a.random.Uint64()
		}
		a.split(a.partition)
		return
	}
	if a.chance(steadyShare) {
		a.last = s.Time + steadyRounds
		a.split(a.drawPartition(whole, oneIsolated))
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
		a.split(a.drawPartition(whole, oneIsolated, twoIsolated, twoSides, anyLinks))
	}
}

// stimuli has each kind in proportion to its share of the episodes.
var stimuli = []stimulus{nothing, input, input, input, input, failing, failing, pause, lateMessage, lateMessage, duplicate}

func (a *adversary) drawStimulus(s *rounds.State) stimulus {
	for {
		drawn := oneOf(a.random, stimuli...)
		fits := !a.themed || drawn == input || drawn == a.theme
		if fits && a.possible(s, drawn) {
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
func (a *adversary) blocks(s *rounds.State, from, to int, m *rounds.Message) bool {
	return a.separates(s, from, to, m) || (a.flush && s.Time == a.first) || a.chance(a.faultRate)
}

func (a *adversary) Link(s *rounds.State, from, to int) (fate rounds.Fate) {
	spec := &a.engine.Spec
	if a.blocks(s, from, to, nil) {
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
	return (old && !a.releases) || a.blocks(s, t.From, t.To, t.Message)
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
		item := uint64(1) << (rounds.Mix(uint64(o.Relation)<<8, uint64(o.Node)) % 64)
		a.menu |= item
		isNew := s.Time > 1 && a.oldMenu&item == 0
		eager := isNew && a.chance(a.eagerRate/float64(len(d.Options)))
		if selected || eager || (o.Last && a.chance(0.5)) || a.chance(a.inputRate) {
			taken = append(taken, i)
		}
		a.offered++
		a.countdown--
	}
	return taken
}
