package verify

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/hazard"
)

// Thresholds for the size of a symbolic evaluation, in rule firings.
const (
	// Below smallSpace, `never` rules are checked once at the end, instead of after each round.
	smallSpace = 3000
	// A symbolic evaluation is expensive if its expected number of rule firings exceeds hugeSpace, or
	// exceeds hardSpace when it needs SAT sweeping.
	hardSpace = 16_000
	hugeSpace = 1_000_000
)

// roundBudget limits the solver work, per circuit node, for checking the `never` rules in one
// round. The final query, which can also use symmetry, covers the rounds that remain undecided.
const roundBudget = 500

// errShallow ends symbolic evaluation before EOT because a `never` rule can already be violated.
var errShallow = errors.New("never is violated before EOT")

// rounds is the state of checking the `never` rules round by round during symbolic evaluation.
type rounds struct {
	check     bool          // false if the search only records evaluation progress
	lineage   *eval.Lineage // nil until the first round is complete
	complete  int           // the last complete round
	firings   int           // up to that round
	safe      int           // no admissible execution derives `never` up to this time
	violated  int           // the earliest time at which `never` can hold, or 0 if unknown
	errorless int           // no admissible execution has an overflow or another error up to this time
	retry     int           // the next round at which to check, after a query ran out of budget
	failing   bool          // a later error is possible, or was too hard to rule out
}

// advance records a complete round, and reports whether evaluating up to EOT looks expensive.
func (r *rounds) advance(time int, l *eval.Lineage, w *sweeper) bool {
	expected := l.Firings() + (l.EOT()-time)*(l.Firings()-r.firings)
	r.lineage, r.complete, r.firings = l, time, l.Firings()
	return time < l.EOT() && (expected > hugeSpace || (w.swept && expected > hardSpace))
}

// round is called after each round of symbolic evaluation. It checks the `never` rules up to time.
func (s *search) round(time int, l *eval.Lineage, c *circuit.Circuit) error {
	r, w, left := &s.rounds, s.world.satSweep, s.options.Spec.EOT-time
	expensive := r.advance(time, l, w) || s.options.satSweepAlways
	if !r.check || left == 0 {
		return nil
	}
	switch err := s.checkNever(time, l, c); {
	case err != nil:
		return err
	case r.violated == 0:
		return w.learnExclusions(s.ctx, time, l, s.options.satSweepAlways)
	case s.skipsMinimization():
		return errUnminimized
	case expensive && s.options.Earliest && !s.options.All:
		return errShallow
	}
	return nil
}

// checkNever advances s.rounds.safe toward time, until a violation or a query that is too hard.
func (s *search) checkNever(time int, l *eval.Lineage, c *circuit.Circuit) error {
	r, w := &s.rounds, s.world.satSweep
	if l.Program().Never == datalog.NoRelation {
		return nil
	}
	for r.violated == 0 && r.safe < time && time >= r.retry {
		var lits []circuit.Lit
		for _, f := range l.At(l.Program().Never, r.safe+1) {
			lits = append(lits, l.Lit(f))
		}
		if len(lits) == 0 {
			r.safe++
			continue
		}
		if r.firings < smallSpace && !s.options.satSweepAlways {
			break
		}
		sc, found, err := w.some(s.ctx, lits, roundBudget*int64(c.Len()))
		switch {
		case errors.Is(err, satsweep.ErrUndecided):
			r.retry = 2*time - r.safe // exponential back-off
		case err != nil:
			return err
		case found:
			r.violated = r.safe + 1
			s.incumbent = incumbent{c, lits, sc}
			s.emit(Event{Kind: Suspected, Scenario: sc})
		default:
			r.safe++
		}
	}
	return s.checkErrors(l, c)
}

// checkErrors advances s.rounds.errorless to the last safe round, so that an unfinished search knows
// the bounds that it has certified. The check of all rounds reuses these refutations.
func (s *search) checkErrors(l *eval.Lineage, c *circuit.Circuit) error {
	r := &s.rounds
	if r.failing || r.errorless >= r.safe || r.firings < smallSpace {
		return nil
	}
	var lits []circuit.Lit
	for _, o := range l.Overflows() {
		if r.errorless <= o.Time && o.Time <= r.safe { // the @next rules of a round follow its check
			lits = append(lits, o.Lit)
		}
	}
	if len(lits) > 0 {
		_, found, err := s.world.satSweep.some(s.ctx, lits, roundBudget*int64(c.Len()))
		r.failing = found || errors.Is(err, satsweep.ErrUndecided)
		if r.failing {
			return nil
		} else if err != nil {
			return err
		}
	}
	r.errorless = r.safe
	return nil
}

// certified returns the last time up to which no execution violates a `never` rule or has an error.
func (r *rounds) certified() int {
	early := func(o eval.Overflow) bool { return o.Time <= r.safe }
	if !slices.ContainsFunc(r.lineage.Overflows(), early) {
		return r.safe
	}
	return min(r.safe, r.errorless)
}

// shallow reports the smallest scenario among those that violate a `never` rule earliest.
func (s *search) shallow() error {
	s.emit(Event{Kind: Answered})
	in, v := &s.incumbent, s.verdict
	q := hazard.NewSearch(in.circuit, s.options.Spec, s.options.Nodes, s.options.Solver)
	q.Within(s.ctx).Observe(in.offer).Require(in.circuit.Or(in.violations...))
	s.asked = append(s.asked, q)
	sc, _, err := q.Best(s.ctx)
	if err != nil {
		return err
	}
	if err := s.report(s.ctx, sc); err != nil {
		return err
	}
	v.Complete = len(sc) == 0
	if !v.Complete {
		v.MinimalUntil = s.rounds.violated
		v.Reason = fmt.Sprintf("stopped at the earliest violation, at time %d", v.MinimalUntil)
	}
	return nil
}
