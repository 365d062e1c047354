package laws

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/proof/trusted/sentset"
)

// AbstractionOfTimes is [Abstraction] for programs that compute with times, in runs so long that those get old.
// The floors are often random, because a proof does not trust them.
func AbstractionOfTimes() Law { return abstractionOfTimes(abstractionBug{}) }

func abstractionOfTimes(bug abstractionBug) Law {
	check := func(t *trial) {
		if s := t.load(t.program); s != nil {
			t.checkAbstraction(s, timedLevels, bug)
		}
	}
	evidence := slices.Concat(timingNames[1:], []string{
		"never", "single moves", "old time", "guess", "vague time", "given floors", "order of a link", "several copies",
		"given omit", "given late", "given twice", "given arrive", "given hold", "given outage", "given pause",
		"given clock", "given clock-offset",
	})
	return Law{
		programs: clockedProgram, check: check, share: 1, decides: 0.9, evidence: evidence,
		sample: 60, sampleDecides: 50,
	}
}

var timingNames = []string{
	sentset.Untimed: "untimed", sentset.Clocks: "clocks", sentset.Timeouts: "timeouts", sentset.AllTimers: "all timers",
}

// A level selects an abstract system.
type level struct {
	precision sentset.Precision
	timing    sentset.Timing
}

// timedLevels has each timing with the coarsest and with the finest network.
var timedLevels = []level{
	{sentset.EverSent, sentset.Clocks}, {sentset.CountedRestarts, sentset.Timeouts},
	{sentset.Consumed, sentset.Timeouts}, {sentset.EverSent, sentset.AllTimers}, {sentset.Consumed, sentset.AllTimers},
}

func clockedProgram(r *rand.Rand) *program { return fromClocked(r, randprog.Clocked(r)) }

func fromClocked(r *rand.Rand, generated randprog.ClockedProgram) *program {
	var settings dedalus.Settings
	for word := range strings.FieldsSeq(generated.Settings) {
		key, value, _ := strings.Cut(word, "=")
		must(0, settings.Set(key, value))
	}
	p := &program{nodes: []string{"a", "b"}, spec: failure.Spec{EOT: 9, EFF: pick(r, 5, 8, 8)}}
	settings.Apply(&p.spec)
	return p.withClauses(generated.Clauses...)
}

// drawDense returns a random scenario with more faults than one of [subject.draw].
func (s *subject) drawDense(r *rand.Rand) failure.Scenario {
	sc := s.draw(r)
	for _, f := range slices.Concat(s.draw(r), s.draw(r)) {
		if larger := failure.NewScenario(append(slices.Clip(sc), f)...); s.admits(larger) {
			sc = larger
		}
	}
	return sc
}

// withRandomFloors returns a timed model like another, as a forged certificate could describe it.
func (t *trial) withRandomFloors(p *datalog.Program, m *sentset.Model, o sentset.Options) *sentset.Model {
	o.Floors = m.Times.Floors()
	for _, column := range slices.Sorted(maps.Keys(o.Floors)) {
		o.Floors[column] = min(o.Floors[column]+pick[int64](t.Rand, 0, 0, 1, 2, -1), 0)
	}
	t.checked("given floors")
	return must(sentset.New(p, o))
}

// images returns the tuples of a run with each time replaced by its distance from the present, or by its floor.
func (x *imageSearch) images(r *run, id datalog.RelID, time int) (list [][]datalog.Value) {
	for _, args := range r.tuplesOf(x.model.Program, id, time) {
		image := slices.Clone(args)
		for i, v := range args {
			if floor, isTime := x.model.Times.Floor(sentset.Column{Relation: id, Index: i}); isTime {
				image[i] = datalog.Int(max(v.Number()-int64(time), floor))
				if v.Number()-int64(time) < floor {
					x.trial.checked("old time")
				}
			}
		}
		if !slices.ContainsFunc(list, func(other []datalog.Value) bool { return slices.Equal(other, image) }) {
			list = append(list, image)
		}
	}
	return list
}

// vagueness returns the condition that the system admits that it cannot derive the image of a round.
func vagueness(s *sentset.System) circuit.Lit {
	vague := circuit.False
	if times := s.Model.Times; times != nil {
		for _, f := range s.Tuples(times.Vague) {
			vague = s.Circuit.Or(vague, f.Lit)
		}
	}
	return vague
}

// tickLatches returns the latches of a system with their values after its tick.
func tickLatches(s *sentset.System) []sentset.Latch {
	latches := slices.Clone(s.Latches)
	for i := range latches {
		latches[i].Next = s.Tick.Next[i]
	}
	return latches
}

// growOlder adds the tuples that a tick needs to the universe.
func (x *imageSearch) growOlder(tick *frame) {
	known := len(x.model.Universe)
	state, _ := tick.states(tickLatches(x.system))
	var tuples []sentset.Tuple
	if origin, needed := x.model.FirstOrigin(); needed {
		tuples = append(tuples, origin)
	}
	for i, t := range x.model.Universe[:len(state)] {
		if state[i] {
			tuples = append(tuples, t)
		}
	}
	for _, t := range tuples {
		if older, remains := x.model.AfterTick(t); remains {
			x.model.Add(older)
		}
	}
	if len(x.model.Universe) == known {
		panic("a tick leaves the universe, but adds no tuple")
	}
	x.ground()
}

// recordTimes records which parts of a timed system an image has used.
func (x *imageSearch) recordTimes(image *unrolling) {
	used := func(l circuit.Lit) bool {
		return slices.ContainsFunc(image.frames, func(f *frame) bool { return f.holds(l) })
	}
	for i, l := range x.system.Latches {
		if kind := x.model.Universe[i].Kind; kind == sentset.Behind && used(l.Lit) {
			x.trial.checked("order of a link")
		} else if kind == sentset.Several && used(l.Lit) {
			x.trial.checked("several copies")
		}
	}
	isGuess := func(in sentset.Input) bool {
		return in.Kind == sentset.Takes && x.model.Program.Relations[in.Relation].Purpose == datalog.BranchHelper
	}
	if slices.ContainsFunc(x.system.Inputs, isGuess) {
		x.trial.checked("guess")
	}
	if used(x.vague) {
		x.trial.checked("vague time")
	}
}
