package claim

import (
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/induction/limit"
	"molly/internal/spec/implies"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// Extent is the failure model that a proof covers. That of a proof by lemmas can exceed the
// requested one, because its abstract system ignores some settings.
type Extent struct {
	Spec   failure.Spec // without bounds
	Settle bool         // as in [prove.Options]
	// AnyNetwork means that every message, even from a node to itself or in a queue, can arrive
	// at any later time and any number of times.
	AnyNetwork bool
	// Beyond describes the faults that were not requested.
	Beyond []string

	nodes    []string
	byLemmas bool
	// needsMerging means that the proof of progress may rely on queues that merge the copies of a message.
	needsMerging bool
}

// ExtentOf returns the extent of a proof of p. Each widening must leave the system of package
// sentset unchanged, which TestExtentKeepsLemmas checks.
func ExtentOf(p *datalog.Program, proof *prove.Result) Extent {
	o := proof.Options
	e := Extent{Spec: implies.Unbounded(o.Spec), Settle: o.Settle, nodes: o.Nodes}
	if !byLemmas(proof) || p.OnlyClaims() {
		return e
	}
	a, asked := proof.Invariant.Abstraction, roles.Abbreviate(p, o.Spec)
	describe := func(isNew bool, faults string) {
		if isNew {
			e.Beyond = append(e.Beyond, faults)
		}
	}
	// On another network, a pause could hold two headers back and so make their parts ambiguous.
	needsOrder := p.Parts != nil && asked.Pauses > 0 && !asked.PausesHoldMessages()
	// Likewise, a late header could enter a queue together with the parts of a later one.
	becomesLoose := func(d datalog.Part) bool {
		return slices.Contains(d.Shared, -1) && p.PairsOnArrival(&d, withAnyNetwork(e.Spec)) && !p.PairsOnArrival(&d, e.Spec)
	}
	needsSendTimes := a.TiesParts && slices.ContainsFunc(p.Parts, becomesLoose)
	if !a.ConsumesMessages && !needsOrder && !needsSendTimes {
		e.AnyNetwork = true
		e.Spec = withAnyNetwork(e.Spec)
		restricted := !implies.EmulatesLinks(asked) || asked.Lossy != ""
		describe(restricted && SendsToOthers(p, o.Nodes),
			"any loss, delay, duplication and reordering on all links")
	}
	if !a.CountsRestarts && asked.Restarts > 0 {
		e.Spec.Restarts = failure.Unlimited
		describe(true, "any number of restarts"+OfNodes(asked.Crashable))
	}
	if asked.Pauses > 0 {
		e.Spec.Pauses = failure.Unlimited
		describe(asked.Pauses != failure.Unlimited, "any number of pauses"+OfNodes(asked.Pausable))
	}
	e.byLemmas = true
	if a.Progress != nil { // it needs crashes to stop
		e.needsMerging = p.Queues != nil && limit.MergesCopies(o.Spec)
		return e
	}
	describe(asked.Crashes > 0 && (o.Settle || asked.CrashUntil > 0), "crashes at any time")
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

// SendsToOthers reports whether a program can send a message from one node to another.
func SendsToOthers(p *datalog.Program, nodes []string) bool {
	return len(nodes) > 1 && slices.ContainsFunc(p.Rules, IsRemoteSend)
}

// IsRemoteSend reports whether a rule can send a message to another node than its own.
func IsRemoteSend(r datalog.Rule) bool {
	if r.Timing != datalog.Asynchronous {
		return false
	}
	from, to := *r.Location, r.Head.Args[0].Term
	sameVariable := from.Kind == datalog.Variable && to.Kind == datalog.Variable && from.Var == to.Var
	sameConstant := from.Kind == datalog.Constant && to.Kind == datalog.Constant && from.Value == to.Value
	return !sameVariable && !sameConstant
}

// OfNodes returns the words that restrict a kind of fault to some nodes, or "" for all.
func OfNodes(nodes failure.NodeSet) string {
	if nodes == "" {
		return ""
	}
	return " of " + string(nodes)
}
