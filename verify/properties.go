package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// Status is the verdict on one invariant or reachability claim.
type Status string

// The statuses. StatusReached and StatusUnreached apply only to reachability claims.
const (
	StatusHolds     Status = "holds"
	StatusViolated  Status = "violated"
	StatusVacuous   Status = "vacuous"
	StatusReached   Status = "reached"
	StatusUnreached Status = "unreached"
	StatusUndecided Status = "undecided"
)

// PropertyVerdict is the result for one invariant or claim.
type PropertyVerdict struct {
	datalog.Property
	Status Status
	// Scenario violates the invariant or reaches the claim, for the first time at Time.
	Scenario failure.Scenario
	Time     int
	// Spec has the bounds of Scenario if a search of this invariant alone has found it, and is otherwise nil.
	Spec *failure.Spec
	// Reason explains, if possible, why an invariant is vacuous or a claim is unreached. ReasonPos is
	// the source position of the rule or premise responsible.
	Reason    string
	ReasonPos datalog.Position
	// Note is a caveat on an invariant that holds, such as [NeverTogether].
	Note string
}

// NeverTogether is the note on an invariant whose premises hold only in different executions.
const NeverTogether = "its premises hold only in different executions"

// Describe explains a vacuous or unreached property in a sentence.
func (q PropertyVerdict) Describe() string {
	if q.Kind == datalog.SometimesProperty {
		return fmt.Sprintf("claim %q is not reached: %s", q.Name, q.Reason)
	}
	return fmt.Sprintf("invariant %q is vacuous: %s", q.Name, q.Reason)
}

// PropertiesWith returns the properties that have one of the statuses.
func (v *Verdict) PropertiesWith(statuses ...Status) []PropertyVerdict {
	return slices.DeleteFunc(slices.Clone(v.Properties), func(q PropertyVerdict) bool {
		return !slices.Contains(statuses, q.Status)
	})
}

// ClaimsFail reports whether some reachability claim has no witness.
func (v *Verdict) ClaimsFail() bool {
	return slices.ContainsFunc(v.Properties, func(q PropertyVerdict) bool {
		return q.Kind == datalog.SometimesProperty && q.Status != StatusReached
	})
}

// NoInvariant is the caveat for a program that has reachability claims but no invariant.
const NoInvariant = "no invariant was checked"

// affordableFacts limits the facts in the symbolic evaluation that decides the remaining properties
// after a counterexample. Unlike a time limit, it keeps the output deterministic.
const affordableFacts = 4000

// decideProperties gives each invariant and claim a verdict after the search has ended. A resource
// limit leaves properties undecided; only errors that invalidate the verdict are returned.
func (s *search) decideProperties() error {
	v, p := s.verdict, s.world.program
	var checks []*propertyCheck
	var probes []*probe
	trivial := v.Trivial
	if v.Kind == Counterexample && len(p.Invariants()) > 1 { // the other invariants must not seem to hold
		trivial, _ = p.TrivialInvariants()
	}
	for _, q := range append(p.Invariants(), p.Claims()...) {
		c := s.newPropertyCheck(q, trivial)
		checks, probes = append(checks, c), append(probes, c.probes()...)
	}
	var err error
	if v.Complete {
		err = s.decideProbes(probes)
	}
	if err == nil && slices.ContainsFunc(checks, (*propertyCheck).needsPremises) {
		var n *antecedents
		n, err = s.separately(true)
		for _, c := range checks {
			c.matchPremises(n)
		}
	}
	if fatal(err) {
		return err
	}
	unmatchable := !p.HasInvariant() && p.Never != datalog.NoRelation
	for _, c := range checks {
		v.Properties = append(v.Properties, c.verdict())
		unmatchable = unmatchable && (c.Kind != datalog.NeverProperty || len(c.mismatches)+c.lateTimers() >= len(c.Rules))
	}
	v.OnlyClaims = p.OnlyClaims()
	v.Vacuous = v.Kind == Certified && (v.Vacuous || unmatchable) && !v.OnlyClaims
	return nil
}

// decideProbes decides which of the probes' conditions hold in some admissible execution, as far as
// the strategy and the size of the problem allow.
func (s *search) decideProbes(probes []*probe) error {
	probes = undecided(probes)
	if len(probes) == 0 {
		return nil
	}
	free, err := s.world.Free(s.ctx)
	if err != nil {
		return err
	}
	s.observe(probes, free)
	probes = undecided(probes)
	switch {
	case len(probes) == 0, s.options.Strategy == Random:
		return nil
	case s.options.rival && len(s.verdict.Findings) > 0: // decide as much as a symbolic search would
	case s.options.Strategy == Exhaustive, s.options.Strategy == Classes:
		return s.enumerateProbes(probes)
	case s.proved != nil:
		return s.proved.decideProbes(probes)
	case len(s.verdict.Findings) == 0 && s.space != nil:
		return s.solveProbes(probes, s.space)
	}
	space, err := s.affordableSpace()
	if space == nil {
		return err
	}
	return s.solveProbes(probes, space)
}

// affordableSpace returns the symbolic evaluation of all executions, or nil if it is too large.
func (s *search) affordableSpace() (*eval.Space, error) {
	switch known := s.world.Known(); {
	case known == nil, s.world.contested:
	case known.Facts() > affordableFacts:
		return nil, nil
	default:
		return known.Fresh(), nil
	}
	o := s.options
	o.MaxFacts = affordableFacts
	w, err := NewSearchWorld(s.ctx, s.world.program, o)
	if err != nil {
		return nil, err
	}
	return w.Space(s.ctx)
}

// observe records a concrete run as the witness of each probe (query) whose condition it satisfies,
// unless the probe is decided or has a smaller witness.
func (s *search) observe(probes []*probe, run *eval.Run) {
	n := s.checker.antecedents(run.Lineage, circuit.New(), true)
	for _, q := range probes {
		if !q.improvedBy(run.Scenario) {
			continue
		}
		if t := slices.Index(q.when(n), circuit.True); t >= 0 {
			q.found, q.scenario, q.time = true, run.Scenario, t+1
			q.decided = !q.witness || len(run.Scenario) == 0
		}
	}
}

func (s *search) enumerateProbes(probes []*probe) error {
	run, err := s.eval.Run(s.ctx, s.options.Spec, nil)
	for sc := range s.options.Spec.Each(s.options.Nodes) {
		if err == nil && slices.ContainsFunc(probes, func(q *probe) bool { return q.improvedBy(sc) }) && s.selects(sc) {
			if run, err = s.eval.Resume(s.ctx, run, sc); err == nil {
				s.observe(probes, run)
			}
		}
		if err != nil {
			return err
		}
	}
	for _, q := range probes {
		q.decided = true
	}
	return nil
}

// solveProbes solves for a scenario that satisfies each probe's condition, unless one found earlier
// does, and confirms each scenario with a concrete run.
func (s *search) solveProbes(probes []*probe, space *eval.Space) error {
	n := s.checker.antecedents(&space.Lineage, space.Circuit, true)
	conditions := make([]circuit.Lit, len(probes))
	for i, q := range probes {
		conditions[i] = space.Circuit.Or(q.when(n)...)
	}
	for i, q := range probes {
		if q.decided {
			continue
		}
		w, early := s.claims.result(q.claim)
		if !early {
			w = s.options.witness(s.ctx, space.Circuit, conditions[i], q.witness)
		}
		sc, found, err := w.scenario, w.found, w.err
		if err != nil {
			return err
		}
		if found {
			run, err := s.world.run(s.ctx, sc)
			if err != nil {
				return err
			}
			s.observe(probes, run)
		}
		if found != q.found {
			return &InternalError{fmt.Sprintf("symbolic and concrete evaluation disagree on a property under %v", sc)}
		}
		q.decided = true
	}
	return nil
}
