package eval

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/census"
)

// Run is one execution.
type Run struct {
	*Lineage
	Spec      failure.Spec
	Scenario  failure.Scenario
	machine   *machine
	sendTimes map[string][]int                     // by message; nil unless the network is asynchronous
	linkHolds map[[2]datalog.Value][]failure.Fault // by FIFO link of such a network: the delays of its messages
}

// Run executes the program under an admissible scenario. It fails with ctx's error or a
// *LimitError. Overflow is not an error: see [Lineage.Overflows].
func (e *Evaluator) Run(ctx context.Context, spec failure.Spec, s failure.Scenario) (*Run, error) {
	census.Runs.Add(1)
	return e.run(ctx, spec, s, nil)
}

// run is Run with the memory of a finished machine with the same EOT, if old is not nil.
func (e *Evaluator) run(ctx context.Context, spec failure.Spec, s failure.Scenario, old *machine) (*Run, error) {
	spec, err := e.checkScenario(spec, s)
	if err != nil {
		return nil, err
	}
	if err := context.Cause(ctx); err != nil {
		return nil, err // a small run would finish without checking ctx
	}
	m := newMachine(ctx, e, spec.EOT, circuit.New())
	if old != nil {
		m.recycle(old)
	}
	m.constant = true
	m.setScenario(spec, s)
	m.useAsync(spec)
	if err := m.run(); err != nil {
		return nil, err
	}
	return m.result(spec, s), nil
}

// result returns the run that a machine has evaluated.
func (m *machine) result(spec failure.Spec, s failure.Scenario) *Run {
	run := &Run{Lineage: &m.Lineage, Spec: spec, Scenario: s, machine: m}
	if m.unreliable != nil {
		run.attributeArrivals()
	}
	return run
}

// Resume executes another scenario, reusing the rounds of prev before the first observable
// difference. It consumes prev, even on error.
func (e *Evaluator) Resume(ctx context.Context, prev *Run, s failure.Scenario) (*Run, error) {
	census.Runs.Add(1)
	if _, err := e.checkScenario(prev.Spec, s); err != nil {
		return nil, err
	}
	if prev.machine.compact != nil { // its tables share memory
		return e.run(ctx, prev.Spec, s, nil)
	}
	from := e.firstDifference(prev.Scenario, s, prev.Spec)
	// attributeArrivals has changed the rounds in which a faulty message can arrive.
	attributed := prev.Spec.Async && from <= prev.Spec.EFF+prev.Spec.Delay+prev.Spec.CopyDelay()
	if from < 1 || attributed {
		return e.run(ctx, prev.Spec, s, prev.machine)
	}
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	m := prev.machine
	m.ctx = ctx
	if from < m.eot {
		m.setScenario(prev.Spec, s)
		m.rewind(from)
		if m.err != nil {
			return nil, m.err
		}
	}
	return m.result(prev.Spec, s), nil
}

// setScenario installs the faults of a scenario.
func (m *machine) setScenario(spec failure.Spec, s failure.Scenario) {
	m.net = givenFaults{s, spec, s.Of(failure.Crash, failure.Outage)}
	m.outages = len(s.Of(failure.Outage)) > 0
}

// firstDifference returns the first time at which the @next or @async results of two scenarios may
// differ. A result below 1 means that no round can be reused.
func (e *Evaluator) firstDifference(s, t failure.Scenario, spec failure.Spec) int {
	first := spec.EOT
	for len(s) > 0 || len(t) > 0 {
		switch {
		case len(t) == 0 || (len(s) > 0 && s[0].Compare(t[0]) < 0):
			first, s = min(first, e.firstEffect(s[0], spec)), s[1:]
		case len(s) == 0 || s[0] != t[0]:
			first, t = min(first, e.firstEffect(t[0], spec)), t[1:]
		default:
			s, t = s[1:], t[1:]
		}
	}
	return first
}

// firstEffect returns the first time at which a fault can affect @next or @async results. An outage
// affects messages that were sent before it began.
func (e *Evaluator) firstEffect(f failure.Fault, spec failure.Spec) int {
	switch {
	case f.Kind == failure.Crash && e.readCrash, f.Kind == failure.Outage && e.readOutage:
		return 0
	case f.Kind == failure.Outage:
		return f.Time - 1 - spec.Delay - spec.CopyDelay()
	case f.Kind.OfInput():
		return f.Time - 1
	}
	return f.Time
}

// Unoffered lists the inputs of choice points, and the faults of messages, that the run has no option or
// message for. They have no effect.
func (r *Run) Unoffered() (list []failure.Fault) {
	for _, f := range r.Scenario {
		in, isInput := r.program.InputOf(f)
		sent, offered := r.sendTimes[f.Node], true
		switch {
		case f.Kind == failure.Arrive:
			offered = len(sent) > 0 && slices.Min(sent) < f.Time
		case f.Kind.OfMessage():
			offered = slices.Contains(sent, f.Time)
		case isInput && r.program.Relations[in.Relation].Choice != nil:
			_, offered = r.Find(newChoicePoint(r.program, in.Relation).options, f.Time, in.Args)
		}
		if !offered {
			list = append(list, f)
		}
	}
	return list
}
