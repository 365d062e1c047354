package decide

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/spec/clause"
	"molly/verify"
)

// Worth qualifies an answer that has neither a proof nor a counterexample.
type Worth struct {
	Results []Result // one for each invariant that the program states
	// The random and guided runs have fired Fired of the Rules that the failure model and the constants enable.
	// Both are 0 if the runs add nothing to the certified bounds.
	Fired, Rules int
	// Unguided is why those runs include no guided ones, or nil.
	Unguided error
	// Unfinished is the limit that has ended the search for [Answer.OutOfReach], or nil.
	Unfinished error
	// Guards would let the search certify longer runs.
	Guards []Guard
	// Witnesses reach claims that the certified bounds do not.
	Witnesses []Witness
	// Scope is the largest in which safety is proved, or nil.
	Scope *Scope
}

// WorthOf returns the zero Worth for a proof, a counterexample or a nil answer.
func WorthOf(a *Answer) Worth {
	if a == nil {
		return Worth{}
	}
	return a.worth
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

// Guard is a comparison that would keep a rule from increasing a value further.
type Guard struct {
	Comparison string // such as T < 2
	Replaces   string // a wider limit that the rule already has, such as T < 100, or ""
	Relation   string
	Increment  string // such as T + 1
	Pos        datalog.Position
}

// guardedValues is the number of values that a guard lets its rule increase. A conflict between terms, ballots
// or slots needs two.
const guardedValues = 2

// assess finds the worth of an answer without a proof. bounded means that the answer is the largest rung.
func (s *search) assess(ctx context.Context, bounded bool) {
	ctx, cancel := meter.WithLimit(ctx, min(s.work/partialPart, left(s.work, s.spent)))
	defer cancel()
	s.samples.prepare(s.Program)
	clauses, err := clause.Enabled(ctx, s.Program, s.Spec)
	s.addGuidedRuns(ctx)
	s.worth.Results = s.results(bounded)
	if !s.ladder.atTop && s.sampled().Runs > 0 {
		s.worth.Unguided = s.guide.unsupported
		s.worth.Rules = len(clauses)
		s.worth.Fired = len(slices.DeleteFunc(slices.Clone(clauses), func(r *datalog.Rule) bool {
			return s.samples.fired[r.Pos] == 0
		}))
	}
	if !s.ladder.atTop && (errors.Is(s.Limit, meter.ErrExhausted) || TooLarge(s.Limit)) {
		s.worth.Guards = s.guards()
	}
	if bounded && err == nil {
		s.announce("checking the rules")
		s.OutOfReach, err = s.outOfReach(ctx, clauses)
	}
	if bounded {
		s.worth.Unfinished = err
		s.noteWitnesses()
	}
	if s.Capped != nil && (err != nil || s.capStopsRules(ctx, clauses)) {
		s.Capped = nil
	}
}

func (s *search) results(bounded bool) (list []Result) {
	for _, q := range s.Program.Invariants() {
		r := Result{Name: q.Name}
		if bounded {
			r.raise(s.largest())
		}
		if q.Kind == datalog.NeverProperty {
			r.raise(s.safeRung)
			if reachesFurther(s.safeBounds, r.Bounds) {
				r.Bounds = s.safeBounds
			}
		}
		switch {
		case slices.Contains(s.Safe, q.Name):
			r.Strength = Proved
		case s.violations != nil && q.Kind != datalog.NeverProperty, s.refuted && q.Kind != datalog.NeverProperty:
			r = Result{Name: q.Name, Strength: Undecided}
		case r.holds():
			r.Strength = Certified
		case s.violations == nil && s.samples.exercise(s.Program, q) && !r.isTrivial(s.Program):
			r.Strength = Sampled
		case r.Exact != nil || (s.violations == nil && s.sampled().Runs > 0):
			r.Strength = Unexercised
		default:
			r.Strength = Undecided
		}
		list = append(list, r)
	}
	return list
}

// raise takes the verdict of a certified rung, which may be nil, unless an earlier one is stronger.
func (r *Result) raise(rung *verify.Verdict) {
	if rung == nil {
		return
	}
	i := slices.IndexFunc(rung.Properties, func(q verify.PropertyVerdict) bool {
		return q.Name == r.Name && q.Kind != datalog.SometimesProperty
	})
	if i < 0 {
		return
	}
	further := reachesFurther(rung.Spec, r.Bounds)
	if further {
		r.Bounds = rung.Spec
		r.Bounds.Inputs = nil
	}
	if !r.holds() && (further || rung.Properties[i].Status == verify.StatusHolds) {
		r.Exact = &rung.Properties[i]
	}
}

func (r *Result) holds() bool { return r.Exact != nil && r.Exact.Status == verify.StatusHolds }

// isTrivial reports whether no state can violate the invariant, so that no run exercises it.
func (r *Result) isTrivial(p *datalog.Program) bool {
	trivial, _ := p.TrivialInvariants()
	return slices.ContainsFunc(trivial, func(q datalog.TrivialInvariant) bool { return q.Name == r.Name })
}

// guards returns a guard for each counter that has taken more values in the random runs than the guard would allow.
func (s *search) guards() (list []Guard) {
	for _, c := range s.samples.counters {
		if len(c.values) <= guardedValues {
			continue
		}
		g := Guard{
			Comparison: fmt.Sprintf("%s < %d", c.Rule.Vars[c.Variable], c.values[guardedValues]),
			Relation:   s.Program.SourceName(c.Rule.Head.Relation),
			Increment:  c.Result.Format(c.Rule.Vars),
			Pos:        c.Rule.Pos,
		}
		if limit := c.Limit(); limit != nil {
			g.Replaces = s.Program.FormatLiteral(c.Rule, *limit)
		}
		list = append(list, g)
	}
	return list
}

// DescribeSampled returns a sentence on the random and guided runs of an answer that may be nil, or "".
func DescribeSampled(a *Answer) string {
	w := WorthOf(a)
	if w.Rules == 0 {
		return ""
	}
	return fmt.Sprintf("%s of up to %s found no violation, and fired %d of %s.",
		numeral.Count(a.Simulated.Runs, "random run"), numeral.Count(a.Simulated.Rounds, "round"),
		w.Fired, numeral.Count(w.Rules, "rule"))
}
