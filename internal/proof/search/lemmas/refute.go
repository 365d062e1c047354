package lemmas

import (
	"context"
	"errors"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// tester evaluates all lemmas on many states at once.
type tester struct {
	cubes    []testedCube
	patterns []int          // those of the cubes
	used     sample.Bits    // the same
	values   []sample.Lanes // by pattern
}

type testedCube struct {
	cube  cube
	lemma *lemma
	index int // in the orbit
}

func newTester(v *vocabulary) tester {
	return tester{used: sample.NewBits(len(v.patterns)), values: make([]sample.Lanes, len(v.patterns))}
}

func (t *tester) add(l *lemma) {
	for i, image := range l.orbit.cubes {
		t.cubes = append(t.cubes, testedCube{image, l, i})
		for _, literal := range image {
			if p := literal.pattern(); !t.used.Has(p) {
				t.used.Add(p)
				t.patterns = append(t.patterns, p)
			}
		}
	}
}

func (p *pattern) lanes(tuples []sample.Lanes) (some sample.Lanes) {
	for _, tuple := range p.tuples {
		some = some.Or(tuples[tuple])
	}
	return some
}

// testStates refutes the lemmas that some states break.
func (s *Search) testStates(tuples []sample.Lanes, live sample.Lanes, sampleOf func(lane int) *sample.Sample) {
	t := &s.tester
	for _, p := range t.patterns {
		t.values[p] = s.vocabulary.patterns[p].lanes(tuples)
	}
	for _, tested := range t.cubes {
		broken := live
		for _, l := range tested.cube {
			broken = broken.And(t.values[l.pattern()].Flip(uint32(l)))
		}
		if broken.Any() && !tested.lemma.refuted {
			s.refuteBy(sampleOf(broken.First()))
		}
	}
	s.work += meter.Work(len(t.patterns)/2 + len(t.cubes)/4)
}

// refuteBy refutes the lemmas that one state breaks.
func (s *Search) refuteBy(refuter *sample.Sample) {
	s.refuters = append(s.refuters, refuter)
	hot := s.evidence.addHot(refuter)
	row := s.evidence.rows[hot]
	for _, tested := range s.tester.cubes {
		holds := slices.ContainsFunc(tested.cube, func(l literal) bool { return !l.holdsIn(row) })
		if l := tested.lemma; !holds && !l.refuted {
			l.refuted, l.obligations = true, nil
			s.solver.withdraw(l)
			s.sower.noteRefuted(l)
			s.recall(l.orbit, tested.index, refuter)
		}
	}
	s.work += meter.Work(len(s.tester.cubes) / 4)
}

// index adds the new samples of the archive to the evidence.
func (s *Search) index() {
	for ; s.indexed < len(s.sampler.Archive); s.indexed++ {
		if next := s.sampler.Archive[s.indexed]; next.State.Within(len(s.vocabulary.universe)) {
			s.pending = append(s.pending, next)
		}
		if batch := s.pending; len(batch) == sample.Width {
			s.testStates(s.evidence.addCold(batch), sample.AllLanes, func(lane int) *sample.Sample { return batch[lane] })
			s.pending = nil
		}
	}
}

// shortRun is the length of the runs that begin near the cube of a lemma.
const shortRun = 16

// run tests the lemmas in some steps of an episode, and a suspect, if there is one, in all.
func (s *Search) run(ctx context.Context, e sample.Episode, suspect *lemma) error {
	s.tester.cubes = slices.DeleteFunc(s.tester.cubes, func(t testedCube) bool { return t.lemma.refuted })
	e.Observe = func(step int, tuples []sample.Lanes, live sample.Lanes) {
		if suspect != nil && !suspect.refuted {
			broken := live
			for _, l := range suspect.cube {
				broken = broken.And(s.vocabulary.patterns[l.pattern()].lanes(tuples).Flip(uint32(l)))
			}
			if broken.Any() {
				s.refuteBy(s.sampler.Snapshot(broken.First()))
			}
		}
		if step == 1 || step%8 == 7 {
			s.testStates(tuples, live, s.sampler.Snapshot)
		}
	}
	err := s.sampler.Run(ctx, e)
	s.index()
	s.charge(ctx)
	return err
}

// testAll runs from the initial state, from rare states, and from those that have refuted lemmas.
func (s *Search) testAll(ctx context.Context) error {
	const recent = 50
	random := &s.sampler.Random
	var starts []*sample.Sample
	for len(starts) < sample.Width {
		starts = append(starts, s.sampler.Rare(), s.sampler.Rare())
		if n := len(s.refuters); n > 0 {
			starts = append(starts, sample.Pick(random, s.refuters), sample.Pick(random, s.refuters[max(n-recent, 0):]))
		}
	}
	if err := s.run(ctx, sample.Episode{Starts: starts, Steps: sample.ResumedSteps}, nil); err != nil {
		return err
	}
	return s.run(ctx, sample.Episode{Starts: s.sampler.Archive[:1], Steps: sample.FreshSteps}, nil)
}

// testOne runs from states that miss the cube of a lemma by one literal. Most runs keep the others.
func (s *Search) testOne(ctx context.Context, suspect *lemma) error {
	e := sample.Episode{Steps: shortRun}
	random := &s.sampler.Random
	for i, l := range suspect.cube {
		p := &s.vocabulary.patterns[l.pattern()]
		keep := sample.Condition{Tuples: p.tuples, Absent: l.negated(), Lanes: sample.AllLanes}
		if !l.negated() || p.Kind != sentset.Sent { // no move takes a message back
			keep.Lanes = random.OneIn(4).Not()
			e.Starts = append(e.Starts, s.satisfying(suspect.cube.without(i), sample.Width/len(suspect.cube))...)
		}
		e.Keep = append(e.Keep, keep)
	}
	if e.Starts == nil {
		return nil
	}
	return s.run(ctx, e, suspect)
}

// satisfying draws some samples that satisfy a cube, and prefers the small ones.
func (s *Search) satisfying(c cube, count int) (list []*sample.Sample) {
	const maxMatches = 4096
	type match struct {
		sample   *sample.Sample
		renaming int
	}
	e, random := s.evidence, &s.sampler.Random
	var matches []match
	for _, t := range []*table{&e.hot, &e.cold} {
		for renaming := 0; renaming < len(e.symmetry.Inverse) && len(matches) < 4*count; renaming++ {
			for i := range e.matches(t, c, renaming, maxMatches) {
				matches = append(matches, match{t.samples[i], e.symmetry.Inverse[renaming]})
			}
		}
	}
	for matches != nil && len(list) < count {
		m, rival := sample.Pick(random, matches), sample.Pick(random, matches)
		if len(rival.sample.State) < len(m.sample.State) {
			m = rival
		}
		list = append(list, e.symmetry.Renamed(m.sample, m.renaming))
	}
	s.work += meter.Work(len(matches)/2 + 8*count)
	return list
}

// follow lets a sample make the move of the solver's counterexample. That violates the property,
// leaves the universe or refutes the lemma.
func (s *Search) follow(ctx context.Context, l *lemma, o *obligation, from *sample.Sample) error {
	if l.seen != nil {
		if refined, err := s.refine(ctx, o, s.withState(from.State)); refined || err != nil {
			return err
		}
		*l.seen, l.refuted = from, true
		return nil
	}
	if o.moves == nil {
		return &sample.Violation{Sample: from}
	}
	next := from.Successor(s.successor(from.State, o.moves))
	if !next.State.Within(len(s.vocabulary.universe)) {
		s.sampler.KeepNovel(next, next.State[len(next.State)-1])
		l.escapes = true
		return nil
	}
	s.refuteBy(next)
	if !l.refuted {
		return errors.New("a sample does not follow a counterexample to induction")
	}
	// The runs have missed this state, so they have probably missed its successors too.
	return s.run(ctx, sample.Episode{Starts: []*sample.Sample{next}, Steps: shortRun}, nil)
}

// successor returns the state after the first possible one of some moves, with the solver's inputs.
func (s *Search) successor(state sample.State, moves []*moveCase) (next sample.State) {
	system := s.gates.system
	values := sample.NewValuation(system, state)
	for _, in := range system.Inputs {
		values.Set(in.Lit, s.solver.holds(in.Lit))
	}
	move := moves[slices.IndexFunc(moves, func(m *moveCase) bool { return values.Holds(m.Guard) })]
	next = values.Next(&move.Move)
	s.work += meter.Work(len(system.Inputs) + 2*len(system.Latches))
	if move.Escapes == circuit.False || !values.Holds(move.Escapes) {
		return next
	}
	// The conditions of single escapes are not restricted to the move. No gate that was evaluated so
	// far reads a trigger.
	for _, i := range triggersOf(system, move.Node) {
		values.Set(system.Inputs[i].Lit, i == move.trigger)
	}
	for _, e := range system.Escapes {
		if (move.Node == sentset.Everyone || move.Node == e.Owner) && values.Holds(e.Lit) {
			next = append(next, s.sampler.Symmetry.Add(e.Tuple))
		}
	}
	slices.Sort(next)
	return next
}
