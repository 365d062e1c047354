package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// Proof is the result of a [Prover].
type Proof struct {
	// Holds means that no admissible execution violates the invariant or overflows an integer.
	Holds bool
	// Reason explains why there is no proof.
	Reason string
	// Misdirects means that a message may have a sender or receiver that is not a node.
	Misdirects bool
	// RoundSize is the number of gates in the circuit of one round.
	RoundSize int
}

// A Prover tries to prove the invariant of the search's program and failure model by induction over
// the rounds. Package prove provides one. The error is the context's or an *InternalError.
type Prover func(context.Context) (Proof, error)

// ErrNoProof ends a search with the strategy IC3 that cannot certify the program.
var ErrNoProof = errors.New("IC3 found no proof for these bounds")

// shortHorizons are the EOTs at which to look for witnesses before evaluating a long run.
var shortHorizons = []int{3, 12, 48}

// induction certifies the program with Options.Prover. Vacuity, claims and warnings depend on the
// bounds, so they come from symbolic evaluations: of smaller failure models first, and of the whole
// one only if those leave something open.
func (s *search) induction(free Judged) error {
	if len(free.Violated) > 0 {
		return fmt.Errorf("%w: the failure-free run violates the invariant", ErrNoProof)
	}
	proof, err := s.options.Prover(s.ctx)
	if err != nil {
		return err
	}
	if !proof.Holds {
		return fmt.Errorf("%w: %s", ErrNoProof, proof.Reason)
	}
	if s.options.verdictOnly {
		return s.done()
	}
	s.proved = &partialSpaces{search: s, free: free, proof: proof, built: map[failure.Spec]*eval.Space{}}
	if err := s.proved.prepareWarnings(); err != nil {
		return err
	}
	if err := s.proved.checkVacuity(); err != nil {
		return err
	}
	return s.done()
}

// partialSpaces finds witnesses for a proved program in evaluations of parts of its failure model. A
// concrete run under the whole model confirms each witness.
type partialSpaces struct {
	search *search
	free   Judged
	proof  Proof
	built  map[failure.Spec]*eval.Space
}

// build evaluates a failure model with little SAT sweeping, which would prove much of the invariant
// again. Sweeping is needed only if a round outgrows that of the proof, through values that the proof
// has shown to be unreachable.
func (p *partialSpaces) build(spec failure.Spec) (space *eval.Space, err error) {
	spec.Skew = p.search.options.Spec.Skew // the program has been rewritten for it
	if p.built[spec] == nil {
		how := eval.BuildOptions{Project: true, SweepAbove: 2 * p.proof.RoundSize}
		if p.faultless() {
			how.SweepAbove = 0 // sweeping is cheap, and every later round would repeat what it removes
		}
		p.built[spec], err = p.search.eval.Build(p.search.ctx, spec, how)
	}
	return p.built[spec], tooLarge(err)
}

// faultless reports whether the whole failure model has only inputs.
func (p *partialSpaces) faultless() bool {
	return withoutFaults(p.search.options.Spec) == p.search.options.Spec
}

// complete evaluates the whole failure model.
func (p *partialSpaces) complete() error {
	if p.search.space != nil {
		return nil
	}
	if p.search.options.rival && p.faultless() {
		return errWithdrawn // the symbolic search is making the same evaluation
	}
	space, err := p.build(p.search.options.Spec)
	if err != nil {
		return err
	}
	p.search.setSpace(space)
	return p.search.crossCheck(p.free, space.Circuit.Evaluate(nil))
}

// short lists the failure models that end much earlier.
func (p *partialSpaces) short() (list []failure.Spec) {
	for _, eot := range shortHorizons {
		if spec := p.search.options.Spec; 2*eot <= spec.EOT {
			list = append(list, shortened(spec, eot))
		}
	}
	return list
}

func shortened(spec failure.Spec, eot int) failure.Spec {
	spec.EOT, spec.EFF = min(spec.EOT, eot), min(spec.EFF, eot)
	return spec
}

// prepareWarnings evaluates the whole failure model for search.warn, unless there can be no warning.
func (p *partialSpaces) prepareWarnings() error {
	silent := silence(p.free.Run.Silent())
	for _, spec := range p.short() {
		for _, node := range slices.Clone(silent) {
			if p.proof.Misdirects || !slices.Contains(silent, node) {
				continue
			}
			exchanges := func(space *eval.Space) circuit.Lit { return space.Circuit.Or(space.Exchanges(node)...) }
			w := p.witness(spec, exchanges, false)
			if w.err != nil {
				return w.err
			}
			if !w.found {
				continue
			}
			run, err := p.confirm(w.scenario)
			if err != nil {
				return err
			}
			if run != nil {
				silent.intersect(run.Silent())
			}
		}
	}
	if len(silent) == 0 && !p.proof.Misdirects {
		return nil
	}
	return p.complete()
}

// checkVacuity sets Verdict.Owed if a simple scenario decides it, and otherwise evaluates the whole
// failure model for search.done.
func (p *partialSpaces) checkVacuity() error {
	o, spec := &p.search.verdict.Owed, p.search.options.Spec
	var candidates []failure.Scenario
	switch {
	case p.search.space != nil:
		return nil
	case o.FailureFree:
		const early = 12 // a long run has too many faults to list
		faults := shortened(spec, early).Faults(p.search.options.Nodes)
		for _, f := range faults[max(0, len(faults)-3):] {
			candidates = append(candidates, failure.Scenario{f})
		}
	case spec.Inputs.HasOptional() && !p.faultless():
		nonVacuous := func(space *eval.Space) circuit.Lit { return p.search.checker.query(space).pre() }
		w := p.witness(withoutFaults(spec), nonVacuous, true)
		if w.err != nil {
			return w.err
		}
		if w.found {
			candidates = append(candidates, w.scenario)
		}
	}
	for _, sc := range candidates {
		run, err := p.confirm(sc)
		if err != nil {
			return err
		}
		if run != nil && p.search.checker.nonVacuous(run) {
			o.UnderFaults = true
			if !o.FailureFree {
				o.First = sc
			}
			return nil
		}
	}
	return p.complete()
}

// witness solves for a scenario of a smaller failure model that satisfies a condition.
func (p *partialSpaces) witness(spec failure.Spec, condition func(*eval.Space) circuit.Lit, first bool) witness {
	space, err := p.build(spec)
	if err != nil {
		return witness{err: err}
	}
	o := p.search.options
	o.Spec = spec
	return o.witness(p.search.ctx, space.Circuit, condition(space), first)
}

// confirm runs a scenario of a smaller failure model. The run is nil if the whole model lacks it.
func (p *partialSpaces) confirm(sc failure.Scenario) (*eval.Run, error) {
	if sc.Admissible(p.search.options.Spec, p.search.options.Nodes) != nil {
		return nil, nil
	}
	return p.search.world.Run(p.search.ctx, sc)
}

// decideProbes decides the probes in the smallest failure models that suffice. A scenario without
// faults precedes all others, so it can be a first witness; one with an earlier EOT cannot.
func (p *partialSpaces) decideProbes(probes []*probe) error {
	needsFirst := func() bool {
		return slices.ContainsFunc(probes, func(q *probe) bool { return q.witness && !q.decided })
	}
	if spec := p.search.options.Spec; p.search.space == nil && needsFirst() && spec.Inputs.HasOptional() && !p.faultless() {
		if err := p.solveIn(withoutFaults(spec), probes); err != nil {
			return err
		}
	}
	for _, spec := range p.short() {
		if p.search.space != nil || needsFirst() {
			break
		}
		if err := p.solveIn(spec, probes); err != nil {
			return err
		}
	}
	probes = undecided(probes)
	if len(probes) == 0 {
		return nil
	}
	if err := p.complete(); err != nil {
		return err
	}
	return p.search.solveProbes(probes, p.search.space)
}

// solveIn decides the probes that have a witness in a smaller failure model.
func (p *partialSpaces) solveIn(spec failure.Spec, probes []*probe) error {
	j := *p.search.checker
	j.eot = spec.EOT
	var n *antecedents
	for _, q := range probes {
		if q.decided {
			continue
		}
		w := p.witness(spec, func(space *eval.Space) circuit.Lit {
			if n == nil {
				n = j.antecedents(&space.Lineage, space.Circuit, true)
			}
			return space.Circuit.Or(q.when(n)...)
		}, q.witness)
		if w.err != nil {
			return w.err
		}
		if !w.found {
			continue
		}
		run, err := p.confirm(w.scenario)
		if err != nil {
			return err
		}
		if run != nil {
			p.search.observe(probes, run)
			q.decided = q.found && (!q.witness || slices.Equal(q.scenario, w.scenario))
		}
	}
	return nil
}
