package obligation

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
	"molly/internal/spec/steady"
)

// Question is what [Follow] is to find out about a run.
type Question int

// The questions. Each depends on its own slice of the program, which can repeat while the rest grows.
const (
	Recovery Question = iota // whether the violation at EOT clears
	Progress                 // whether an obligation is violated once the run is steady
	Safety                   // whether never gets a tuple
)

// Subject is a run for [Follow].
type Subject struct {
	Evaluator    *eval.Evaluator // must derive all relations in every round
	Spec         failure.Spec
	Scenario     failure.Scenario
	OnlyExpected bool // as in [Terms]

	Question Question
	Counts   func(datalog.Fact) bool // selects the obligations; nil for all
	// Patience is a number of rounds before which a growing run is not called steady.
	Patience int
	// Further is the work for following a growing run once it seems stuck.
	Further meter.Work

	// Period, if not 0, is that of inputs which repeat forever. Unroll returns an evaluator and a
	// scenario that have them until some time.
	Period int
	Unroll func(until int) (*eval.Evaluator, failure.Scenario, error)

	observe func(steady.Runs) // if not nil, it gets the runs of each length
}

func (s Subject) roots() []datalog.RelID {
	p := s.Evaluator.Program()
	if s.Question == Safety {
		return []datalog.RelID{p.Never}
	}
	return roots(p)
}

// run evaluates the rules that can affect the question.
func (s Subject) run(ctx context.Context, until int) (_ Continuation, err error) {
	if s.Period > 0 {
		if s.Evaluator, s.Scenario, err = s.Unroll(until); err != nil {
			return Continuation{}, err
		}
		s.Spec.Inputs = s.Evaluator.Program().Choices()
	}
	s.Evaluator = s.Evaluator.Slice(s.Spec, s.roots()...)
	return s.ContinueCompact(ctx, until)
}

// longest returns the number of rounds beyond which the run is not followed.
func (s Subject) longest() int {
	longest := min(maxRounds, maxTables/len(s.Evaluator.Program().Relations))
	if s.Period > 0 {
		return min(longest, maxUnrolled)
	}
	return longest
}

// state selects the relations and rounds that decide the future of the run.
func (s Subject) state() steady.Runs {
	p := s.Evaluator.Program()
	runs := steady.Runs{
		Relevant: p.Cone(s.roots(), nil),
		Calm:     max(s.Spec.EOT, clock.LastFact(p)) + s.Spec.Delay + s.Spec.CopyDelay() + 1,
		Period:   s.Period,
	}
	horizon := 0
	for i, r := range p.Rules {
		if runs.Relevant[r.Head.Relation] {
			horizon = max(horizon, clock.Horizon(p, &p.Rules[i]))
		}
	}
	if horizon >= clock.Forever {
		runs.Stamps = clock.StampsOf(p, runs.Relevant)
	} else if horizon > 0 {
		// The time is no part of the state once it has passed every constant that it is compared with.
		runs.Relevant[p.Now] = false
		runs.Calm = max(runs.Calm, horizon)
	}
	return runs
}
