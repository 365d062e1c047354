package eval

import (
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
)

// SAT sweeping (package satsweep) simplifies a symbolic evaluation. A circuit can be false in
// every admissible scenario without folding to false. If a program keeps a counter, c(N, 3) and
// c(N, 4) are each possible but never both, yet their joint consequences are joined again and
// again. Such facts are harmless, but there can be hundreds for each real one.
//
// So when a stratum is complete, facts that are false in all admissible scenarios are dropped, and
// those true in all become constant. The result stays exact for admissible scenarios only. When to
// sweep depends only on counts, so the result does not depend on the solver.

// SAT sweeping begins after a round with at least beginFirings firings, and beginRatio times as
// many as without faults. The number of firings per round must also still be growing, because
// sweeping pays off by preventing growth.
const (
	beginRatio   = 10
	beginFirings = 1000
	beginGrowth  = 115 // percent of the previous round's firings
)

// SAT sweeping first checks a sample of a stratum's possibly constant facts. If at least one in
// worthOf is constant, all are checked, and sampling is skipped while that rate holds. Otherwise
// the stratum is skipped with exponential back-off, from one round up to longestBackoff.
const (
	sampleSize     = 4
	worthOf        = 4
	longestBackoff = 64
)

// satSweep is the state of SAT sweeping, which finds the facts that are constant.
type satSweep struct {
	*satsweep.Sweeper
	spec     failure.Spec
	always   bool
	begun    bool
	strata   []gain
	without  circuit.Valuation // the values of the circuit in the failure-free scenario
	previous int               // the number of firings in the previous round
	known    int               // the number of firings in all rounds examined so far
}

// gain records how well SAT sweeping has paid off in one stratum.
type gain struct {
	worth   bool // the last sweep found enough constant facts to skip sampling
	until   int  // skip the stratum before this time
	backoff int  // length of the last back-off, in rounds
}

// fewInputs reports whether a failure model is small enough for SAT sweeping and mutual exclusions.
// Both begin by listing all inputs and faults, and cannot be canceled meanwhile.
func fewInputs(spec failure.Spec) bool {
	const maxInputs = 500_000
	n := 0
	for _, in := range spec.Inputs.List() {
		n += len(in.Times)
	}
	return n <= maxInputs
}

func newSATSweep(o satsweep.Options, c *circuit.Circuit, spec failure.Spec, nodes []string, strata int) *satSweep {
	return &satSweep{
		Sweeper: satsweep.New(c, spec, nodes, o.Ask(c, spec, nodes)),
		spec:    spec,
		always:  o.Always, begun: o.Always, strata: make([]gain, strata), without: *c.Evaluate(nil),
	}
}

// considerSATSweep enables sweeping if the last round suggests that it will pay off.
func (m *machine) considerSATSweep() {
	w := m.satSweep
	if w == nil || w.begun || !fewInputs(w.spec) {
		return
	}
	last := m.firings[w.known:]
	w.known = len(m.firings)
	previous := w.previous
	w.previous = len(last)
	if len(last) < max(beginFirings, m.build.SweepAbove) || 100*len(last) < beginGrowth*previous {
		return
	}
	m.circuit.Extend(&w.without)
	without := 0
	for i := range last {
		if w.without.Holds(last[i].lit) {
			without++
		}
	}
	w.begun = len(last) > beginRatio*without
}

// candidate is a fact that may be true in all admissible scenarios, or false in all.
type candidate struct {
	fact FactID
	lit  circuit.Lit // the fact's literal or its complement, whichever may be always false
}

// satSweepStratum replaces the facts of a complete stratum that are constant in all admissible
// scenarios.
func (m *machine) satSweepStratum(number int) {
	w := m.satSweep
	if w == nil || !w.begun || m.err != nil || m.now < w.strata[number].until {
		return
	}
	if m.now == m.eot && !w.always && !w.Complete() {
		return // in the last round, sweeping saves little and its SAT queries are hardest
	}
	s := &m.strata[number]
	candidates := m.candidates(s)
	if len(candidates) == 0 {
		return
	}
	g := &w.strata[number]
	var constants []candidate
	worth := g.worth || w.always
	if !worth {
		constants, worth = m.sample(candidates)
	}
	if worth {
		constants = m.constants(candidates)
		g.backoff, g.worth = 0, worthOf*len(constants) >= len(candidates)
	} else {
		g.backoff = min(max(2*g.backoff, 1), longestBackoff)
		g.until = m.now + 1 + g.backoff
	}
	m.replace(s, constants)
}

// candidates lists the facts of a stratum that are constant in all simulated scenarios.
func (m *machine) candidates(s *stratum) []candidate {
	var list []candidate
	if err := m.satSweep.Simulate(m.ctx); err != nil {
		m.fail(m.describeMemoryError(err))
		return nil
	}
	for _, relation := range s.relations {
		for _, id := range m.table(relation, m.now).ids {
			l := m.facts[id].lit
			if l == circuit.True {
				continue
			}
			if never, ok := m.satSweep.Candidate(l); ok {
				list = append(list, candidate{id, never})
			}
		}
	}
	m.tick(len(list))
	return list
}

// sample runs SAT checks on a few possibly constant facts. It returns those that are constant, and
// whether they are frequent enough to check all candidates.
func (m *machine) sample(candidates []candidate) (constants []candidate, worth bool) {
	n := min(sampleSize, len(candidates))
	for i := 0; i < n && worthOf*len(constants) < n; i++ {
		c := candidates[i*len(candidates)/n]
		constants = append(constants, m.constants([]candidate{c})...)
	}
	return constants, worthOf*len(constants) >= n
}

// constants returns the candidates that the SAT solver proves constant.
func (m *machine) constants(candidates []candidate) []candidate {
	if m.err != nil {
		return nil
	}
	lits := make([]circuit.Lit, len(candidates))
	for i, c := range candidates {
		lits[i] = c.lit
	}
	refuted, err := m.satSweep.Refuted(m.ctx, lits)
	if err != nil {
		m.fail(m.describeMemoryError(err))
		return nil
	}
	var constants []candidate
	for i, c := range candidates {
		if !refuted[i] {
			constants = append(constants, c)
		}
	}
	return constants
}

// replace sets the literals of constant facts to false or true.
func (m *machine) replace(s *stratum, constants []candidate) {
	if m.err != nil || len(constants) == 0 {
		return
	}
	for _, c := range constants {
		if r := m.reduction; r != nil && r.reducer != nil {
			r.reducer.Refute(c.lit)
		}
		f := &m.facts[c.fact]
		if f.lit != c.lit {
			f.lit = circuit.True
			continue
		}
		f.lit = circuit.False
		for i := f.firings; i != none; i = m.firings[i].next {
			m.firings[i].lit = circuit.False
		}
		for i := f.rows; i != none; i = m.rows[i].next {
			m.rows[i].lit = circuit.False
		}
	}
	for _, relation := range s.relations {
		if t := m.table(relation, m.now); s.recursive { // drop firings that depend on a false fact
			for _, id := range t.ids {
				m.settleFirings(s, id)
			}
		}
	}
	for _, relation := range s.relations {
		m.dropFalse(m.table(relation, m.now))
	}
}
