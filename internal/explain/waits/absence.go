package waits

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
)

const (
	// blocksPart divides the work, to give the most that the blocks of a run take.
	blocksPart = 4
	// maxBlocks limits the blocks of one absent pattern that are tested.
	maxBlocks = 6
)

// Absence is a pattern without tuples, on which a violation depends.
type Absence struct {
	datalog.Fact
	// Admits, if not nil, selects the blocks that may explain the absence.
	Admits func(Wait) bool
}

// Withheld is a block that keeps a tuple absent. If its node skips the guard once, the run has that tuple
// in time, and lacks the violation.
type Withheld struct {
	Wait
	Absent datalog.Fact
}

// Withholding returns the nearest block of each absent pattern that a rerun confirms. The goal of the
// question is the violation, which need not be one of progress.
func Withholding(ctx context.Context, question Question, absences []Absence) (list []Withheld) {
	ctx, cancel := meter.WithLimit(ctx, question.Work/blocksPart)
	defer cancel()
	q := &inquiry{Question: question, ctx: ctx, timers: question.History.Program.Timers()}
	var candidates []Withheld
	var lifts []waiver.Lift
	for _, absent := range absences {
		for _, w := range q.waivableBlocks(absent) {
			candidates = append(candidates, Withheld{w, absent.Fact})
			lifts = append(lifts, w.Lift)
		}
	}
	if candidates == nil {
		return nil
	}
	given := q.History.Run
	p, inputs := waiver.Apply(given.Program(), lifts)
	ev, err := eval.New(p, given.Nodes(), eval.Options{})
	if err != nil {
		return nil
	}
	spec := given.Spec
	spec.Inputs = nil // those of p
	for i, c := range candidates {
		if len(list) > 0 && list[len(list)-1].Absent.Equal(c.Absent) {
			continue
		}
		run, err := ev.Run(ctx, spec, failure.NewScenario(slices.Concat(given.Scenario, inputs[i])...))
		if err == nil && q.supplies(run, c.Absent) {
			c.Test = WaivedOnce
			list = append(list, c)
		}
	}
	return list
}

// waivableBlocks returns the nearest blocks since a pattern last held, each with its lift.
func (q *inquiry) waivableBlocks(absent Absence) (list []Wait) {
	h, since := q.History, 0
	if f, held := h.LastHeld(absent.Fact); held {
		since = h.Run.Time(f)
	}
	rounds := lastRounds(absent.Time, absent.Time-since)
	slices.Reverse(rounds)
	for _, w := range q.blocksOf(q.ctx, []Need{{Fact: absent.Fact}}, rounds) {
		if len(list) == maxBlocks || w.Head.Time > absent.Time || (absent.Admits != nil && !absent.Admits(w)) {
			continue
		}
		attempt := w.Guard.Attempt
		premises := q.premisesOf(attempt.Rule)
		i := slices.IndexFunc(premises, func(p waiver.Premise) bool { return p.Is(attempt.Rule.Body[w.Guard.Literal]) })
		if i >= 0 {
			w.Lift = waiver.Lift{Premise: premises[i], Nodes: []string{w.Node}, Time: attempt.Time, Rounds: 1 + w.timer}
			list = append(list, w)
		}
	}
	return list
}

// supplies reports whether a rerun has a tuple of an absent pattern, and differs in the goal.
func (q *inquiry) supplies(run *eval.Run, absent datalog.Fact) bool {
	has := func(pattern datalog.Fact) bool {
		return slices.ContainsFunc(run.At(pattern.Relation, pattern.Time), func(f eval.FactID) bool {
			return facts.Agree(pattern.Args, run.Args(f))
		})
	}
	return has(absent) && has(q.Goal) != q.History.Has(q.Goal)
}
