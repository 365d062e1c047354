package decide

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Effective disables the kinds of faults for which the model has no time before EFF.
func Effective(spec failure.Spec) failure.Spec {
	if spec.EFF > 1 {
		return spec
	}
	return WithoutFiniteFaults(spec)
}

// EffectiveFor is [Effective], but keeps a reliable network if the queues of a program depend on it.
func EffectiveFor(p *datalog.Program, spec failure.Spec) failure.Spec {
	effective := Effective(spec)
	if p.KeepsCopies(spec) {
		effective.Async, effective.Reliable = true, true
	}
	return effective
}

// ProofModel returns the failure model of the proofs in an answer, without bounds. It reports whether there is a
// proof, and the given EFF has kept some kind of fault out of it.
func (a *Answer) ProofModel() (spec failure.Spec, narrower bool) {
	if a.Theorems == nil || a.Asked.OpenEFF || a.Asked.Program == nil {
		return spec, false
	}
	spec = EffectiveFor(a.Asked.Program, a.Asked.Spec)
	narrower = spec != a.Asked.Spec
	spec.EOT, spec.EFF, spec.Inputs = 0, 0, nil
	return spec, narrower
}

// WithoutFiniteFaults disables the kinds of faults that occur only before EFF. It keeps FIFO, which
// also orders the messages in a queue.
func WithoutFiniteFaults(spec failure.Spec) failure.Spec {
	spec.NoLoss = true
	spec.Delay = 0
	spec.Twice = false
	spec.Async = false
	spec.Reliable = false
	spec.Restarts = 0
	spec.Pauses = 0
	return spec
}

// NeedsEFF reports whether a program has faults that only an early EFF can disable.
func NeedsEFF(p *datalog.Program, spec failure.Spec) bool {
	return spec.Skew > 0 || DeclaresFaults(p) || p.KeepsCopies(spec)
}

// DeclaresFaults reports whether a program has fault rules.
func DeclaresFaults(p *datalog.Program) bool {
	return slices.ContainsFunc(p.Relations, func(r datalog.Relation) bool {
		return r.Choice != nil && r.Choice.Fault == failure.Declared
	})
}
