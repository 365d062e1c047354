package tolerance

import (
	"slices"

	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/verify"
	"molly/verify/prove"
)

// Claim returns the claim of an outcome of a row, if that holds or has a proof for small values. Otherwise it
// returns nil. A row can inherit its result from another, so the claim is always that of the row's own problem.
func (r *Result) Claim(row *Row, o *Outcome) *claim.Claim {
	if o == nil || (!o.Verdict.Holds() && o.scope == nil) {
		return nil
	}
	program, part := r.ProgramOf(row), claim.Part{Properties: r.Progress, IfRestarted: o.IfRestarted}
	if o == row.Safety {
		part.Properties = r.Safety
	}
	if o.Verdict == Certified {
		return claim.Certified(program, verify.Options{Spec: o.Spec, Nodes: row.Nodes, Outcomes: r.outcomes}, part)
	}
	problem := row.Problem(verify.Options{Outcomes: r.outcomes})
	problem.Program = program
	if selected, err := program.Select(part.Properties...); err == nil {
		problem.Program = selected
	}
	proof := &prove.Result{Options: decide.ProofOptions(problem), Recovery: o.Recovery}
	proof.Network = r.networkOf(row, o)
	if small := o.scope; o.Verdict != Proved {
		part = small.Part
		proof.Options.Caps, proof.FailureFreeRounds = small.Proof.Options.Caps, small.Proof.FailureFreeRounds
	}
	return claim.Proved(claim.Problem{Program: program, Spec: row.Spec}, proof, part)
}

// NeedsPunctuality reports whether a row states a proof that holds only if messages take one round.
func (r *Result) NeedsPunctuality(row *Row) bool {
	return !r.InDoubt(row) && slices.ContainsFunc(row.Outcomes(), func(o *Outcome) bool {
		c := r.Claim(row, o)
		return c != nil && slices.Contains(c.Conditions(), claim.IfPunctual)
	})
}

// networkOf returns what is known about late messages for the proof of an outcome.
func (r *Result) networkOf(row *Row, o *Outcome) prove.Network {
	network := o.network
	origin, proved := Origin(row, o)
	network.Stated = network.Stated || r.statesTiming || row.Spec.EFF <= 1
	if origin.Spec.Async || (proved.lemmas != nil && proved.lemmas.AnyNetwork) {
		network.Stated = true // the proof has no such assumption
	}
	return network
}

// Origin returns the row and the outcome whose search has established an outcome of a row. A proof under a
// wider failure model can succeed although prove refuses the row's own.
func Origin(row *Row, o *Outcome) (*Row, *Outcome) {
	switch {
	case o.wider == nil:
		return row, o
	case o == row.Safety:
		return o.wider, o.wider.Safety
	}
	return o.wider, o.wider.Progress
}

// describePass returns the short form of the claim of a row that holds.
func (r *Result) describePass(row *Row) string {
	stated := row.Decisive()
	for _, o := range row.Outcomes() {
		if o.Verdict == stated.Verdict && o.Recovery > stated.Recovery {
			stated = o
		}
	}
	both := row.Safety != nil && row.Progress != nil && row.Safety.Verdict == row.Progress.Verdict
	if both && stated.Verdict == Certified && row.Safety.Spec != row.Progress.Spec {
		return r.Claim(row, row.Safety).Short() + ", progress under " + r.Claim(row, row.Progress).Bounds()
	}
	return r.Claim(row, stated).Short()
}
