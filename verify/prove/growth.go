package prove

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/induction/sentset"
)

// Each new value of a counter needs a new circuit, and IC3 may never find the long run that reaches it: not in 80 units
// for the generations of a consumer group. So a probe looks for an unbounded counter in a few long random runs.

// probe has a model of its own, whose variables are those that hold in the current state of one run.
type probe struct {
	*model
	runs   []*climb // those that have not ended
	random *rand.Rand
	work   meter.Work
}

// climb is a run in stages. Each stage repeats the last round that raised a counter, because a protocol that has
// settled often stays so. In every other stage, some links fail for the first half and the others never do.
// Generations and lease numbers grow only while one node is cut off, and are compared once it is back.
type climb struct {
	rates            map[inputKind]float64
	state, summit    []variable
	highest          map[column]int64
	cut              map[string]bool // in this stage, by input
	stage, time      int
	stageOfLastRaise int
}

const (
	probeRuns   = 6
	stageRounds = 100
	idleStages  = 4 // a run ends after this many without a new value
)

func (m *model) newProbe() (*probe, error) {
	own, err := newModel(m.source, m.Options)
	if err != nil {
		return nil, err
	}
	own.isProbe = true
	// A timer does not saturate until it counts as growing, so that a run shows how far it gets.
	for _, t := range own.timers {
		if t.compared != nil {
			t.bound = min(max(t.least, int64(m.lastNamed))+m.room()+1, maxTime)
		}
	}
	x := &probe{model: own, random: rand.New(rand.NewPCG(4, 4))}
	for run := range probeRuns {
		rates := map[inputKind]float64{linkInput: 1 - float64(run)/probeRuns, freeInput: 0.5, gapInput: 0.5}
		if m.capsUntilEFF {
			rates[effInput] = 0.1
		}
		x.runs = append(x.runs, &climb{rates: rates, highest: map[column]int64{}, cut: map[string]bool{}})
	}
	return x, nil
}

// probeGrowth continues the probe of a model until that has done some work in all. It returns the error of
// [model.widen] if a counter seems to be unbounded.
func (m *model) probeGrowth(ctx context.Context, work meter.Work) (err error) {
	if m.probe == nil {
		m.probe, err = m.newProbe()
	}
	for x := m.probe; err == nil && len(x.runs) > 0 && x.work < work; {
		run := x.runs[0]
		x.runs = x.runs[1:]
		err = x.advance(meter.Counting(ctx, &x.work), run)
		if run.stage-run.stageOfLastRaise < idleStages {
			x.runs = append(x.runs, run)
		}
	}
	m.probed = m.probed || err != nil || len(m.probe.runs) == 0
	return err
}

// advance adds a round to a run.
func (x *probe) advance(ctx context.Context, run *climb) error {
	x.variables = run.state
	outcome, err := x.stepFixed(ctx, func(in input) bool { return run.draw(in, x.random) })
	if x.raises(run.highest) {
		run.summit, run.stageOfLastRaise = run.state, run.stage
	}
	run.state = x.variables
	run.time++
	if outcome == runEnded || run.time == stageRounds {
		run.stage, run.time = run.stage+1, 0
		clear(run.cut)
		if run.summit != nil {
			run.state = run.summit
		}
	}
	return err
}

func (run *climb) draw(in input, random *rand.Rand) bool {
	if in.kind != linkInput || run.stage%2 == 0 {
		return random.Float64() < run.rates[in.kind]
	}
	if _, known := run.cut[in.name]; !known {
		run.cut[in.name] = random.IntN(3) == 0
	}
	return run.cut[in.name] && run.time < stageRounds/2
}

// raises updates the largest magnitude of each counter, and reports whether the current state has a new one.
func (x *probe) raises(highest map[column]int64) (raised bool) {
	for _, v := range x.variables {
		if v.tuple == nil {
			continue
		}
		for i, value := range v.tuple.Args {
			first, mayGrow := x.growsWith(column{v.tuple.Relation, i})
			if n := max(value.Number(), -value.Number()); mayGrow && n > highest[first] {
				highest[first], raised = n, true
			}
		}
	}
	return raised
}

// growsWith returns the first column of the counter or timer of another, if that can outgrow its domain.
func (m *model) growsWith(c column) (first column, mayGrow bool) {
	if t := m.timerOf(c); t != nil {
		return t.columns[0], t.compared != nil
	}
	for _, k := range m.counters {
		if slices.Contains(k.columns, c) {
			return k.columns[0], true
		}
	}
	return column{}, false
}

// briefProbe is the work in which a probe finds most growing counters.
const briefProbe = meter.Second / 25

// trackedGrowth returns the error of a brief probe, if an abstract system has that counter. The
// system itself would take gigabytes to show the same.
func (m *model) trackedGrowth(ctx context.Context, abstract *sentset.Model) error {
	if m.probed || m.counters == nil {
		return nil
	}
	growth, grows := errors.AsType[*UnsupportedError](m.probeGrowth(ctx, briefProbe))
	if !grows {
		return nil
	}
	if id, declared := m.source.Lookup(growth.Cap); declared && abstract.Tracks(id) {
		return growth
	}
	return nil
}

// probing returns a context for a search, which ends with the error of probeGrowth. Once the search has done more
// than a brief probe would, the probe gets a quarter of its work.
func (m *model) probing(parent context.Context) (context.Context, context.CancelFunc) {
	compares := slices.ContainsFunc(m.timers, func(t *timer) bool { return t.compared != nil || t.relative != nil })
	m.probed = m.probed || (m.counters == nil && !compares && !m.ranksStamps())
	ctx, stop := context.WithCancelCause(parent)
	var total meter.Work
	return meter.With(ctx, func(work meter.Work) {
		meter.Charge(parent, work)
		total += work
		if total < briefProbe || m.probed {
			return
		}
		if growth, grows := errors.AsType[*UnsupportedError](m.probeGrowth(parent, total/4)); grows {
			stop(growth)
		}
	}), func() { stop(nil) }
}
