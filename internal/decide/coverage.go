package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/clause"
	"molly/verify"
)

// Coverage qualifies an answer that has neither a proof nor a counterexample.
type Coverage struct {
	Results []Result // one for each invariant that the program states
	// The random and guided runs have fired Fired of the Rules that the failure model and the constants enable.
	// Both are 0 if the runs add nothing to the certified bounds.
	Fired, Rules int
	// Unguided is why those runs include no guided ones, or nil.
	Unguided error
	// Unfinished is the limit that has ended the search for [Answer.OutOfReach], or nil.
	Unfinished error
	// SafetyFurther is set if the never invariants are proved, or hold under larger bounds than the
	// certified ones. A statement about those bounds then does not apply to every search.
	SafetyFurther bool
	// OnlyInProgress lists the rules of [Answer.OutOfReach] that a proof or a finished search of the
	// never invariants covers, or may cover.
	OnlyInProgress []*datalog.Rule
	// Witnesses reach claims that the certified bounds do not.
	Witnesses []Witness
	// Closest is the unfinished proof that is most likely to succeed with more work, or nil.
	Closest *Theorem
	// TooSmall is a smaller instance whose proof does not count, because it leaves a property unexercised. It is nil
	// if another one is proved.
	TooSmall *Theorem
	// Outgrown means that a prover has given up on values that keep growing.
	Outgrown bool
}

// Coverage returns the zero Coverage for a proof, a counterexample or a nil answer.
func (a *Answer) Coverage() Coverage {
	if a == nil {
		return Coverage{}
	}
	return a.coverage
}

// Strength is the kind of evidence for one invariant.
type Strength string

// The strengths, strongest first.
const (
	Proved      Strength = "proved"    // for all bounds
	Certified   Strength = "certified" // under some bounds, in which it is not vacuous
	Sampled     Strength = "sampled"   // only random runs have exercised it
	Unexercised Strength = "vacuous"   // no run is known to exercise it
	Undecided   Strength = "undecided" // no search got far enough, or a longer run might clear its violation
)

// Result is what is known of one invariant.
type Result struct {
	Name     string
	Strength Strength
	// Bounds has the largest bounds under which no run violates it. Its EOT is 0 if there are none.
	Bounds failure.Spec
	// Exact is its verdict in the largest finished search, which may have smaller bounds, or nil.
	Exact *verify.PropertyVerdict
}

// assess finds the coverage of an answer without a proof. bounded means that it has certified bounds.
func (c *conclusion) assess(ctx context.Context, bounded bool) {
	ctx, cancel := meter.WithLimit(ctx, min(c.budget.effort/partialPart, c.budget.left()))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, string(coverageSearch))
	defer end()
	c.known.samples.prepare(c.problem.Program)
	clauses, err := clause.Enabled(ctx, c.problem.Program, c.problem.Spec)
	c.coverage.Results = c.results(bounded)
	if !c.turns.deepening.atLast && c.known.sampled().Runs > 0 {
		c.coverage.Unguided = c.turns.guide.unsupported
		c.coverage.Rules = len(clauses)
		c.coverage.Fired = len(slices.DeleteFunc(slices.Clone(clauses), func(r *datalog.Rule) bool {
			return c.known.samples.fired[r.Pos] == 0
		}))
	}
	c.coverage.Closest, c.coverage.TooSmall = c.turns.closest(ctx), c.known.onlyTooSmall()
	c.coverage.Outgrown = c.turns.attempts[wholeProof].Outgrown
	c.coverage.SafetyFurther = bounded && c.checksSafetyFurther()
	if bounded && err == nil {
		c.status.announce("checking the rules")
		c.OutOfReach, err = c.outOfReach(ctx, clauses)
		c.coverage.OnlyInProgress = c.onlyInProgress(ctx)
	}
	if bounded {
		c.coverage.Unfinished = err
	}
}

func (c *conclusion) results(bounded bool) (list []Result) {
	exercised := c.known.samples.exercised(c.problem.Program)
	for _, q := range c.problem.Program.Invariants() {
		r := Result{Name: q.Name}
		if bounded {
			r.raise(c.known.largest())
		}
		if q.Kind == datalog.NeverProperty {
			r.raise(c.known.safeVerdict)
			if reachesFurther(c.known.safeBounds, r.Bounds) {
				r.Bounds = c.known.safeBounds
			}
		}
		switch {
		case c.known.safe.Covers(q.Name):
			r.Strength = Proved
		case c.known.violations != nil && q.Kind != datalog.NeverProperty, c.known.refuted && q.Kind != datalog.NeverProperty:
			r = Result{Name: q.Name, Strength: Undecided}
		case r.holds():
			r.Strength = Certified
		case c.known.violations == nil && exercised(q) && !r.isTrivial(c.problem.Program):
			r.Strength = Sampled
		case r.Exact != nil || (c.known.violations == nil && c.known.sampled().Runs > 0):
			r.Strength = Unexercised
		default:
			r.Strength = Undecided
		}
		list = append(list, r)
	}
	return list
}

// raise takes a certified verdict, which may be nil, unless an earlier one is stronger.
func (r *Result) raise(v *verify.Verdict) {
	if v == nil {
		return
	}
	i := slices.IndexFunc(v.Properties, func(q verify.PropertyVerdict) bool {
		return q.Name == r.Name && q.Kind != datalog.SometimesProperty
	})
	if i < 0 {
		return
	}
	further := reachesFurther(v.Spec, r.Bounds)
	if further {
		r.Bounds = v.Spec
		r.Bounds.Inputs = nil
	}
	if !r.holds() && (further || v.Properties[i].Status == verify.StatusHolds) {
		r.Exact = &v.Properties[i]
	}
}

func (r *Result) holds() bool { return r.Exact != nil && r.Exact.Status == verify.StatusHolds }

// isTrivial reports whether no state can violate the invariant, so that no run exercises it.
func (r *Result) isTrivial(p *datalog.Program) bool {
	trivial, _ := p.TrivialInvariants()
	return slices.ContainsFunc(trivial, func(q datalog.TrivialInvariant) bool { return q.Name == r.Name })
}
