package guided

import (
	"context"

	"molly/failure"
	"molly/internal/base/meter"
)

// Searches returns the searches of a team that has not begun.
func (t *Team) Searches() (list []*Search) {
	for _, m := range t.members {
		list = append(list, m.search)
	}
	return list
}

// Replay returns the violation that a lenient replay gives, or nil.
func (s *Search) Replay(f Finding) *Finding {
	if c := s.replay(f, f.EOT, leeway{}, nil); c != nil {
		return c.Finding
	}
	return nil
}

// OrdinaryRuns returns the scenarios of the first ordinary runs of a search with a small memo, and counts the
// targeted runs between them.
func (s *Search) OrdinaryRuns(ctx context.Context, count int, targets bool) (runs []failure.Scenario, targeted int) {
	s.untargeted = !targets
	s.engine.MemoBytes = 1 << 19
	for len(runs) < count {
		branches := s.branches
		once, cancel := meter.WithLimit(ctx, 1)
		s.Next(once)
		cancel()
		if branches {
			targeted++
		} else {
			runs = append(runs, s.state.Faults())
		}
	}
	return runs, targeted
}

// TargetedRun makes an ordinary run, and a targeted run from it. It returns the scenario of the latter, and
// whether that has a finding. The result is nil if the failure model has no faults.
func (s *Search) TargetedRun(ctx context.Context) (run *Finding, found bool) {
	if s.targeter == nil {
		s.targeter = newTargeter(s)
	}
	if s.targeter.kinds == nil {
		return nil, false
	}
	s.run()
	s.charge(ctx)
	if f := s.targeter.branchFrom(ctx, s); f != nil {
		return f, true
	}
	return s.targeter.search.unsafe(nil), false
}
