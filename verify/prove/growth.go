package prove

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/translate"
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
	rates            map[translate.InputKind]float64
	state, summit    []translate.Variable
	highest          map[translate.Column]int64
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
	own, err := newModel(m.Source, m.Options)
	if err != nil {
		return nil, err
	}
	own.isProbe = true
	// A timer does not saturate until it counts as growing, so that a run shows how far it gets.
	for _, t := range own.Timers {
		if t.Compared != nil {
			t.Bound = min(max(t.Least, int64(m.LastNamed))+m.room()+1, translate.MaxTime)
		}
	}
	x := &probe{model: own, random: rand.New(rand.NewPCG(4, 4))}
	for run := range probeRuns {
		rates := map[translate.InputKind]float64{
			translate.LinkInput: 1 - float64(run)/probeRuns, translate.FreeInput: 0.5, translate.GapInput: 0.5,
		}
		if m.capsUntilEFF {
			rates[translate.EffInput] = 0.1
		}
		x.runs = append(x.runs, &climb{rates: rates, highest: map[translate.Column]int64{}, cut: map[string]bool{}})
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
	x.Variables = run.state
	outcome, err := x.stepFixed(ctx, func(in translate.Input) bool { return run.draw(in, x.random) })
	if x.raises(run.highest) {
		run.summit, run.stageOfLastRaise = run.state, run.stage
	}
	run.state = x.Variables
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

func (run *climb) draw(in translate.Input, random *rand.Rand) bool {
	if in.Kind != translate.LinkInput || run.stage%2 == 0 {
		return random.Float64() < run.rates[in.Kind]
	}
	if _, known := run.cut[in.Name]; !known {
		run.cut[in.Name] = random.IntN(3) == 0
	}
	return run.cut[in.Name] && run.time < stageRounds/2
}

// raises updates the largest magnitude of each counter, and reports whether the current state has a new one.
func (x *probe) raises(highest map[translate.Column]int64) (raised bool) {
	for _, v := range x.Variables {
		if v.Tuple == nil {
			continue
		}
		for i, value := range v.Tuple.Args {
			first, mayGrow := x.growsWith(translate.Column{Relation: v.Tuple.Relation, Index: i})
			if n := max(value.Number(), -value.Number()); mayGrow && n > highest[first] {
				highest[first], raised = n, true
			}
		}
	}
	return raised
}

// growsWith returns the first column of the counter or timer of another, if that can outgrow its domain.
func (m *model) growsWith(c translate.Column) (first translate.Column, mayGrow bool) {
	if t := m.TimerOf(c); t != nil {
		return t.Columns[0], t.Compared != nil
	}
	for _, k := range m.Counters {
		if slices.Contains(k.Columns, c) {
			return k.Columns[0], true
		}
	}
	return translate.Column{}, false
}

// briefProbe is the work in which a probe finds most growing counters.
const briefProbe = meter.Second / 25

// trackedGrowth returns the error of a brief probe, if an abstract system has that counter. The
// system itself would take gigabytes to show the same.
func (m *model) trackedGrowth(ctx context.Context, abstract *sentset.Model) error {
	if m.probed || m.Counters == nil {
		return nil
	}
	growth, grows := errors.AsType[*UnsupportedError](m.probeGrowth(ctx, briefProbe))
	if !grows {
		return nil
	}
	if id, declared := m.Source.Lookup(growth.Cap); declared && abstract.Tracks(id) {
		return growth
	}
	return nil
}

// probing returns a context for a search, which ends with the error of probeGrowth. Once the search has done more
// than a brief probe would, the probe gets a quarter of its work.
func (m *model) probing(parent context.Context) (context.Context, context.CancelFunc) {
	mayEscape := func(t *translate.Timer) bool { return t.Compared != nil || t.Relative != nil }
	compares := slices.ContainsFunc(m.Timers, mayEscape)
	m.probed = m.probed || (m.Counters == nil && !compares && !m.RanksStamps())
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
