// Package guided searches for deep bugs with short random runs from saved states.
//
// A bug in a full-size protocol needs a chain of unlikely phases, such as three elections with a partly
// replicated entry after each. Independent runs must hit the whole chain at once. This search saves each
// state that is new in some respect (views.go, pairs.go), and continues from the rare ones (adversary.go),
// so it finds one link at a time. Targeted runs branch from those runs, with a fault that directly follows an
// input or a message, and can outlast a timeout (targeted.go). Several such searches run in parallel
// (team.go). The violating run is then shortened (shrink.go).
//
// The result depends only on the arguments and the work. It never supports a pass.
package guided

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"

	"molly/internal/spec/switches"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/internal/runs/rounds"
	"molly/verify"
)

// Options has Spec, Nodes, Outcomes and Seed. An open bound of Spec is the largest that faults and
// inputs may need.
type Options struct {
	verify.Options
	OpenEOT, OpenEFF bool
	OnlyNever        bool // ignore pre and post
	Pairs            bool // save states by pairs of atoms instead of by views
}

// Finding is a run that seems to violate an invariant, or to have an error. The caller must confirm it.
type Finding struct {
	Faults   failure.Scenario
	EOT, EFF int
	// Waits means that the run still lacks a tuple of post, long after the faults. It may only be slow.
	Waits bool
	// Err has ended the run. It is an overflow, or a limit of the engine.
	Err error
}

// Search is the state of a search on one core.
type Search struct {
	// Shortened, if set, receives the best finding after each pass of [Search.Shrink] that has shortened it.
	Shortened func(Finding)
	// FruitlessWork is the work without a shorter run after which Shrink gives up, if that is more than one pass.
	FruitlessWork meter.Work

	Runs    int // without a finding, or to shrink one
	longest int // the rounds of the longest run, from time 1
	// examples has runs without a violation that together fire the rules that all such runs have fired.
	examples []Finding
	index    int              // in its team
	teamSize int              // the searches that share the memory
	routes   map[string]route // see [lenient]

	source     *datalog.Program
	properties []datalog.RelID
	options    Options
	engine     *rounds.Engine
	random     *rand.Rand
	adversary  *adversary
	archive    archive
	recovery   recovery
	targeter   *targeter // nil until it is needed
	untargeted bool      // there are no targeted runs
	branches   bool      // the next run is a targeted one, from state
	start      snapshot
	state      rounds.State // of the current run
	horizon    int          // runs end at this time

	work    meter.Work // apart from that of the engine and the archive
	charged meter.Work
}

const (
	// A run from a saved state has this many rounds, or twice or four times as many.
	shortRun = 5
	// freshRun is the length of the few runs that begin at time 1.
	freshRun   = 48
	freshShare = 0.02
	// eventCost is the cost of an input, a crash or a pause, in rounds.
	eventCost = 3

	runWork      = 40
	snapshotWork = 20
	scriptWork   = 8 // for each fault
)

// New fails with [rounds.ErrUnsupported] if the engine can evaluate no invariant of the program.
func New(source *datalog.Program, o Options) (*Search, error) { return newSearch(source, o, 0, 1) }

func newSearch(source *datalog.Program, o Options, index, teamSize int) (*Search, error) {
	s := &Search{
		source: source, options: o, index: index, teamSize: teamSize, horizon: math.MaxInt,
		random: rand.New(rand.NewPCG(o.Seed, uint64(index))),
	}
	s.properties = []datalog.RelID{source.Never}
	if source.HasInvariant() && o.Outcomes == verify.AllRuns && !o.OnlyNever {
		s.properties = append(s.properties, source.Pre, source.Post)
		s.recovery = newRecovery(source)
	} else if source.Never == datalog.NoRelation {
		return nil, rounds.ErrUnsupported
	}
	if err := s.restart(); err != nil {
		return nil, err
	}
	return s, nil
}

// restart frees all states and values. The random generator continues, so the following runs are new.
func (s *Search) restart() error {
	e, err := rounds.New(s.source, s.options.Nodes, s.options.Spec, s.properties...)
	if err != nil {
		return err
	}
	if s.engine != nil {
		s.work += s.engine.Work()
	}
	e.MemoBytes = min(e.MemoBytes, maxMemoBytes/s.teamSize)
	e.MaxStepWork = maxStepWork
	s.engine = e
	s.routes = map[string]route{}
	s.adversary = newAdversary(e, s.random)
	s.clearArchive()
	s.start.state.Set(e.Start())
	return nil
}

func (s *Search) clearArchive() {
	if s.archive != nil {
		s.work += s.archive.usage().work
	}
	if s.options.Pairs {
		s.adversary.tactics = pairTactics
		s.archive = newPairs(newAtoms(s.engine, s.properties), s.random)
	} else {
		s.adversary.tactics = viewTactics
		s.archive = newViews(newAbstraction(s.engine, s.properties), s.random)
	}
}

// The archive limits the number of states. These limits bound the memory of a whole team if states
// are large, or keep having new values.
const (
	maxMemoBytes   = 64 << 20
	maxSavedTuples = 1 << 23
	maxValues      = 1 << 19
)

func (s *Search) full() bool {
	used := s.archive.usage()
	share := max(s.teamSize, 2)
	return used.tuples > maxSavedTuples/share || s.engine.Values()+used.values > maxValues/share
}

// Next continues the search until it has a finding. It returns nil if the context ends first.
func (s *Search) Next(ctx context.Context) (found *Finding) {
	for found == nil && ctx.Err() == nil {
		if s.branches {
			s.branches = false
			found = s.targeter.branchFrom(ctx, s)
			continue
		}
		if s.full() {
			_ = s.restart() // it has succeeded before
		}
		used := s.engine.UsedRules()
		if found = s.run(); found == nil {
			s.count(s, used)
		}
		s.charge(ctx)
		s.branches = found == nil && s.targetsNext() && !switches.Of(ctx).TargetedRuns
	}
	return found
}

// Visit saves the states of a run without a violation, so that later runs can continue from them.
func (s *Search) Visit(ctx context.Context, run Finding) {
	s.replay(run, run.EOT, leeway{}, s.save)
	s.charge(ctx)
}

// maxExamples limits the examples, which each restart adds again.
const maxExamples = 256

// count records the latest run of this search or of its targeter, which has no finding. The run becomes an
// example if more than the given number of rules have fired on that engine by now.
func (s *Search) count(runner *Search, used int) {
	s.Runs++
	s.longest = max(s.longest, runner.state.Time)
	if runner.engine.UsedRules() <= used || len(s.examples) == maxExamples {
		return
	}
	example := *runner.unsafe(nil)
	if s.options.OpenEOT {
		example.EOT++ // for the @next and @async rules of its last round
	}
	s.examples = append(s.examples, example)
}

func (s *Search) uncharged() meter.Work {
	return s.work + s.engine.Work() + s.archive.usage().work - s.charged
}

func (s *Search) charge(ctx context.Context) {
	s.work += runWork
	work := s.uncharged()
	s.charged += work
	meter.Charge(ctx, work+work/4) // the tables of a full-size protocol outgrow the processor's caches
}

// maxStepWork ends a run within a step. It is more than a whole run may take, because a step that
// finishes is memoized, and the next run gets further.
const maxStepWork = meter.Second / 4

// overdue reports whether the current run must be abandoned, because it takes too long to stay unmetered.
func (s *Search) overdue() bool { return s.uncharged() > meter.Second/10 }

func costOf(s *rounds.State) int { return s.Time + eventCost*s.Events }

// run continues one saved state.
func (s *Search) run() *Finding {
	from, left := s.archive.pick(), shortRun<<s.random.IntN(3)
	themed := s.adversary.chance(s.adversary.freshThemes)
	if from == nil || themed || s.adversary.chance(freshShare) {
		from, left = &s.start, freshRun
	} else if s.adversary.chance(s.adversary.laterThemes) {
		themed, left = true, 4*shortRun
	}
	state := &s.state
	state.Set(&from.state)
	s.archive.resume(from)
	s.adversary.resume(from)
	if themed {
		s.adversary.beginTheme(state)
	}
	for ; left > 0 && state.Time < s.engine.Spec.EOT; left-- {
		if state.Time >= s.horizon || s.overdue() {
			return nil
		}
		if err := s.adversary.advance(state); err != nil || state.Unsafe {
			return s.unsafe(err)
		}
		if state.Time == 1 {
			s.start.memory.offered = s.adversary.offered
		}
		left = max(left, s.save())
	}
	return s.sampleRecovery()
}

// save offers the current state to the archive.
func (s *Search) save() (sequel int) {
	var saved *snapshot
	return s.archive.offer(&s.state, func() *snapshot {
		if saved == nil {
			saved = &snapshot{memory: s.adversary.memory, tuples: s.state.Tuples()}
			saved.state.Set(&s.state)
			s.work += snapshotWork
		}
		return saved
	})
}

// unsafe returns the finding of a run that has ended with a tuple of never, or with an error. A run that
// was abandoned within a step has none.
func (s *Search) unsafe(err error) *Finding {
	if errors.Is(err, rounds.ErrLongStep) {
		return nil
	}
	f := &Finding{Faults: s.state.Faults(), EOT: s.state.Time, EFF: s.options.Spec.EFF, Err: err}
	if s.options.OpenEFF {
		f.EFF = max(random.NeedsEFF(f.Faults), 1)
	}
	if err != nil {
		f.EOT++ // the last round of package eval does not apply the @next and @async rules
	}
	f.EOT = max(f.EOT, f.EFF, lastTime(f.Faults))
	if !s.options.OpenEOT {
		f.EOT = s.options.Spec.EOT
	}
	return f
}

func lastTime(sc failure.Scenario) int {
	if len(sc) == 0 {
		return 0
	}
	return sc[len(sc)-1].Time
}
