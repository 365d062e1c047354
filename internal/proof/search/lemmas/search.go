// Package lemmas guesses an inductive invariant of an abstract system.
//
// A lemma forbids a conjunction of patterns (pattern.go). The search assumes all its lemmas, and asks
// a SAT solver for a move that breaks one of them or the property (obligation.go, solver.go). It
// collects the tuples that force that move (lift.go). If a sampled state has them all, the lemma is
// false (refute.go). Otherwise a few of them that no sample has become a new lemma (guess.go).
//
// The proof of a smaller instance can supply the first guesses (seed.go).
//
// Only the lemmas that unsatisfiable cores connect to the property need a proof, and a refuted lemma
// reopens the proofs that used it. The result omits the lemmas that the others imply (essential.go).
// Nothing here is trusted: package check confirms the result.
package lemmas

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/spec/obstacle"
)

// lemma is a guess, or the property, which has no cube.
type lemma struct {
	cube       cube
	orbit      orbit
	assumption cdcl.Literal
	refuted    bool
	seed       *seed // of which it is a form, or nil

	expanded    bool // obligations is set
	obligations []obligation
	// escapes means that a move of the property leaves the universe, so it waits for the next system.
	escapes bool
	// seen points to the sampler's witness if the property is that a watch never holds.
	seen **sample.Sample
	// children counts the lemmas that were guessed for this one. At suspicion it is tested by runs.
	children, suspicion int
	visit               int // the last call of survey that found it needed
}

// Search is the state of a search.
type Search struct {
	// Progress, if set, gets the number of the lemmas that are needed so far, and of those that lack a proof.
	Progress func(lemmas, open int)
	// Overrun, if set, points to the sampler's witness of limit.Overrun. Once there is one, Prove fails with ErrOverrun.
	Overrun **sample.Sample
	// Seeds, if set before the first proof, are its first guesses.
	Seeds Seeds

	sampler    *sample.Sampler
	vocabulary *vocabulary
	evidence   *evidence
	gates      *gates
	solver     *solver
	sower      *sower

	properties []*lemma
	lemmas     []*lemma         // those that are not refuted, and perhaps some that are
	refuters   []*sample.Sample // the states that have refuted lemmas
	indexed    int              // the samples of the archive that the evidence has seen
	pending    []*sample.Sample // those of them that await a full batch
	tester     tester

	guesses, visits int
	work            meter.Work
}

// New returns a search that takes its evidence from a sampler.
func New(sampler *sample.Sampler) *Search { return &Search{sampler: sampler} }

const (
	// firstPatience is the number of episodes without new tuples after which guessing begins.
	firstPatience = 60
	// batch is the number of open lemmas between two surveys.
	batch = 30
	// After this many guesses, random runs test them all.
	testInterval = 100
	// After about this many guesses, a system gets the tuples that were found since it was built.
	groundingInterval = 1000

	maxLemmas  = 30_000
	maxGates   = 4_000_000 // including those of old obligations
	maxGarbage = 30_000
)

// Prove returns an invariant that excludes the violations and escapes of the system. It also excludes
// each of some watches of the sampler, unless that has seen it by then. A later call keeps the
// lemmas. It fails like [sample.Sampler.Explore].
func (s *Search) Prove(ctx context.Context, excluded ...int) (*Invariant, error) {
	patience := firstPatience
	for {
		if err := s.sampler.Explore(ctx, patience); err != nil {
			return nil, err
		}
		if err := s.sampler.Widen(ctx, patience); err != nil {
			return nil, err
		}
		if err := s.rebuild(ctx, excluded); err != nil {
			return nil, err
		}
		if inv, err := s.close(ctx, func() bool { return false }); inv != nil || err != nil {
			return inv, err
		}
		patience = firstPatience / 4
	}
}

// close proves the open lemmas. It returns neither result if it needs a new system, or once it is needless.
func (s *Search) close(ctx context.Context, needless func() bool) (*Invariant, error) {
	tested, due := s.guesses, s.guesses*3/2+groundingInterval
	for !needless() {
		s.sower.sow(ctx)
		needed, open := s.survey()
		if s.Progress != nil {
			s.Progress(len(needed), len(open))
		}
		switch {
		case s.Overrun != nil && *s.Overrun != nil:
			return nil, ErrOverrun
		case s.sampler.Outgrown() && (open == nil || s.guesses > due):
			return nil, nil
		case open == nil:
			return s.conclude(ctx, needed)
		case len(s.lemmas) > maxLemmas || s.gates.system.Circuit.Len() > maxGates:
			return nil, &obstacle.Obstacle{Kind: obstacle.ManyLemmas, Limit: maxLemmas, Count: maxGates}
		}
		if len(open) > 1 { // the goal for stuck states is large, so it waits until the lemmas are stable
			open = slices.DeleteFunc(open, func(l *lemma) bool { return l.seen != nil && l.obligations[0].refine != nil })
		}
		for _, l := range open[:min(batch, len(open))] {
			if err := s.discharge(ctx, l); err != nil {
				return nil, err
			}
		}
		for ; tested+testInterval < s.guesses; tested += testInterval {
			if err := s.testAll(ctx); err != nil {
				return nil, err
			}
		}
		if s.evidence.overheated() {
			s.warmUp()
		}
	}
	return nil, nil
}

// survey returns the lemmas on which the property rests so far, and those that lack a proof, the
// nearest to the property first.
func (s *Search) survey() (needed, open []*lemma) {
	s.visits++
	s.properties = slices.DeleteFunc(s.properties, (*lemma).isSeen)
	needed = slices.Clone(s.properties)
	for i := 0; i < len(needed); i++ {
		l := needed[i]
		proved := l.expanded
		for k := range l.obligations {
			o := &l.obligations[k]
			proved = proved && o.proved
			for _, premise := range o.core {
				proved = proved && !premise.refuted
				if !premise.refuted && premise.visit != s.visits {
					premise.visit, needed = s.visits, append(needed, premise)
				}
			}
		}
		s.work += meter.Work(1 + len(l.obligations)/2)
		if !proved && !l.escapes {
			open = append(open, l)
		}
	}
	return needed[len(s.properties):], open
}

// discharge guesses lemmas until one follows from them, or is refuted.
func (s *Search) discharge(ctx context.Context, l *lemma) error {
	if !l.expanded && !l.refuted {
		l.expanded, l.obligations = true, s.gates.preserving(l.cube)
	}
	if s.solver.garbage > maxGarbage {
		s.resetSolver()
	}
	var open []*obligation
	for i := range l.obligations {
		if o := &l.obligations[i]; !o.holds() {
			open = append(open, o)
		}
	}
	s.solver.focus(open)
	for _, o := range open {
		for !l.refuted && !l.escapes && !o.holds() {
			s.charge(ctx)
			err := s.solver.prove(ctx, o)
			if err == nil && !o.proved {
				err = s.block(ctx, l, o)
			}
			if err != nil {
				return err
			}
		}
	}
	return context.Cause(ctx)
}

// block excludes the solver's counterexample to an obligation, unless a sample can make its move.
func (s *Search) block(ctx context.Context, l *lemma, o *obligation) error {
	if refined, err := s.refine(ctx, o, s.solver.holds); refined || err != nil {
		return err
	}
	e := s.evidence
	cause := e.rarestFirst(s.solver.lift(o.goal, l.cube))
	if w := e.witness(cause); w != unseen {
		return s.follow(ctx, l, o, e.hot.samples[w])
	}
	c := e.guess(s.vocabulary.row(s.solver.state()), cause)
	// A false lemma needs ever more long ones, so it pays to test it first.
	if l.cube != nil && len(c) > 2 && l.children >= l.suspicion {
		l.suspicion = 2*l.children + 4
		if err := s.testOne(ctx, l); err != nil || l.refuted || e.witness(c) != unseen {
			return err
		}
	}
	guess := &lemma{cube: c, orbit: s.orbitOf(c)}
	if guess.orbit.origins != nil && s.isRefuted(guess.orbit) {
		return nil // the next guess has that sample as evidence
	}
	l.children++
	s.guesses++
	s.adopt(guess)
	return nil
}

func (s *Search) adopt(l *lemma) {
	s.lemmas = append(s.lemmas, l)
	s.solver.assume(l)
	s.tester.add(l)
}

// resetSolver drops the refuted lemmas, and the gates of old goals.
func (s *Search) resetSolver() {
	old := s.lemmas
	s.lemmas, s.solver, s.tester = nil, newSolver(s.gates), newTester(s.vocabulary)
	for _, l := range old {
		if !l.refuted {
			s.adopt(l)
		}
	}
}

// rebuild takes over the sampler's system. The lemmas stay, but need new proofs.
func (s *Search) rebuild(ctx context.Context, excluded []int) error {
	system, oldLemmas, oldVocabulary := s.sampler.System, s.lemmas, s.vocabulary
	moves, err := splitMoves(ctx, system)
	if err != nil {
		return err
	}
	if s.gates != nil && s.gates.system.Joint != system.Joint {
		s.refuters = nil // as the sampler has dropped its own samples
	}
	v := newVocabulary(system, s.sampler.Symmetry)
	s.vocabulary, s.evidence = v, newEvidence(v, s.sampler.Symmetry)
	s.gates = &gates{
		system: system, vocabulary: v, moves: moves,
		current: make([]circuit.Lit, len(v.patterns)), next: make([][]circuit.Lit, len(v.patterns)),
	}
	s.lemmas, s.indexed, s.pending = nil, 0, nil
	s.resetSolver()
	s.index()
	s.warmUp()
	for _, l := range oldLemmas {
		if l.refuted {
			continue
		}
		if c, found := v.translate(l.cube, oldVocabulary); found && s.evidence.witness(c) == unseen {
			s.adopt(&lemma{cube: c, orbit: s.orbitOf(c), seed: l.seed, children: l.children, suspicion: l.suspicion})
		}
		s.charge(ctx)
	}
	s.sower = s.newSower()

	obligations := s.gates.confining()
	for _, violation := range system.Violations {
		obligations = append(obligations, obligation{goal: []circuit.Lit{violation}})
	}
	s.properties = nil
	for i := range obligations {
		s.properties = append(s.properties, &lemma{expanded: true, obligations: obligations[i : i+1]})
	}
	for _, watch := range excluded {
		unseen := []obligation{{goal: []circuit.Lit{s.sampler.Watched[watch]}}}
		s.properties = append(s.properties, &lemma{expanded: true, obligations: unseen, seen: &s.sampler.Seen[watch]})
	}
	return context.Cause(ctx)
}

// warmUp replaces the hot samples by the initial state, random samples and the latest refuters.
func (s *Search) warmUp() {
	const randomSamples = 1500
	e := s.evidence
	e.coolDown()
	e.addHot(s.sampler.Archive[0])
	for range min(randomSamples, len(e.cold.samples)) {
		e.addHot(sample.Pick(&s.sampler.Random, e.cold.samples))
	}
	room := 2 * maxHotBytes / max(len(s.vocabulary.patterns), 4096)
	s.refuters = slices.Delete(s.refuters, 0, max(len(s.refuters)-room, 0))
	for _, r := range slices.Concat(s.pending, s.refuters) {
		e.addHot(r)
	}
}

func (s *Search) charge(ctx context.Context) {
	meter.Charge(ctx, s.work+s.vocabulary.work+s.evidence.work+s.gates.work)
	s.work, s.vocabulary.work, s.evidence.work, s.gates.work = 0, 0, 0, 0
}
