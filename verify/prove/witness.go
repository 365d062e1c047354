package prove

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/search/ic3"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// Witness is an execution that a concrete run has confirmed. It is not necessarily minimal.
type Witness struct {
	Spec     failure.Spec
	Scenario failure.Scenario
	Violated []verify.Violation
	// Loop, if not zero, can be repeated to postpone the violation by any number of rounds.
	Loop Loop
	// PartialLoop means that only the part of the state that sustains the violation repeats.
	PartialLoop bool
}

// Loop is a pair of times after EFF at which an execution has the same state, up to timer values
// that no rule distinguishes.
type Loop struct{ From, To int }

// Bounded returns the failure model of the options for one EOT and EFF.
func (o Options) Bounded(eot, eff int) failure.Spec {
	spec := o.Spec
	spec.EOT, spec.EFF, spec.Inputs = eot, eff, nil
	if last := max(eff, 1); o.Settle && (spec.CrashUntil == 0 || last < spec.CrashUntil) {
		spec.CrashUntil = last
	}
	return spec
}

// runOptions returns the options for concrete runs with some bounds.
func (o Options) runOptions(eot, eff int) verify.Options {
	return verify.Options{Spec: o.Bounded(eot, eff), Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}
}

// shortest shrinks a trace that reaches a condition.
func (s *system) shortest(ctx context.Context, trace ic3.Trace, condition circuit.Lit) execution {
	s = s.concretely()
	trace = s.shrink(ctx, trace, func(t ic3.Trace) bool { return s.replay(t, condition, false).last > 0 })
	return s.replay(trace, condition, false)
}

// lasso shrinks an execution whose violation recurs. It then repeats the loop until the violation
// is at least the given number of rounds after EFF.
func (s *system) lasso(ctx context.Context, x execution, rounds int) execution {
	x = s.replay(s.shrink(ctx, x.trace, func(t ic3.Trace) bool {
		return s.replay(t, s.Violation, true).recurs()
	}), s.Violation, true)
	body := x.trace[x.loop.From-1 : x.loop.To-1]
	for x.last-x.eff < rounds {
		x.trace, x.last = slices.Concat(x.trace[:x.loop.To-1], body, x.trace[x.loop.To-1:]), x.last+len(body)
	}
	return s.looping(x, body)
}

// looping repeats the body of a loop until the violation, if that remains. Otherwise the last turn could lack
// an input that has no time left to matter, and the run would seem to recover as it ends.
func (s *system) looping(x execution, body ic3.Trace) execution {
	trace := slices.Clone(x.trace[:x.loop.To-1])
	for len(trace) < x.last {
		trace = append(trace, body...)
	}
	if repeated := s.replay(trace[:x.last], s.Violation, false); repeated.last == x.last {
		x.trace = repeated.trace
	}
	return x
}

// confirm runs an execution concretely and checks that the run shows what the circuit predicts.
// If it overflows, the error is a *verify.ProgramError, and the witness is returned too.
func (s *system) confirm(ctx context.Context, x execution, shows func(*verify.Judged) bool) (*Witness, error) {
	if x.last == 0 {
		return nil, &verify.InternalError{Text: "a trace does not reach its goal in the transition system"}
	}
	w := &Witness{Spec: s.Bounded(x.last, x.eff)}
	var faults []failure.Fault
	events, exact := s.absoluteFaults(x.trace[:x.last]), true
	if s.Spec.Reliable {
		events, exact = delays(events)
		events = append(events, s.transitDelays(x.trace[:x.last])...)
	}
	p, err := s.Source.ForRuns(context.WithoutCancel(ctx), s.Nodes, w.Spec, events)
	if err != nil {
		return nil, unsupported(&obstacle.Obstacle{Kind: obstacle.UnrunnableWitness, Name: w.Spec.String(), Cause: err})
	}
	w.Spec.Inputs = p.Choices()
	for _, f := range events {
		if f.Kind.OfInput() {
			if f, err = w.Spec.Inputs.Find(f); err != nil || w.Spec.Allows(f, s.Nodes) != nil {
				continue // the default option of a choice, or a tuple that is not an option at that time
			}
		}
		faults = append(faults, f)
	}
	w.Scenario = failure.NewScenario(faults...)
	if err := w.Scenario.Admissible(w.Spec, s.Nodes); err != nil {
		return nil, &verify.InternalError{Text: "the transition system exceeds the failure model: " + err.Error()}
	}
	world, err := verify.NewWorld(ctx, p, verify.Options{Spec: w.Spec, Nodes: s.Nodes, Outcomes: s.Outcomes, MaxFacts: s.MaxFacts})
	if err != nil {
		return nil, err
	}
	// A timeout must not discard a counterexample, and one run costs less than finding it did.
	run, err := world.Judge(context.WithoutCancel(ctx), w.Scenario)
	if err != nil {
		return w, err
	}
	if !shows(run) && !exact {
		return nil, unsupported(obstacle.InexactCopies.Above(datalog.ExactCopies))
	}
	if !shows(run) {
		return nil, &verify.InternalError{Text: fmt.Sprintf("the run of %v under %v contradicts the transition system", w.Scenario, w.Spec)}
	}
	w.Violated = run.Violated
	s.found.report(w)
	return w, nil
}

func violates(run *verify.Judged) bool { return len(run.Violated) > 0 }
