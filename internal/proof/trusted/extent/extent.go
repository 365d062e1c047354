// Package extent decides which faults a proof covers. It is trusted: a result under a wider failure model than
// the requested one rests on it.
package extent

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/trusted/limit"
	"molly/internal/spec/implies"
)

// Extent is the failure model that a proof covers. That of a proof by lemmas can exceed the
// requested one, because its abstract system ignores some settings.
type Extent struct {
	Spec   failure.Spec // without bounds
	Settle bool         // crashes stop with the other faults
	// AnyNetwork means that every message, even from a node to itself or in a queue, can arrive
	// at any later time and any number of times.
	AnyNetwork bool
	// These mean that the proof ignores the limit on restarts or on pauses, or the last time of a crash.
	AnyRestarts, AnyPauses, AnyCrashTime bool

	nodes    []string
	byLemmas bool
	// needsMerging means that the proof of progress may rely on queues that merge the copies of a message.
	needsMerging bool
}

// Lemmas has the features of an abstract system that tie it to the requested failure model.
type Lemmas struct {
	TiesParts, ConsumesMessages, CountsRestarts bool
	IgnoresParts, ProvesProgress                bool
}

// Of returns the extent of a proof of p under a failure model. a is nil unless it is a proof by lemmas. Each widening
// must leave the system of package sentset unchanged, which TestExtentKeepsLemmas checks.
func Of(p *datalog.Program, asked failure.Spec, nodes []string, settle bool, a *Lemmas) Extent {
	e := Extent{Spec: implies.Unbounded(asked), Settle: settle, nodes: nodes}
	if a == nil || p.OnlyClaims() {
		return e
	}
	// On another network, a pause could hold two headers back and so make their parts ambiguous.
	needsOrder := p.Parts != nil && asked.Pauses > 0 && !asked.PausesHoldMessages()
	// Likewise, a late header could enter a queue together with the parts of a later one.
	becomesLoose := func(d datalog.Part) bool {
		return slices.Contains(d.Shared, -1) && p.PairsOnArrival(&d, withAnyNetwork(e.Spec)) && !p.PairsOnArrival(&d, e.Spec)
	}
	needsSendTimes := a.TiesParts && slices.ContainsFunc(p.Parts, becomesLoose)
	// On an asynchronous network, an ignored part declaration could abort a run; see sentset/inert_parts.go.
	if !a.ConsumesMessages && !needsOrder && !needsSendTimes && !a.IgnoresParts {
		e.AnyNetwork = true
		e.Spec = withAnyNetwork(e.Spec)
	}
	if !a.CountsRestarts && asked.Restarts > 0 {
		e.Spec.Restarts, e.AnyRestarts = failure.Unlimited, true
	}
	if asked.Pauses > 0 {
		e.Spec.Pauses, e.AnyPauses = failure.Unlimited, true
	}
	e.byLemmas = true
	if a.ProvesProgress { // it needs crashes to stop
		e.needsMerging = p.Queues != nil && limit.MergesCopies(asked)
		return e
	}
	e.AnyCrashTime = true
	return e.forSafety()
}

// forSafety drops the assumptions that only progress needs.
func (e Extent) forSafety() Extent {
	e.Settle, e.Spec.CrashUntil, e.needsMerging = false, 0, false
	return e
}

func withAnyNetwork(spec failure.Spec) failure.Spec {
	spec = spec.WithAsync()
	spec.FIFO = false
	spec.Lossy = ""
	spec.MaxFaults = 0
	return spec
}

// CoversSafety reports whether the proof's never invariants hold under a failure model, on the
// same nodes and under the same caps.
func (e Extent) CoversSafety(p *datalog.Program, spec failure.Spec) bool {
	if e.byLemmas {
		e = e.forSafety()
	}
	return !e.Settle && e.Covers(p, spec)
}

// Covers is like [Extent.CoversSafety] for all invariants, but leaves Settle to the caller.
func (e Extent) Covers(p *datalog.Program, spec failure.Spec) bool {
	if e.needsMerging && !limit.MergesCopies(spec) {
		return false
	}
	if e.AnyNetwork {
		spec = withAnyNetwork(spec)
	}
	return implies.For(p, e.nodes).Covers(e.Spec, implies.Unbounded(spec)) == nil
}
