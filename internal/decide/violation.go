package decide

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
	"molly/verify/prove"
)

// violation is a run that violates an invariant, or has an error such as an overflow.
//
// Every search passes each violation that it sees to [search.pursue], even after its context has ended.
// Only a longer run that clears the violation removes it again, so no limit can turn it into a pass.
type violation struct {
	spec    failure.Spec
	faults  []failure.Fault
	final   bool            // no longer run can clear it
	verdict *verify.Verdict // nil if it comes from a random run

	later obligation.Future // of the longest run that has it
	limit error             // ended the longer run before it could tell; nil if the violation is a counterexample
}

// certain reports whether the violation is known to be permanent. No other can contradict a proof.
func (v *violation) certain() bool { return v.final || v.later.Repeats }

// violationOf returns the first finding of a verdict.
func (s *search) violationOf(v *verify.Verdict) *violation {
	found := v.Findings[0]
	final := slices.ContainsFunc(found.Violated, func(w verify.Violation) bool { return w.Final(s.bound[v]) })
	return &violation{spec: v.Spec, faults: found.Scenario, final: final, verdict: v}
}

// pursue follows a violation beyond its EOT, and records it unless it clears. It fails like
// [obligation.Follow]. Both times of the result are 0 if the violation is final.
func (s *search) pursue(ctx context.Context, v *violation) (later obligation.Future, err error) {
	if !v.final {
		later, err = s.follow(ctx, v.spec, v.faults)
	}
	if later.Clears == 0 {
		if later.Lasts >= v.later.Lasts {
			v.later = later
		}
		v.limit = err
		s.violations = append(s.violations, v)
	}
	return later, err
}

// accept makes a lasting violation the counterexample.
func (s *search) accept(v *violation) {
	if v.verdict == nil {
		s.simulated = v
		return
	}
	s.found = v.verdict
	s.noteFuture(v.later)
	s.Limit = nil
	s.NoProof = ""
}

// noteFuture records how long the violation of the counterexample lasts.
func (s *search) noteFuture(later obligation.Future) {
	s.Lasts = later.Lasts
	s.Repeats = later.Repeats
}

// resolvePart divides the effort to give the work of resolve, which is in addition to it.
const resolvePart = 4

// resolve returns to the recorded violations of a search without an answer. The end of a turn can
// have interrupted their longer runs. Afterwards, there is a counterexample, or all that remain
// are unresolved.
func (s *search) resolve(ctx context.Context) {
	if s.decided() || s.simulated != nil {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, s.work/resolvePart)
	defer cancel()
	recorded := s.violations
	s.violations = nil
	for _, v := range recorded {
		switch {
		case v.limit == nil:
			s.accept(v)
			return
		case TooLarge(v.limit): // more work would not help
			s.violations = append(s.violations, v)
		default:
			if later, err := s.pursue(ctx, v); err == nil && later.Clears == 0 {
				s.accept(v)
				return
			}
		}
	}
}

// unresolvedVerdict reports the smallest violation whose longer run a limit has ended.
func (s *search) unresolvedVerdict(ctx context.Context) (*verify.Verdict, error) {
	open := slices.MinFunc(s.violations, func(a, b *violation) int { return len(a.faults) - len(b.faults) })
	p, err := s.Program.WithScenario(s.Nodes, open.spec, open.faults)
	if err != nil {
		return nil, err
	}
	v := s.newVerdict(verify.Unknown, open.spec, p)
	s.Unresolved = &prove.Witness{Spec: v.Spec, Scenario: failure.NewScenario(open.faults...)}
	// A size limit can prevent this run, which only adds the tuples.
	if run, _ := s.replayOn(ctx, p, open.spec, open.faults); run != nil {
		s.Unresolved.Scenario = run.Findings[0].Scenario
		s.Unresolved.Violated = run.Findings[0].Violated
	}
	s.Lasts = max(open.later.Lasts, open.spec.EOT)
	s.Limit = open.limit
	v.Reason = (&UndecidedError{Time: s.Lasts, Limit: open.limit}).Error()
	return v, nil
}
