package prove

import (
	"context"
	"errors"
	"math/rand/v2"

	"molly/circuit"
	"molly/internal/base/meter"
	"molly/internal/induction/sentset"
)

// largeCircuit is the number of gates from which a rebuild is slow enough to justify probeGrowth.
const largeCircuit = 20_000

// probeGrowth looks for an unbounded counter in a few long random runs, and returns the error of
// widen if it finds one. All inputs are constants, so a round builds no gates.
func (m *model) probeGrowth(ctx context.Context) error {
	const runs, rounds = 6, 400
	probe, err := newModel(m.program, m.Options)
	if err != nil {
		return err
	}
	probe.phases, probe.pastCrash = m.phases, m.pastCrash // its program is already rewritten
	random := rand.New(rand.NewPCG(4, 4))
	for run := range runs {
		rates := map[inputKind]float64{linkInput: 1 - float64(run)/runs, freeInput: 0.5}
		if err := probe.runFixed(ctx, rounds, func(in input, _ int) bool { return random.Float64() < rates[in.kind] }); err != nil {
			return err
		}
	}
	// Lease numbers grow while some links keep failing, and are compared after the links recover.
	for run := 0; run < 3*runs && m.relativeTimes; run++ {
		cut := map[string]bool{}
		fails := func(in input, time int) bool {
			if _, known := cut[in.name]; !known {
				cut[in.name] = random.IntN(2) == 0
			}
			return cut[in.name] && (in.kind == freeInput || (in.kind == linkInput && time < rounds/3))
		}
		for before := int64(-1); before != probe.timerBounds(); {
			before = probe.timerBounds()
			if err := probe.runFixed(ctx, rounds/2, fails); err != nil {
				return err
			}
		}
	}
	return nil
}

// briefProbe is the work in which probeGrowth finds most growing counters.
const briefProbe = meter.Second / 25

// trackedGrowth returns the error of a brief probe, if an abstract system has that counter. The
// system itself would take gigabytes to show the same.
func (m *model) trackedGrowth(ctx context.Context, abstract *sentset.Model) error {
	if m.probed || m.counters == nil {
		return nil
	}
	m.probed = true
	ctx, cancel := meter.WithLimit(ctx, briefProbe)
	defer cancel()
	growth, grows := errors.AsType[*UnsupportedError](m.probeGrowth(ctx))
	if !grows {
		return nil
	}
	if id, declared := m.source.Lookup(growth.Cap); declared && abstract.Tracks(id) {
		return growth
	}
	return nil
}

func (m *model) timerBounds() (sum int64) {
	for _, t := range m.timers {
		sum += t.bound
	}
	return sum
}

// runFixed runs one execution on given inputs, widening the timer and counter ranges as needed.
func (m *model) runFixed(ctx context.Context, rounds int, value func(in input, time int) bool) error {
	m.variables = nil
	for time := range rounds {
		s := m.newSystem()
		s.fixed = func(in input) bool { return value(in, time) }
		for _, v := range m.variables {
			s.current[v.name] = circuit.True
		}
		offered := len(m.optional)
		if _, _, err := s.advance(ctx); err != nil || s.Enabled == circuit.False {
			return err
		}
		if m.ranksStamps() && len(m.optional) > offered {
			continue // a new message had no input yet, so it has overtaken those in transit
		}
		if s.escaped == circuit.True { // widen, and repeat the round
			if err := m.widen(s.reachedEscapes(constantLane)); err != nil {
				return err
			}
			continue
		}
		m.variables = nil
		for _, u := range s.updates {
			if u.next == circuit.True {
				m.variables = append(m.variables, u.variable)
			}
		}
	}
	return nil
}

// widenAfter widens the domains that an execution of s left. It fails if they may grow forever.
func (m *model) widenAfter(ctx context.Context, s *system, escapes []escape) error {
	if err := m.widen(escapes); err != nil || m.probed || (s.Circuit.Len() < largeCircuit && !m.relativeTimes) {
		return err
	}
	m.probed = true
	return m.probeGrowth(ctx)
}
