package verify

import (
	"context"
	"errors"
	"math/big"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/internal/bdd"
	"molly/provenance"
)

// HazardReport is one backward step of LDFI (§4.3 of the paper) on the failure-free run: the
// formula of the faults that may break the invariant, and the results of running its minimal
// solutions.
type HazardReport struct {
	Spec     failure.Spec
	Nodes    []string
	Negation provenance.Negation

	// Outcomes are the failure-free tuples that the invariant requires, sorted: the post tuples
	// that can be in pre, or the persistent tuples.
	Outcomes []Outcome
	// Formula is true for the faults that may break the invariant.
	Formula string
	// Hypotheses are the minimal admissible scenarios that make Formula true, in the
	// order of failure.Scenario.Compare.
	Hypotheses []Hypothesis

	// Rules and Messages give the role of each rule and message over all admissible executions.
	// They are nil if a resource limit ended the search first.
	Rules    []RuleRole
	Messages []MessageRole

	// Executions counts the concrete runs, the failure-free one included.
	Executions int
	// Complete means that all hypotheses were found and run. Otherwise Reason explains why not.
	Complete bool
	Reason   string

	// Vacuous means that the invariant is vacuous in every admissible execution; Owed has the
	// details. It is false if a resource limit ended the search first.
	Vacuous  bool
	Owed     Owed
	Warnings []Warning
}

// Outcome is a tuple of the failure-free run at EOT.
type Outcome struct {
	datalog.Fact
	// Formula is true for the faults that break every derivation of the tuple in the failure-free run.
	// Breakable means that an admissible scenario satisfies it; Hypothesis is the first one.
	Formula    string
	Breakable  bool
	Hypothesis failure.Scenario
	// Cuttable means that the tuple is absent from the run of some admissible scenario. Cut is the
	// first such scenario, which is a minimum cut set.
	Cuttable bool
	Cut      failure.Scenario
	// Cuts counts the admissible cut sets in normal form that are as small as Cut. It is nil if
	// there are more than MostCuts and their BDD is too large.
	Cuts *big.Int
}

// MostCuts is the number of minimum cut sets that are counted by enumeration. Larger counts use a
// BDD of at most maxCutNodes nodes.
const (
	MostCuts    = 1000
	maxCutNodes = 100_000
)

// Hypothesis is a scenario that may break the invariant (§4.3 of the paper).
type Hypothesis struct {
	Judged // only Scenario is set if it was not run
	Fate   Fate
}

// Fate is the result of running a hypothesis.
type Fate string

// The results of a hypothesis.
const (
	FateNotRun    Fate = "not run"   // a resource limit ended the search
	FateConfirmed Fate = "confirmed" // its run violates the invariant
	FateRefuted   Fate = "refuted"   // its run does not
)

// MarshalText writes the fate as one word.
func (f Fate) MarshalText() ([]byte, error) { return []byte(hyphenate(string(f))), nil }

// Hypotheses derives candidate scenarios from the lineage of the failure-free run and runs them.
// negation selects how the formula treats negated premises; with Exact, the formula is the
// complement of the invariant's justification. limit is the maximum number of hypotheses, or 0 for
// no limit. It uses only o.MaxExecutions and o.Progress.
//
// It fails like [Verify]. If a resource limit ends the search, the report is partial.
func (w *World) Hypotheses(ctx context.Context, o Options, negation provenance.Negation, limit int) (*HazardReport, error) {
	if negation != provenance.Exact {
		if err := w.supportsInexact(); err != nil {
			return nil, err
		}
	}
	s := w.begin(ctx, o)
	r := &HazardReport{Spec: s.options.Spec, Nodes: s.verdict.Nodes, Negation: negation}
	h := &hazardBuilder{search: s, negation: negation, limit: limit, report: r}
	err := h.all()
	if err != nil {
		if fatal(err) {
			return nil, err
		}
		r.Complete, r.Reason = false, reason(err)
	}
	s.warn()
	r.Executions, r.Owed, r.Warnings = s.verdict.Executions, s.verdict.Owed, s.verdict.Warnings
	return r, err
}

type hazardBuilder struct {
	search   *search
	negation provenance.Negation
	limit    int
	report   *HazardReport

	free Judged // the failure-free run
}

func (h *hazardBuilder) all() (err error) {
	if h.free, err = h.search.begin(); err != nil {
		return err
	}
	if err := h.search.ground(h.free); err != nil {
		return err
	}
	if err := h.search.checkVacuity(); err != nil {
		return err
	}
	h.report.Vacuous = h.search.verdict.Owed.Nothing()
	outcomes := h.search.outcomes(h.free.Run)
	formulas := h.formulas(outcomes)
	for i, f := range outcomes {
		if err := h.outcome(f, formulas[i]); err != nil {
			return err
		}
	}
	joint := h.joint(formulas)
	h.report.Formula = h.search.space.Circuit.Format(joint)
	ended := h.solutions(joint)
	if ended != nil && !errors.Is(ended, errExecutionLimit) {
		return ended
	}
	rules, messages, err := h.search.roles()
	if err != nil {
		h.report.Complete = false
		return err
	}
	h.report.Rules, h.report.Messages = rules, messages
	return ended
}

// formulas returns, for each fact of the failure-free run, the formula of the faults that may
// remove it.
func (h *hazardBuilder) formulas(outcomes []eval.FactID) []circuit.Lit {
	if h.negation != provenance.Exact {
		return provenance.Clocks(h.free.Run, outcomes, h.search.options.Spec, h.negation, h.search.space.Circuit)
	}
	list := make([]circuit.Lit, len(outcomes))
	for i, f := range outcomes {
		list[i] = h.unjustified(h.literal(f))
	}
	return list
}

// literal returns the condition under which a fact of the failure-free run holds.
func (h *hazardBuilder) literal(f eval.FactID) circuit.Lit {
	held := h.free.Run.Fact(f)
	may, ok := h.search.space.Find(held.Relation, held.Time, held.Args)
	if !ok {
		return circuit.False
	}
	return h.search.space.Lit(may)
}

// unjustified returns the condition that the faults falsify l's justification in the failure-free
// run: the sufficient condition for l that hazard.Justify derives from that run.
func (h *hazardBuilder) unjustified(l circuit.Lit) circuit.Lit {
	c := h.search.space.Circuit
	v := c.Evaluate(nil)
	if !v.Holds(l) {
		return circuit.True
	}
	return hazard.Justify(c, v, l, 0).Not()
}

// joint returns the formula of the faults that may break the invariant.
func (h *hazardBuilder) joint(formulas []circuit.Lit) circuit.Lit {
	switch {
	case len(h.free.Violated) > 0:
		return circuit.True
	case h.negation == provenance.Exact:
		return h.unjustified(h.search.query.any.Not())
	default:
		return h.search.space.Circuit.Or(formulas...)
	}
}

// outcome adds a required tuple to the report, with its first hypothesis and its minimum cut sets.
func (h *hazardBuilder) outcome(f eval.FactID, formula circuit.Lit) (err error) {
	o := Outcome{
		Fact:    h.free.Run.Fact(f),
		Formula: h.search.space.Circuit.Format(formula),
	}
	if o.Hypothesis, o.Breakable, err = h.search.ask(formula).Best(h.search.ctx); err != nil {
		return err
	}
	if o.Cut, o.Cuttable, err = h.search.ask(h.literal(f).Not()).Best(h.search.ctx); err != nil {
		return err
	}
	if o.Cuttable {
		if o.Cuts, err = h.cuts(h.literal(f).Not(), o.Cut.Size()); err != nil {
			return err
		}
	}
	h.report.Outcomes = append(h.report.Outcomes, o)
	return nil
}

// cuts counts the scenarios that satisfy l with the given number of faults, which is the minimum.
func (h *hazardBuilder) cuts(l circuit.Lit, faults int) (*big.Int, error) {
	n, more, err := h.search.ask(l).CountFewest(h.search.ctx, MostCuts)
	if err != nil {
		return nil, err
	}
	if !more {
		return big.NewInt(int64(n)), nil
	}
	function, err := h.search.compile(l, maxCutNodes)
	if err == nil {
		var byFaults []*big.Int
		if byFaults, err = function.ByFaults(h.search.ctx); err == nil {
			return byFaults[faults], nil
		}
	}
	if _, ok := errors.AsType[*bdd.TooLargeError](err); ok {
		return nil, nil
	}
	return nil, err
}

// solutions enumerates the minimal scenarios that satisfy a formula and runs each.
func (h *hazardBuilder) solutions(formula circuit.Lit) error {
	q := h.search.ask(formula)
	var ended error
	for {
		sc, found, err := q.Best(h.search.ctx)
		if err != nil {
			return err
		}
		if !found {
			h.report.Complete = ended == nil
			return ended
		}
		if h.limit > 0 && len(h.report.Hypotheses) == h.limit {
			h.report.Reason = "the limit on candidates was reached"
			return ended
		}
		h.search.candidates++
		h.search.emit(Event{Kind: Proposed, Scenario: sc})
		c := Hypothesis{Judged{Scenario: sc}, FateNotRun}
		if ended == nil {
			err = h.try(&c)
		}
		h.report.Hypotheses = append(h.report.Hypotheses, c)
		switch {
		case errors.Is(err, errExecutionLimit):
			ended = err
		case err != nil:
			return err
		}
		q.Exclude(sc)
	}
}

// try runs a hypothesis, reusing the failure-free run if it has no faults.
func (h *hazardBuilder) try(c *Hypothesis) error {
	j := h.free
	if len(c.Scenario) > 0 {
		var err error
		if j, err = h.search.run(c.Scenario); err != nil {
			return err
		}
	}
	if err := h.search.crossCheck(j, h.search.space.Circuit.Evaluate(c.Scenario)); err != nil {
		return err
	}
	c.Judged, c.Fate = j.dropRun(), FateRefuted
	if len(c.Violated) > 0 {
		c.Fate = FateConfirmed
	}
	return nil
}

// Number counts the hypotheses with the given result.
func (r *HazardReport) Number(f Fate) int {
	n := 0
	for _, c := range r.Hypotheses {
		if c.Fate == f {
			n++
		}
	}
	return n
}
