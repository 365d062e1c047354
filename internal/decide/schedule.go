package decide

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"molly/internal/spec/switches"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/verify"
)

// scheduler lets the searches of one problem take turns. They never run at the same time, and know
// of each other only through their findings. Only the scheduler knows them all.
type scheduler struct {
	problem *setup
	known   *findings
	budget  *budget
	status  *status

	// The searches whose state outlasts the turns.
	deepening *deepening // it certifies the bounds of the answer
	prover    *prover
	guide     *guide
	stored    *Stored // may be nil

	plan     plan
	running  []engine // those of the plan that apply
	work     map[search]*meter.Work
	active   map[search]bool               // those that have not ended
	attempts map[search]*portfolio.Attempt // the current one of each search for proofs
	awaited  map[search]growthNews         // what a search for scopes knew when it last found no value to limit
	timed    bool                          // the context has a deadline
	start    time.Time
	provedAt meter.Work      // the work of the exact searches when a proof lacked only its recovery time
	early    *verify.Verdict // a counterexample that was shrunk before the timeout, or nil

	prospects *prospects // nil unless a search ends once it has none; see [Further]
}

// An engine is a search with the rules for its turns.
type engine struct {
	name     search
	applies  bool
	run      func(context.Context)
	share    func() meter.Work // the length of its next turn
	needless func() bool       // ends it early
	account  *meter.Work       // counts its work
}

func newScheduler(p Problem) *scheduler {
	problem := newSetup(p)
	known := newFindings(problem)
	s := &scheduler{problem: problem, known: known, budget: &budget{}, status: &status{known: known}}
	s.deepening = newDeepening(problem, known, s.status)
	s.prover = &prover{problem: problem, known: known, recovers: s.limitToRecovery}
	s.guide = &guide{problem: problem, known: known}
	s.attempts = map[search]*portfolio.Attempt{}
	for _, name := range proofSearches {
		s.attempts[name] = &portfolio.Attempt{InTrial: true, Discarded: p.discardsProofs}
	}
	return s
}

// race lets the searches of a plan take turns.
func (s *scheduler) race(ctx context.Context, effort meter.Work, searches plan) {
	s.plan, s.work, s.active = searches, map[search]*meter.Work{}, map[search]bool{}
	s.awaited = map[search]growthNews{}
	s.budget.effort, s.guide.effort = effort, effort
	s.budget.turns = meter.NewBudget(cmp.Or(s.budget.shortened, s.budget.turnsWork()))
	s.start = time.Now()
	_, s.timed = ctx.Deadline()
	var tasks []meter.Task
	for _, e := range s.engines() {
		s.work[e.name] = new(meter.Work)
		if e.applies && searches.has(e.name) && !e.name.isOff(switches.Of(ctx)) {
			s.running = append(s.running, e)
			s.active[e.name] = true
			tasks = append(tasks, meter.Task{Share: e.share, Run: func(turn context.Context) bool { return s.run(turn, e) }})
		}
	}
	if !s.adoptStored(ctx) {
		meter.Interleave(s.status.publishingShare(ctx, s.budget), tasks...)
		if s.active[s.running[0].name] { // the context had ended before its first turn, and it reports that limit
			tasks[0].Run(ctx)
		}
	}
	s.known.endTurns(cmp.Or(context.Cause(ctx), meter.ErrExhausted))
}

// run runs one search, and reports whether the others are now unnecessary.
func (s *scheduler) run(ctx context.Context, e engine) (decisive bool) {
	ctx = meter.Counting(meter.Counting(ctx, e.account), s.work[e.name])
	if e.name != boundedSearch {
		limited, cancel := s.budget.turns.LimitWithOverdraft(ctx, func() meter.Work { return s.overtime(e.name) })
		defer cancel()
		ctx = limited
	}
	if s.prospects != nil {
		hopeful, cancel := s.whileHopeful(ctx, e.name)
		defer cancel()
		ctx = hopeful
	}
	if !e.needless() {
		needed, cancel := until(ctx, e.needless)
		defer cancel()
		traced, end := worktrace.Begin(needed, string(e.name))
		e.run(traced)
		end()
	}
	s.active[e.name] = false
	s.status.report()
	// The counterexample of a run stands once no exact search can offer a minimal one.
	unrivaled := s.problem.IsOpen() && s.known.simulated != nil && !s.exactSearchesRun()
	return s.known.decided() || unrivaled
}

// overtime returns the work for which a search may continue after the turns. A proof that has only its check left
// may finish, and the first scope has its trial even if the whole proof has kept it waiting.
func (s *scheduler) overtime(name search) meter.Work {
	allowed := s.budget.effort / overtimePart
	untried := name == scopeProofs && s.known.scope == nil && *s.work[name] < allowed
	finishes := proofSearches.has(name) && s.promises(name, portfolio.Finishing)
	switch {
	case s.known.recovers, s.known.simulated != nil: // the turns have been cut short on purpose
	case name == wholeProof && s.seeksProgress(): // only it can give a pass, which needs few of the later searches
		return 2 * allowed
	case untried, finishes:
		return allowed
	}
	return 0
}

// exactSearchesRun reports whether a search that can support a pass under open bounds is active.
func (s *scheduler) exactSearchesRun() bool {
	return slices.ContainsFunc(s.running, func(e engine) bool { return e.account == &s.budget.exact && s.active[e.name] })
}

// forecast returns the work that a search with some share can still expect.
func (s *scheduler) forecast(share func() meter.Work) func() forecast {
	return func() forecast {
		var all meter.Work
		for _, e := range s.running {
			if s.active[e.name] {
				all += e.share()
			}
		}
		left := s.budget.turns.Left()
		f := forecast{likely: left / max(all, 1) * share(), most: math.MaxInt64}
		if s.budget.hard() && s.guide.applies() { // they can use what this search leaves
			f.most = max(f.likely, left/2)
		}
		return f
	}
}

// limitToRecovery is called once a proof lacks only its recovery time.
func (s *scheduler) limitToRecovery() {
	s.provedAt = s.budget.exact
	if s.needsWitness() {
		s.prover.recovery = FullRecovery
	}
	s.budget.turns.Lower(s.prover.recovery.work(s.budget.effort))
	s.status.announce(SearchingRecovery)
}

// needsWitness reports whether a bounded search may have to witness a claim within the given bound.
func (s *scheduler) needsWitness() bool {
	return !s.problem.OpenEFF && s.problem.Program.Claims() != nil
}

func (s *scheduler) searchGiven(ctx context.Context) {
	overdue := func() bool { return s.problem.NoMinimize || s.budget.given > s.budget.effort/runsPart }
	searchGiven(ctx, s.problem, s.known, s.status, overdue)
}

func (s *scheduler) deepen(ctx context.Context) { s.deepening.run(ctx, s.forecast(s.deepeningShare)) }

func (s *scheduler) deepenSafety(ctx context.Context) {
	deepenSafety(ctx, s.problem, s.known, s.forecast(s.substituteShare))
}

func (s *scheduler) proveWhole(ctx context.Context) {
	s.prover.run(ctx, s.attempts[wholeProof])
}

func (s *scheduler) proveSafety(ctx context.Context) {
	s.status.announce("proving safety")
	proveSafety(ctx, s.problem, s.known, s.attempts[safetyProof], s.attempts[wholeProof])
}

// proveScopes returns a search for scopes. If it finds no value to limit, it tries again whenever the proofs of the
// spec as written have learned more about growing values.
func (s *scheduler) proveScopes(name search, share func() meter.Work) func(context.Context) {
	return func(ctx context.Context) {
		prover := &scopeProver{problem: s.problem, known: s.known, status: s.status, forecast: s.forecast(share)}
		prover.brief, prover.progress = s.budget.effort/partialPart, name == recoveryScopes
		prover.whole, prover.outgrown = s.attempts[wholeProof], s.outgrown
		prover.trial = s.budget.effort / runsPart
		prover.attempt = s.attempts[name]
		for ctx.Err() == nil {
			news := s.growthNews()
			if limited := prover.run(ctx); limited || news.final() {
				return
			}
			s.awaited[name] = news
			meter.Yield(ctx)
		}
	}
}

// growthNews has the events after which there can be a new value to limit.
type growthNews struct{ outgrown, wholeRuns, safetyRuns bool }

func (n growthNews) final() bool { return !n.wholeRuns && !n.safetyRuns }

func (s *scheduler) growthNews() growthNews {
	return growthNews{s.outgrown(), s.active[wholeProof], s.active[safetyProof]}
}

func (s *scheduler) awaitsLimits(name search) bool {
	news, awaits := s.awaited[name]
	return awaits && news == s.growthNews()
}

func (s *scheduler) searchDeep(ctx context.Context) {
	searchDeep(ctx, s.problem, s.known, s.deepening.last)
}

// sampling returns a search of runs. After its counterexample, the exact searches get a little longer
// to find a minimal one.
func (s *scheduler) sampling(search func(context.Context) (found bool)) func(context.Context) {
	return func(ctx context.Context) {
		found := search(ctx)
		switch {
		case !found, s.known.decided():
		case s.problem.IsOpen():
			s.budget.turns.Lower(s.budget.effort/gracePart - s.budget.exact)
		case s.known.limit == nil: // the exact search may continue until a timeout, which leaves no time to shrink
			early, err := s.minimizer().simulatedVerdict(ctx)
			s.early = early
			s.known.fail(err)
		}
	}
}
