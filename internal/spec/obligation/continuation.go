package obligation

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// Continuation is the run of a counterexample with more rounds, but no further faults or inputs.
type Continuation struct {
	*eval.Run
	Last int // the last time at which the run could end with a violated obligation

	runs       []*eval.Run                   // Run, and the failure-free run if the obligations refer to it
	violatedAt func(time int) []datalog.Fact // if the run ended then; sorted, shared and without their times
}

// Clears returns the time from which the invariants hold, or 0. A violation can come and go, so they must
// hold throughout the second half of the run.
func (c Continuation) Clears() int {
	if c.Last > c.EOT()/2 {
		return 0
	}
	return c.Last + 1
}

// FirstFrom returns the first time from the given one at which the run could end with a violated
// obligation, or 0.
func (c Continuation) FirstFrom(time int) int {
	for ; time <= c.Last; time++ {
		if c.violatedAt(time) != nil {
			return time
		}
	}
	return 0
}

// Onset returns the time from which the run always has a violated obligation. It returns 0 if the violation still
// comes and goes after the given time.
func (c Continuation) Onset(by int) int {
	time := c.EOT()
	for time > 0 && c.ViolatedAt(time) {
		time--
	}
	if time >= by {
		return 0
	}
	return time + 1
}

// ViolatedAt reports whether the run would violate an obligation if it ended at some time.
func (c Continuation) ViolatedAt(time int) bool { return c.violatedAt(time) != nil }

// Sustains reports whether the same obligation is violated at every time of a range.
func (c Continuation) Sustains(first, last int) bool { return c.sustainedUntil(first, last) == last }

// sustainedUntil returns the last time of a range until which one obligation is always violated.
func (c Continuation) sustainedUntil(first, last int) int {
	always := slices.Clone(c.violatedAt(first))
	for time := first; time <= last; time++ {
		now := c.violatedAt(time)
		always = slices.DeleteFunc(always, func(f datalog.Fact) bool {
			_, found := slices.BinarySearchFunc(now, f, datalog.Fact.Compare)
			return !found
		})
		if len(always) == 0 {
			return time - 1
		}
	}
	return last
}

// firstUnsafe returns the first time with a violation that no longer run clears, or 0.
func (c Continuation) firstUnsafe() int {
	p := c.Program()
	bounded := func(f datalog.Fact) bool { return p.TransientOf(f) != nil && p.TransientOf(f).Bounded }
	overdue := slices.ContainsFunc(c.violatedAt(c.EOT()), bounded)
	for time := 1; time <= c.EOT(); time++ {
		never := p.Never != datalog.NoRelation && len(c.At(p.Never, time)) > 0
		if never || (overdue && slices.ContainsFunc(c.violatedAt(time), bounded)) {
			return time
		}
	}
	return 0
}

// Continue runs a counterexample under spec up to a later time. The evaluator must derive all relations
// in every round. onlyExpected is as in [Terms].
func Continue(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool, until int,
) (Continuation, error) {
	return Subject{Evaluator: ev, Spec: spec, Scenario: sc, OnlyExpected: onlyExpected}.Continue(ctx, until)
}

// Continue is [Continue] for a subject.
func (s Subject) Continue(ctx context.Context, until int) (Continuation, error) {
	return s.continueWith(ctx, s.Evaluator.Run, until)
}

// ContinueCompact is [Subject.Continue] with [eval.Evaluator.RunCompact], for a caller that reads only
// tuples and violations.
func (s Subject) ContinueCompact(ctx context.Context, until int) (Continuation, error) {
	return s.continueWith(ctx, s.Evaluator.RunCompact, until)
}

type evaluation func(context.Context, failure.Spec, failure.Scenario) (*eval.Run, error)

func (s Subject) continueWith(ctx context.Context, evaluate evaluation, until int) (Continuation, error) {
	ev, longer := s.Evaluator, s.Spec
	longer.EOT = until
	run, err := evaluate(ctx, longer, s.Scenario)
	free := run // it is read only in the following cases
	if err == nil && (s.OnlyExpected || ev.Program().JudgesPersistence()) {
		free, err = evaluate(ctx, longer, nil)
	}
	if err != nil {
		return Continuation{}, err
	}
	constants := circuit.New()
	c := Continuation{Run: run, Last: until, runs: slices.Compact([]*eval.Run{run, free})}
	c.violatedAt = c.remembering(func(time int) (list []datalog.Fact) {
		longer.EOT = time
		for _, o := range From(free, longer, s.OnlyExpected).Of(run.Lineage, constants) {
			if o.Violated == circuit.True && (s.Counts == nil || s.Counts(o.Fact)) {
				list = append(list, datalog.Fact{Relation: o.Relation, Args: o.Args})
			}
		}
		slices.SortFunc(list, datalog.Fact.Compare)
		return list
	})
	if s.Period > 0 && !c.Sustains(until/2, until) { // new inputs keep adding obligations that are soon met
		c.Last = max(c.sustainedUntil(s.Spec.EOT, until), s.Spec.EOT)
	}
	if s.Question == Safety { // its slice has no obligations
		c.violatedAt = func(int) []datalog.Fact { return nil }
	}
	for c.Last > s.Spec.EOT && c.violatedAt(c.Last) == nil {
		c.Last--
	}
	return c, nil
}

// remembering reuses the violations of an adjacent round that has the same obligations. Such a round costs a
// compact run nothing, however many they are.
func (c Continuation) remembering(violatedAt func(time int) []datalog.Fact) func(time int) []datalog.Fact {
	p := c.Program()
	relations := slices.DeleteFunc(roots(p), func(r datalog.RelID) bool { return r == datalog.NoRelation })
	changes := func(time int) bool {
		for _, run := range c.runs {
			for _, r := range relations {
				if kept := run.Kept(r, time); kept != len(run.At(r, time)) || kept != len(run.At(r, time-1)) {
					return true
				}
			}
		}
		return p.Starving() != datalog.NoRelation && len(c.At(p.Starving(), time)) > 0 // it counts from EFF on
	}
	var latest []datalog.Fact
	at := 0
	return func(time int) []datalog.Fact {
		if adjacent := at > 0 && (time == at+1 || time == at-1); !adjacent || changes(max(time, at)) {
			latest = violatedAt(time)
		}
		at = time
		return latest
	}
}
