package prove

import (
	"context"
	"math/rand/v2"
	"slices"

	"molly/circuit"
)

// largeCircuit is the number of gates from which each widening is slow enough to justify a probe.
const largeCircuit = 20_000

// probeGrowth looks for an unbounded counter in a few long random runs, and returns the error of
// widen if it finds one. All inputs are constants, so a round builds no gates.
func (m *model) probeGrowth(ctx context.Context) error {
	const runs, rounds = 6, 400
	probe, err := newModel(m.program, m.Options)
	if err != nil {
		return err
	}
	random := rand.New(rand.NewPCG(4, 4))
	total := runs
	if m.relativeTimes { // a lease is renewed forever only if the same links keep failing
		total *= 4
	}
	for run := range total {
		rates := map[inputKind]float64{linkInput: 1 - float64(run)/runs, freeInput: 0.5}
		// In the later runs, each link either always fails or never does.
		cut := map[string]bool{}
		fixed := func(in input) bool {
			if run < runs || in.kind != linkInput {
				return random.Float64() < rates[in.kind]
			}
			if _, known := cut[in.name]; !known {
				cut[in.name] = random.IntN(2) == 0
			}
			return cut[in.name]
		}
		probe.variables = nil
		for range rounds {
			s := probe.newSystem()
			s.fixed = fixed
			for _, v := range probe.variables {
				s.current[v.name] = circuit.True
			}
			if err := s.round(ctx); err != nil {
				return err
			}
			if s.Enabled == circuit.False {
				break
			}
			if s.escaped == circuit.True { // widen, and repeat the round
				if err := probe.widen(slices.DeleteFunc(s.escapes, func(e escape) bool { return e.lit != circuit.True })); err != nil {
					return err
				}
				continue
			}
			probe.variables = nil
			for _, u := range s.updates {
				if u.next == circuit.True {
					probe.variables = append(probe.variables, u.variable)
				}
			}
		}
	}
	return nil
}

// widenAfter widens the domains of a system to cover escapes, unless they may grow forever.
func (m *model) widenAfter(ctx context.Context, s *system, escapes []escape) error {
	if err := m.widen(escapes); err != nil || m.probed || s.Circuit.Len() < largeCircuit && !m.relativeTimes {
		return err
	}
	m.probed = true
	return m.probeGrowth(ctx)
}
