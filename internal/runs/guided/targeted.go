package guided

import (
	"context"
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
	"molly/internal/spec/clock"
)

// targeter makes the targeted runs of a search.
//
// Many bugs need a fault at one exact step, which then outlasts a timeout: a writer pauses after it has checked
// its lease, or a participant goes down after its vote. The episodes of an [adversary] rarely hit that step, and
// their faults are brief. Nor can saved states bridge the wait, because the age of a timer is in no cell.
//
// So a targeted run branches from an ordinary one. It picks an input or a message of that run, repeats its
// round with a fault at that node (strike.go), and continues until after the fault has ended.
//
// Invariant: the ordinary runs are the same with and without targeted runs. So these have their own random
// generator, and their own engine too, because the cells of an archive depend on when the memo is emptied.
type targeter struct {
	search   *Search        // its archive stays empty
	kinds    [][]strikeKind // see [strikeKinds]
	timeouts []int          // see [clock.Timeouts]
	part     meter.Work     // they get one part in this many of the work
	trail    []footstep     // a buffer for [targeter.retrace]
}

// footstep is a state of a run, with the events of the round that has led to it.
type footstep struct {
	state  rounds.State
	events []rounds.Event
}

const (
	// Targeted runs get a sixteenth of the work, so that they hardly delay the flaws of testdata/flaws.tsv.
	// They get a third if a timeout is longer than most faults of ordinary runs. With a sixteenth,
	// testdata/timeouts/fencing.ded takes six times the work.
	smallPart   = 16
	largePart   = 3
	longTimeout = 8 // rounds
	// They begin after this work, so that a brief search does not compile the program twice.
	targetingStart = meter.Quantum / 4
	// Their engine has this part of the memory of the other.
	targetedMemoryPart = 4

	// calmShare is the share of the targeted runs that have no other fault after theirs.
	calmShare = 0.5
	// briefShare is the share of the faults whose length ignores the timeouts.
	briefShare = 0.25
	// reactionRounds is enough for a few round trips after a timeout.
	reactionRounds = 12
)

// targetsNext reports whether the next run should be a targeted one, because these have had less than their share.
func (s *Search) targetsNext() bool {
	if s.untargeted || s.charged < targetingStart {
		return false
	}
	if s.targeter == nil {
		s.targeter = newTargeter(s)
	}
	t := s.targeter
	return t.kinds != nil && t.search.charged*(t.part-1) < s.charged
}

func newTargeter(parent *Search) *targeter {
	t := &targeter{kinds: strikeKinds(parent.engine), part: smallPart}
	// The complement of the index selects a random stream that no search of a team has.
	t.search = &Search{
		source: parent.source, properties: parent.properties, options: parent.options,
		teamSize: targetedMemoryPart * parent.teamSize,
		random:   rand.New(rand.NewPCG(parent.options.Seed, ^uint64(parent.index))),
	}
	for _, timeout := range clock.Timeouts(parent.source) {
		if timeout >= parent.options.Spec.EFF { // no fault can outlast it
			break
		}
		t.timeouts = append(t.timeouts, timeout)
		if timeout > longTimeout {
			t.part = largePart
		}
	}
	return t
}

// branchFrom makes one targeted run from the latest ordinary run of a search, and records it there.
func (t *targeter) branchFrom(ctx context.Context, parent *Search) *Finding {
	s := t.search
	if s.engine == nil || s.full() {
		_ = s.restart() // it has succeeded for the parent
	}
	s.recovery = parent.recovery
	used := max(s.engine.UsedRules(), parent.engine.UsedRules())
	found := t.run(parent.state.Faults(), parent.state.Time)
	if found == nil {
		parent.count(s, used)
	}
	s.charge(ctx)
	return found
}

// run adds a fault to one of the first rounds of a scenario.
func (t *targeter) run(faults failure.Scenario, last int) *Finding {
	s := t.search
	a, state := s.adversary, &s.state
	script := rounds.NewScript(s.engine, faults)
	s.work += scriptWork * int64(len(faults))
	trail := t.retrace(&unannounced{script, faults}, min(last, lastTime(faults)+freshRun))

	kind := oneOf(s.random, oneOf(s.random, t.kinds...)...)
	round, event, found := drawEvent(s.random, trail, func(before *rounds.State, e rounds.Event) bool {
		return kind.canFollow(s.engine, before, e)
	})
	if !found {
		return nil
	}
	state.Set(&trail[round-1].state)
	a.tactics = oneOf(s.random, viewTactics, pairTactics, shrinkTactics)
	a.resume(&snapshot{state: *state})
	if a.chance(calmShare) {
		a.beginCalm(state)
	}
	strike := newStrike(a, script, kind, event, state, t.drawLength())
	end := min(strike.end+shortRun<<s.random.IntN(3), s.engine.Spec.EOT)
	for state.Time < end {
		if s.overdue() {
			return nil
		}
		if err := strike.advance(state); err != nil || state.Unsafe {
			return s.unsafe(err)
		}
	}
	return s.sampleRecovery()
}

// retrace returns the states of a run up to some time, by time. It stops before a violation or an error.
func (t *targeter) retrace(script rounds.Adversary, last int) []footstep {
	s, trail := t.search, t.trail[:0]
	state := &s.state
	state.Set(&s.start.state)
	for {
		trail = slices.Grow(trail, 1)[:len(trail)+1] // this reuses the buffers of an earlier footstep
		step := &trail[len(trail)-1]
		step.state.Set(state)
		step.events = append(step.events[:0], s.engine.Events()...)
		s.work += snapshotWork
		if state.Time >= last || s.overdue() || s.engine.Advance(state, script) != nil || state.Unsafe {
			t.trail = trail
			return trail
		}
	}
}

// unannounced is a script that reveals each crash and outage as late as possible, so that a run that branches
// from it earlier does not inherit them.
type unannounced struct {
	*rounds.Script
	faults failure.Scenario
}

func (a *unannounced) Interrupt(s *rounds.State) (list []failure.Fault) {
	for _, f := range a.faults {
		begins := f.Time == s.Time && (f.Kind == failure.Pause || f.Kind == failure.Crash)
		losesWrites := f.Kind == failure.Outage && max(f.Time-1, 1) == s.Time
		if begins || losesWrites {
			list = append(list, f)
		}
	}
	return list
}

// drawLength returns the rounds of a fault. Most outlast a timeout, by enough for the other nodes to react and
// for a second timer to expire. Each timeout has a chance in proportion to its length, because the ordinary
// runs cover the short ones.
func (t *targeter) drawLength() int {
	a, total := t.search.adversary, 0
	for _, timeout := range t.timeouts {
		total += timeout
	}
	if total == 0 || a.chance(briefShare) {
		return a.duration()
	}
	i := 0
	for lot := a.random.IntN(total); lot >= t.timeouts[i]; i++ {
		lot -= t.timeouts[i]
	}
	// The timer can have started before the fault.
	least, most := t.timeouts[i]*3/4, 2*t.timeouts[i]+reactionRounds
	return least + a.random.IntN(most-least+1)
}

// drawEvent returns an eligible event of a trail, and the index of its round. Each relation is equally likely, so
// that heartbeats do not crowd out a single vote.
func drawEvent(
	random *rand.Rand, trail []footstep, eligible func(before *rounds.State, e rounds.Event) bool,
) (round int, event rounds.Event, found bool) {
	type class struct {
		relation datalog.RelID
		sent     bool
	}
	type occurrence struct {
		round int
		event rounds.Event
	}
	var classes []class
	occurrences := map[class][]occurrence{}
	for i := 1; i < len(trail); i++ {
		for _, e := range trail[i].events {
			if !eligible(&trail[i-1].state, e) {
				continue
			}
			for _, entry := range e.Tuples.Entries {
				c := class{entry.Relation, e.Sent != nil}
				if occurrences[c] == nil {
					classes = append(classes, c)
				}
				occurrences[c] = append(occurrences[c], occurrence{i, e})
			}
		}
	}
	if classes == nil {
		return 0, event, false
	}
	drawn := oneOf(random, occurrences[oneOf(random, classes...)]...)
	return drawn.round, drawn.event, true
}
