// Package conclusion carries the verdict of a search to the figure of a goal, so that the figure
// agrees with molly verify.
package conclusion

import (
	"context"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/explain/focus"
	"molly/internal/explain/story"
	"molly/verify"
)

// Conclusion is a verdict for a figure. It has no exported fields or methods, because public
// packages pass it on.
type Conclusion struct {
	verdict story.Verdict
	answer  *decide.Answer  // nil if the bounds were given
	least   failure.Spec    // see [StartFrom]
	post    []datalog.Value // see [Require]
}

// Search is a finished search for counterexamples.
type Search struct {
	Program  *datalog.Program
	Outcomes verify.Outcomes
	Verdict  *verify.Verdict
	Answer   *decide.Answer // nil if the bounds were given
	Beyond   *decide.Answer // a proof that includes the given bounds, or nil
	// FailsBeyond is set if a further search has found a counterexample beyond the given bounds.
	FailsBeyond bool
	// Brief is set if the search had less effort than the user expects of molly verify. That may refute a pass
	// under the bounds that the search has chosen, so only a proof counts.
	Brief bool
	// Run executes a scenario under the bounds of Verdict.
	Run func(context.Context, failure.Scenario) (*verify.Judged, error)
}

// subject names the spec for a reader who has only the figure.
const subject = "the protocol"

// Of returns the conclusion of a search. It fails like Search.Run.
func Of(ctx context.Context, s Search) (*Conclusion, error) {
	v := story.Verdict{Faults: s.Verdict.Spec.Describe(), Bounds: s.Verdict.Spec}
	stated := decide.ClaimOfSearch(s.Answer, s.Program, s.Verdict, s.Outcomes)
	if stated != nil && s.Beyond != nil {
		stated = s.Beyond.Claim()
	}
	if s.Answer != nil && s.Answer.Asked.OpenEOT && s.Answer.Asked.OpenEFF {
		v.Faults = claim.Faults(s.Program, s.Answer.Asked.Spec)
	}
	switch {
	case len(s.Verdict.Findings) > 0:
		found := s.Verdict.Findings[0]
		x, err := s.Run(ctx, found.Scenario)
		if err != nil {
			return nil, err
		}
		v.Counterexample, v.Violated = x.Run, focus.First(s.Program, found.Violated).Fact
		v.Permanent = s.Answer != nil && s.Answer.Repeats
	case s.FailsBeyond, s.Answer != nil && s.Answer.Beyond != nil:
		v.FailsBeyond = true
	case s.Brief && s.Answer != nil && s.Answer.WholeProof() == nil:
	case stated != nil && s.Verdict.UnderItsBounds().Grade().Passes(): // the claim states its bounds
		v.Pass, v.Proved = stated.Sentence(subject), stated.IsProved()
		covered, _ := stated.Request()
		if v.Proved {
			v.Faults = claim.Faults(s.Program, covered.Spec)
		} else {
			covered.Spec.Inputs = s.Verdict.Spec.Inputs // it lists the declared faults
			v.Faults = covered.Spec.Describe()
		}
	}
	return &Conclusion{verdict: v, answer: s.Answer}, nil
}

// VerdictOf returns the verdict of a conclusion, or nil if that is nil.
func VerdictOf(c *Conclusion) *story.Verdict {
	if c == nil {
		return nil
	}
	return &c.verdict
}
