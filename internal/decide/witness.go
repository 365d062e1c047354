package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// witnessClaims accepts a proof once each claim has a witness within the given bound, and reports whether
// it has. The prover knows no bounds, so a bounded search may have to supply such a witness.
func (f *findings) witnessClaims(ctx context.Context) bool {
	proof := f.unwitnessed
	if proof == nil {
		return false
	}
	for i, q := range proof.Properties {
		if q.Witness == nil || f.problem.onlyViolations {
			continue
		}
		candidates := append([]*prove.Witness{q.Witness}, f.certifiedWitnesses(q.Name)...)
		fitting := slices.IndexFunc(candidates, func(w *prove.Witness) bool { return f.problem.withinBound(w, proof.Recovery) })
		if fitting < 0 {
			return false
		}
		proof.Properties[i].Witness = candidates[fitting]
	}
	f.proof = proof
	worktrace.Report(ctx, worktrace.Proved)
	return true
}

// certifiedWitnesses returns the runs in which iterative deepening has reached a claim.
func (f *findings) certifiedWitnesses(claim string) (list []*prove.Witness) {
	for _, v := range f.certified {
		for _, q := range v.PropertiesWith(verify.StatusReached) {
			if q.Name == claim {
				list = append(list, &prove.Witness{Spec: v.Spec, Scenario: q.Scenario})
			}
		}
	}
	return list
}

// withinBound reports whether a run is within the given bound, and leaves some time for recovery.
func (s *setup) withinBound(w *prove.Witness, recovery int) bool {
	switch {
	case !s.OpenEOT:
		return w.Spec.EOT <= s.Spec.EOT && w.Spec.EFF <= s.Spec.EOT-recovery
	case !s.OpenEFF:
		spec := w.Spec
		spec.EOT, spec.EFF = max(spec.EOT, s.Spec.EFF), s.Spec.EFF
		return w.Scenario.Admissible(spec, s.Nodes) == nil
	}
	return true
}

// minimizeWitnesses is [minimizeWitnesses] within the given bound.
func (f *findings) minimizeWitnesses(ctx context.Context, work meter.Work) {
	before := slices.Clone(f.proof.Properties)
	minimizeWitnesses(ctx, f.problem.Program, f.proof, work)
	for i, q := range f.proof.Properties {
		if q.Witness != nil && !f.problem.withinBound(q.Witness, f.proof.Recovery) {
			f.proof.Properties[i] = before[i]
		}
	}
}

// leastWitnessWork is the work that minimizeWitnesses may take even after a quick proof.
const leastWitnessWork = meter.Second / 4

// minimizeWitnesses gives each claim of a proof the witness with the fewest faults, among the runs that are
// about as long as its own. It takes a fraction of the proof's work, and then keeps the witnesses that it has.
func minimizeWitnesses(ctx context.Context, p *datalog.Program, proof *prove.Result, work meter.Work) {
	if len(proof.Options.Caps) > 0 {
		return // a bounded search could exceed them
	}
	if !slices.ContainsFunc(proof.Properties, func(q prove.Property) bool { return q.Witness != nil }) {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, max(work/runsPart, leastWitnessWork))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, string(witnessSearch))
	defer end()
	// Most claims need no fault, and that search is far cheaper.
	for _, faulty := range []bool{false, true} {
		for i, q := range proof.Properties {
			if q.Witness == nil || q.Witness.Scenario.Size() == 0 {
				continue
			}
			spec := q.Witness.Spec
			if !faulty {
				spec.EOT += reactionRounds // a fault can be a shortcut
				spec.EFF, spec.Crashes, spec.Restarts, spec.Skew = 0, 0, 0, 0
			}
			if w := smallestWitness(ctx, p, proof.Options, q.Name, spec); w != nil {
				proof.Properties[i].Witness = w
			}
		}
	}
}

// smallestWitness returns the first run under some bounds that reaches a claim, or nil.
func smallestWitness(
	ctx context.Context, source *datalog.Program, o prove.Options, claim string, spec failure.Spec,
) *prove.Witness {
	p := Problem{Spec: spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts, Solver: solver.CDCL}
	p.Program, _ = source.Select(claim) // the name is its own
	p.Spec.Inputs = nil
	p.Properties = true
	v, err := verify.Verify(ctx, p.Program, p.Options)
	if err != nil || len(v.PropertiesWith(verify.StatusReached)) == 0 {
		return nil
	}
	reached := v.PropertiesWith(verify.StatusReached)[0]
	eff := max(random.NeedsEFF(reached.Scenario), 1)
	if o.Settle {
		eff = max(eff, lastEvent(reached.Scenario.Crashes()))
	}
	w := &prove.Witness{Spec: o.Bounded(max(reached.Time, eff, lastEvent(reached.Scenario)), eff)}
	bound, err := source.ForRuns(ctx, o.Nodes, w.Spec, reached.Scenario)
	if err != nil {
		return nil
	}
	w.Spec.Inputs = bound.Choices()
	if w.Scenario, err = w.Spec.Inputs.FindAll(reached.Scenario); err != nil {
		return nil
	}
	return w
}
