package decide

import (
	"context"
	"errors"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// searchesOfDelays divides the work of [lateSearch.searchDelays], so that one hard delay leaves work for others.
const searchesOfDelays = 3

// lateSearch looks for the shortest delay under which some invariants fail.
type lateSearch struct {
	stated  failure.Spec   // the user's failure model, without bounds
	classes []*lateClass   // the one that has the run comes first, or else the never invariants
	run     *prove.LateRun // the one with the shortest delay so far, or nil
}

// lateClass has one kind of invariants. The kinds are searched separately, because a proof of safety is often far easier
// than one of progress.
type lateClass struct {
	problem Problem
	proved  int // the longest delay that has a proof, or -1
	// masked means that the class fails for another reason than a late message. Each search would find that again.
	masked bool
}

// newLateSearch prepares the search for the named invariants, or without names for the default one. proved means that
// they hold under the problem's own delay.
func newLateSearch(p Problem, names []string, proved bool) *lateSearch {
	s := &lateSearch{stated: p.unbounded(nil).Spec}
	add := func(names []string) {
		c := &lateClass{problem: p.unbounded(names), proved: -1}
		if proved {
			c.proved = p.Spec.Delay
		}
		s.classes = append(s.classes, c)
	}
	for _, kinds := range [][]implies.Kind{{implies.Never}, {implies.Post, implies.Transient}, {implies.Within}} {
		class := invariantNames(p.Program, func(k implies.Kind) bool { return slices.Contains(kinds, k) })
		class = slices.DeleteFunc(class, func(name string) bool { return !slices.Contains(names, name) })
		if len(class) > 0 {
			add(class)
		}
	}
	if names == nil {
		add(nil)
	}
	return s
}

// searchDelays tries finite delays up to the widest. Each class gets the work that the earlier ones leave.
func (s *lateSearch) searchDelays(ctx context.Context, widest int, work meter.Work) {
	var spent meter.Work
	ctx = meter.Counting(ctx, &spent)
	for _, c := range slices.Clone(s.classes) {
		tried := max(c.proved, s.stated.Delay)
		for spent < work && ctx.Err() == nil && !c.masked {
			spec := s.stated
			spec.Delay = s.delayAfter(tried)
			if spec.Delay <= tried || spec.Delay > widest {
				break
			}
			proof, fails := s.search(ctx, c, spec, min(work-spent, work/searchesOfDelays))
			if proof != nil {
				c.proved = spec.Delay
			}
			tried = spec.Delay
			if fails { // the shorter delays that were undecided are now worth more work
				tried = max(c.proved, s.stated.Delay)
			}
		}
	}
	if s.run != nil && !s.run.Spec.Async {
		s.run.Shortest = !slices.ContainsFunc(s.classes, func(c *lateClass) bool { return c.proved < s.run.Spec.Delay-1 })
	}
}

// delayAfter doubles the distance from the stated delay until a finite one fails, and then bisects.
func (s *lateSearch) delayAfter(tried int) int {
	if s.run != nil && !s.run.Spec.Async {
		return (tried + s.run.Spec.Delay) / 2
	}
	return tried + max(tried-s.stated.Delay, 1)
}

// searchNetworks tries failure models with unbounded delays. The first class gets the given work for each, and the others
// half of it. It returns the proofs under those that add any delay.
func (s *lateSearch) searchNetworks(ctx context.Context, networks []failure.Spec, work meter.Work) (proved []*Answer) {
	for i, c := range slices.Clone(s.classes) {
		for _, spec := range networks {
			if c.masked || ctx.Err() != nil {
				break
			}
			proof, fails := s.search(ctx, c, spec, work/meter.Work(min(i+1, 2)))
			if proof != nil && s.addsAnyDelay(spec) {
				proved = append(proved, proof)
			}
			if fails && !HasDuplicate(s.run.Scenario) { // otherwise a late message may suffice
				return proved
			} else if !fails && implies.EmulatesLinks(spec) { // it has the runs of the others
				break
			}
		}
	}
	return proved
}

// addsAnyDelay reports whether a failure model has any delay, and all faults of the stated one.
func (s *lateSearch) addsAnyDelay(spec failure.Spec) bool {
	keepsFaults := spec.NoLoss == s.stated.NoLoss && spec.Twice == s.stated.Twice
	return implies.EmulatesLinks(spec) || (spec.Reliable && keepsFaults)
}

// search tries a class under one failure model. It returns an answer with a proof, or reports that it has set the run.
func (s *lateSearch) search(ctx context.Context, c *lateClass, spec failure.Spec, work meter.Work) (proof *Answer, fails bool) {
	p := c.problem
	p.Spec = spec
	a, run := p.briefFailure(ctx, work)
	switch {
	case a.WholeProof() != nil:
		return a, false
	case run == nil:
		return nil, false
	case !p.needsLateMessage(ctx, run, s.stated, work) || p.isOnlySlow(ctx, run, work):
		c.masked = true
		return nil, false
	}
	s.run = p.withShortestDelay(ctx, p.withFewerFaults(ctx, run, work), work)
	i := slices.Index(s.classes, c)
	s.classes[0], s.classes[i] = c, s.classes[0]
	return nil, true
}

// briefFailure searches a problem from [Problem.unbounded] for a small run that fails. Both results can be nil.
func (p Problem) briefFailure(ctx context.Context, work meter.Work) (*Answer, *prove.LateRun) {
	if p.Spec.Validate(len(p.Nodes)) != nil {
		return nil, nil
	}
	s := newScheduler(p)
	if !p.Spec.Async { // otherwise a claim may need the recovery time
		s.prover.recovery = SkipRecovery
	}
	a, err := s.searchBriefly(ctx, work)
	if failed, isOfRun := errors.AsType[*Error](err); isOfRun {
		return nil, erroneousRun(failed.Spec, failed.Err)
	} else if err != nil {
		return nil, nil
	}
	v := a.Verdict
	if v == nil || v.Kind != verify.Counterexample {
		return a, nil
	}
	if s.known.found != nil { // a sampled run has been shrunk already
		if minimal := s.minimizer().minimize(ctx); minimal != nil {
			v = minimal
		}
	}
	found := v.Findings[0]
	return nil, &prove.LateRun{Spec: withoutInputs(v.Spec), Scenario: found.Scenario, Violated: found.Violated}
}
