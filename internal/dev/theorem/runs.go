package theorem

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/verify"
)

// A script has the faults of a run, and the failure model that admits them.
type script struct {
	origin string // such as "planted"
	model  model
	faults []failure.Fault
}

// A run is an evaluated script. Its faults have stopped by its EFF, except for crashes.
type run struct {
	*eval.Run
	script
	program *datalog.Program // the source, for the names of its properties
	free    *eval.Run        // without faults, if the default invariant applies
	backlog []int            // see [run.countBacklog]; nil until it is needed
}

func (r *run) String() string {
	const shown = 12
	faults := fmt.Sprint(r.Scenario[:min(len(r.Scenario), shown)])
	if len(r.Scenario) > shown {
		faults += fmt.Sprintf(" and %d more", len(r.Scenario)-shown)
	}
	return fmt.Sprintf("the %s run under %v with the faults %s", r.origin, r.Spec, faults)
}

// runWork limits one run, because a history grows with the square of its length.
const runWork = meter.Second / 8

// evaluate fails if a run is too large, is not admissible, or has an error such as an overflow.
func evaluate(ctx context.Context, source *datalog.Program, s script) (*run, error) {
	ctx, cancel := meter.WithLimit(ctx, runWork)
	defer cancel()
	spec := s.model.Spec()
	p, err := source.WithScenario(s.model.Nodes, spec, s.faults)
	if err != nil {
		return nil, err
	}
	spec.Inputs = p.Choices()
	scenario, err := spec.Inputs.FindAll(s.faults)
	if err != nil {
		return nil, err
	}
	if err := scenario.Admissible(spec, s.model.Nodes); err != nil {
		return nil, err
	}
	evaluator, err := eval.New(p, s.model.Nodes, eval.Options{})
	if err != nil {
		return nil, err
	}
	result, err := evaluator.Run(ctx, spec, scenario)
	if err != nil {
		return nil, err
	}
	if len(result.Overflows()) > 0 {
		return nil, fmt.Errorf("the %s run has an error", s.origin)
	}
	r := &run{Run: result, script: s, program: source}
	if source.JudgesPersistence() && !source.OnlyClaims() {
		r.free, err = evaluator.Run(ctx, spec, nil)
	}
	return r, err
}

func (m model) withBounds(eot, eff int) model {
	m.EOT, m.EFF = eot, eff
	return m
}

// sameSystem reports whether a scenario has the same run in two models. Other settings only admit faults.
func (m model) sameSystem(other model) bool {
	sameNetwork := m.Async == other.Async && m.Reliable == other.Reliable && m.FIFO == other.FIFO
	return sameNetwork && sameElements(m.Nodes, other.Nodes)
}

func sameElements(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// settled returns the model in which crashes stop at EFF.
func (m model) settled() model {
	if last := max(m.EFF, 1); m.Crashes > 0 && (m.CrashUntil == 0 || m.CrashUntil > last) {
		m.CrashUntil = last
	}
	return m
}

// randomScripts draws runs in which inputs stop at the time quiet.
func randomScripts(
	ctx context.Context, source *datalog.Program, m model, quiet, count int, r *rand.Rand,
) (list []script) {
	ctx, cancel := meter.WithLimit(ctx, runWork)
	defer cancel()
	options := verify.Options{Spec: m.Spec(), Nodes: m.Nodes, Seed: r.Uint64()}
	simulator, err := random.New(ctx, source, options, quiet)
	for err == nil && len(list) < count {
		var drawn random.Run
		if drawn, err = simulator.Next(ctx); err == nil {
			list = append(list, script{"random", m, append([]failure.Fault(nil), drawn.Faults...)})
		}
	}
	return list
}

// blackout loses all messages of one sender until EFF, which random faults hardly ever do.
func blackout(m model, r *rand.Rand) script {
	s, spec, from := script{origin: "blackout", model: m}, m.Spec(), pick(r, m.Nodes...)
	for time := 1; time < m.EFF; time++ {
		for _, to := range m.Nodes {
			affordable := m.MaxFaults == 0 || len(s.faults) < m.MaxFaults
			if f := failure.Omit(from, to, time); to != from && affordable && spec.InBounds(f) {
				s.faults = append(s.faults, f)
			}
		}
	}
	return s
}

// scriptsFor returns runs that a claim is likely to cover. They last for patience rounds after EFF.
func scriptsFor(
	ctx context.Context, source *datalog.Program, c claim, patience int, r *rand.Rand,
) []script {
	if c.bounded() {
		free := script{origin: "failure-free", model: c.model.withBounds(c.model.EOT, 1)}
		return append(randomScripts(ctx, source, c.model, c.model.EOT, 2, r), free, blackout(c.model, r))
	}
	// The longest run can exceed its work.
	list := []script{
		{origin: "failure-free", model: c.model.withBounds(2*patience, 1)},
		{origin: "long failure-free", model: c.model.withBounds(max(2000, 2*patience), 1)},
	}
	for _, eff := range []int{2 + r.IntN(3), 5 + r.IntN(6), 11 + r.IntN(30)} {
		m := c.model.withBounds(eff+patience+10, eff)
		if c.Settle || r.IntN(2) == 0 {
			m = m.settled()
		}
		list = append(list, blackout(m, r))
		list = append(list, randomScripts(ctx, source, m, pick(r, eff, m.EOT), 2, r)...)
	}
	return list
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }
