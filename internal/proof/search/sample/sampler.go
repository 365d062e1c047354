// Package sample finds reachable states of an abstract system, and the tuples that they need.
//
// It simulates many random runs at once (episode.go, adversary.go), and continues from the states
// that were the first to have some pair of literals (archive.go). No proof trusts it.
package sample

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// The limits on a system. Larger ones take longer than anybody waits.
const (
	maxNodes  = 32
	maxTuples = 4096
	maxGates  = 400_000
)

// ErrTooLarge matches the error for a system that exceeds a limit, usually because its values
// grow without bound.
var ErrTooLarge = obstacle.AbstractGrowth.New()

// Violation reports a reachable state that has a violation under some inputs.
type Violation struct{ Sample *Sample }

func (*Violation) Error() string { return "the abstract system has a violation" }

// Watch returns a condition on a round.
type Watch func(*sentset.System) circuit.Lit

// Options configure a sampler.
type Options struct {
	Symmetry  Guess // the boldest that it may make
	MaxValues int   // of the integers in one column
	Watches   []Watch
	Seed      uint64
}

// Sampler has the samples of one model.
type Sampler struct {
	// System can lack the latest tuples of the universe; see [Sampler.Outgrown].
	System   *sentset.System
	Symmetry *Symmetry
	Guessed  Guess // the boldest one that has found a class
	// Archive begins with the initial state, and only grows while the system stays the same.
	Archive []*Sample
	// Watched has the condition of each watch, and Seen a state in which it can hold, or nil.
	Watched []circuit.Lit
	Seen    []*Sample
	Random  Random

	model     *sentset.Model
	options   Options
	novelty   novelty
	bytes     int  // of the archive
	consulted bool // see [Sampler.Widen]

	simulator        simulator
	violated, escape circuit.Lit
	runs             [Width]run
	adversary        adversary
}

// New returns a sampler for a model with an empty universe.
func New(ctx context.Context, m *sentset.Model, o Options) (*Sampler, error) {
	if len(m.Nodes) > maxNodes {
		return nil, obstacle.ManyNodes.Above(maxNodes)
	}
	s := &Sampler{model: m, options: o, Archive: []*Sample{{}}, Seen: make([]*Sample, len(o.Watches)), Random: Random(o.Seed)}
	if err := s.ground(ctx); err != nil {
		return nil, err
	}
	var found classes
	if o.Symmetry >= FromRules {
		found = classesOfRules(s.System)
	}
	s.Symmetry = newSymmetry(m, found)
	if len(found) > 0 {
		s.Guessed = FromRules
	}
	if origin, needed := m.FirstOrigin(); needed && m.Timing == sentset.Clocks {
		second, _ := m.AfterTick(origin)
		s.Symmetry.Add(second)
	}
	return s, nil
}

// Outgrown reports whether the universe has tuples that the system lacks.
func (s *Sampler) Outgrown() bool { return len(s.model.Universe) > len(s.System.Latches) }

func (s *Sampler) ground(ctx context.Context) error {
	if err := s.checkSize(); err != nil {
		return err
	}
	system, err := s.model.Ground(ctx)
	if err != nil {
		return err
	}
	if system.Circuit.Len() > maxGates {
		return obstacle.AbstractGrowth.Because(obstacle.ManyGates.Above(maxGates))
	}
	if s.System != nil && system.Joint && !s.System.Joint { // the samples have let nodes fall behind
		s.forget()
	}
	s.System, s.Watched = system, nil
	for _, watch := range s.options.Watches {
		s.Watched = append(s.Watched, watch(system))
	}
	whole := system.Move(sentset.Everyone)
	s.violated, s.escape = system.Circuit.Or(system.Violations...), whole.Escapes
	roots := append(append(whole.Next, s.violated, s.escape), system.Allowed...)
	for _, e := range system.Escapes {
		roots = append(roots, e.Lit)
	}
	if system.Tick != nil {
		roots = append(roots, system.Tick.Next...)
	}
	s.simulator = newSimulator(system.Circuit, append(roots, s.Watched...))
	s.novelty.grow(len(system.Latches))
	s.adversary.prepare(s)
	meter.Charge(ctx, meter.Work(system.Circuit.Len()))
	return nil
}

// forget drops all samples.
func (s *Sampler) forget() {
	s.Archive, s.novelty, s.bytes = []*Sample{{}}, novelty{}, 0
	clear(s.Seen)
}

func (s *Sampler) checkSize() error {
	if len(s.model.Universe) > maxTuples {
		return obstacle.AbstractGrowth.Because(obstacle.ManyTuples.Above(maxTuples))
	}
	values := map[sentset.Column]map[int64]bool{}
	for _, t := range s.model.Universe {
		for i, v := range s.columns(t) {
			column := sentset.Column{Relation: t.Relation, Index: i}
			if _, isTime := s.model.Times.Floor(column); v.Type() != datalog.Integer || isTime || isAge(s.model, t) {
				continue
			}
			if values[column] == nil {
				values[column] = map[int64]bool{}
			}
			values[column][v.Number()] = true
			if len(values[column]) > s.options.MaxValues {
				name := s.model.Program.SourceName(t.Relation)
				return obstacle.AbstractGrowth.Because(&obstacle.Obstacle{
					Kind: obstacle.ManyIntegers, Relations: []string{name}, Limit: int64(s.options.MaxValues),
				})
			}
		}
	}
	return nil
}

// columns returns the values of a tuple that the rules have computed.
func (s *Sampler) columns(t sentset.Tuple) []datalog.Value {
	switch t.Kind {
	case sentset.Stored:
		return t.Args
	case sentset.Sent, sentset.Copies:
		return s.model.Payload(t)
	}
	return nil
}

// The steps of the runs that begin in a saved state, and of those that begin in the initial state.
const (
	ResumedSteps = 48
	FreshSteps   = 128
)

// Explore runs episodes until a number of them in a row have hardly added to the universe, or
// fewer if that is small. The system then has all of it.
//
// The error is a *Violation, ErrTooLarge, or that of grounding.
func (s *Sampler) Explore(ctx context.Context, patience int) error {
	for quiet, n := 0, 0; quiet < min(patience, 2+len(s.model.Universe)/8); quiet, n = quiet+1, n+1 {
		// Grounding a large system costs as much as several episodes.
		if tuples := len(s.System.Latches); s.Outgrown() && n%(1+tuples/300) == 0 {
			if 200*(len(s.model.Universe)-tuples) > tuples {
				quiet = 0
			}
			if err := s.ground(ctx); err != nil {
				return err
			}
		}
		e := Episode{Starts: s.Archive[:1], Steps: FreshSteps}
		if n%3 != 2 || quiet <= 5 {
			e = Episode{Steps: ResumedSteps}
			for range Width {
				e.Starts = append(e.Starts, s.Rare())
			}
		}
		if err := s.Run(ctx, e); err != nil {
			return err
		}
	}
	if s.Outgrown() {
		return s.ground(ctx)
	}
	return nil
}
