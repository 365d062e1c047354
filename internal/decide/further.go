package decide

import (
	"context"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

// furtherEffort limits the search for the doubts about a proof of [Further].
const furtherEffort = 2

// Further looks beyond the bounds of a certified problem, with at most about a second of work or the given work
// if that is more. It ends once no search has a prospect. The verdict is an unminimized counterexample, the largest
// certified one, or nil.
func Further(ctx context.Context, p Problem, work meter.Work, progress func(string)) (*Answer, error) {
	given := p.Spec
	p.OpenEOT, p.OpenEFF = true, given.EFF > 1
	p.onlyViolations, p.beyondGiven = true, true
	s := newScheduler(p)
	s.status.send = progress
	s.prospects = &prospects{}
	d := s.deepening
	switch {
	case s.problem.everyEFF:
	case s.problem.eventual:
		d.horizon, d.slack = s.problem.nextHorizon(max(given.EFF, 1)), given.EOT-given.EFF
	default:
		d.horizon = s.problem.nextHorizon(given.EOT)
	}
	d.setLastHorizon(DefaultEffort)
	a, err := s.probeBriefly(ctx, max(work, meter.Second))
	a.Effort = furtherEffort
	return withheld(a), err
}

// Briefly is like [Further] for a problem with open bounds. It takes about the given work in all.
func Briefly(ctx context.Context, p Problem, work meter.Work, progress func(string)) (*Answer, error) {
	p.onlyViolations = true
	s := newScheduler(p)
	s.status.send = progress
	s.prover.recovery = SkipRecovery
	return s.searchBriefly(ctx, work)
}

func (s *scheduler) searchBriefly(ctx context.Context, work meter.Work) (*Answer, error) {
	return s.probeBriefly(ctx, work*runsPart/(runsPart+1))
}

func (s *scheduler) probeBriefly(ctx context.Context, work meter.Work) (*Answer, error) {
	ctx = meter.Counting(ctx, &s.budget.spent)
	s.race(ctx, work, notePlan)
	return s.concludeBriefly(ctx, work)
}

// concludeBriefly returns an answer that has a verdict only for a counterexample or for certified bounds.
func (s *scheduler) concludeBriefly(ctx context.Context, work meter.Work) (*Answer, error) {
	s.resolve(ctx)
	c := newConclusion(s)
	switch b, _ := grade(s.problem.asked, s.known.evidence); {
	case b == byExact:
		c.Verdict = s.known.found
	case b == byRandom && s.known.err == nil:
		limited, cancel := meter.WithLimit(ctx, work/runsPart)
		defer cancel()
		v, err := s.minimizer().simulatedVerdict(limited)
		c.Verdict = v
		s.known.fail(err)
	case b == byBounds:
		c.Verdict = s.known.largest()
	}
	if s.misjudged(ctx, c.Verdict) > 0 {
		c.Verdict = nil
	}
	return c.answer(0), s.known.err
}

// Longer describes the runs with the faults of a failure model, but more rounds.
type Longer struct {
	// Spec has the least EOT from which no scenario violates the invariant, unless Lasting is set. It
	// limits crashes to the original run if later ones would always come too late.
	Spec failure.Spec
	// Lasting is a counterexample under Spec that no longer run clears, or nil.
	Lasting *verify.Finding
}

// longerWork is the least work that Lengthen may take.
const longerWork = 5 * meter.Second

// Lengthen follows up a counterexample that disappears at the time clears, and whose search took the
// given work. It returns nil if it cannot tell within a few times that work.
func Lengthen(ctx context.Context, p Problem, clears int, work meter.Work) *Longer {
	ctx, cancel := meter.WithLimit(ctx, max(4*work, longerWork))
	defer cancel()
	p.onlyViolations = true
	s, spec := newScheduler(p), p.Spec
	// Each scenario is violated just before it clears, so no step skips the least sufficient EOT.
	for spec.EOT = clears; spec.EOT <= 4*max(clears, s.problem.named)+32; {
		v, later, err := s.deepening.probe(ctx, spec, false)
		switch {
		case err != nil:
			return nil
		case v.Kind == verify.Certified:
			return &Longer{Spec: spec}
		case later.Clears == 0:
			return &Longer{Spec: spec, Lasting: &v.Findings[0]}
		case spec.CrashUntil == 0 && lastEvent(v.Findings[0].Scenario.Crashes()) > p.Spec.EOT:
			spec.CrashUntil = p.Spec.EOT
		default:
			spec.EOT = later.Clears
		}
	}
	return nil
}
