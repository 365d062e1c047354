// Package implies decides whether a result under one failure model applies to another.
//
// A violation carries over if the other model has its run (runs.go), and still counts that run as a
// violation (kind.go). [Program.Covers] combines both. Certificates, sweeps, tolerance tables and the
// choice of bounds all rely on it, so it must not import the optimized engine.
package implies

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Kind describes how a kind of invariant depends on the bounds. Each flag means that a fair run which
// violates the invariant still does after that change.
type Kind struct {
	Name                           string
	LaterEOT, EarlierEFF, LaterEFF bool
}

// The kinds of invariants.
var (
	Never       = Kind{Name: "never", LaterEOT: true, EarlierEFF: true, LaterEFF: true}
	Post        = Kind{Name: "post", EarlierEFF: true, LaterEFF: true}
	Persistence = Kind{Name: "default", EarlierEFF: true, LaterEFF: true}
	// Transient needs a tuple that holds from EFF to EOT, and it may be absent at an earlier EFF.
	Transient = Kind{Name: "transient", LaterEFF: true}
	// Within counts rounds from EFF on, so a later EFF counts fewer.
	Within = Kind{Name: "within", LaterEOT: true, EarlierEFF: true}
)

// KindOf returns the kind of an invariant.
func KindOf(q datalog.Property) Kind {
	switch {
	case q.Kind == datalog.NeverProperty:
		return Never
	case q.Transient == nil:
		return Post
	case q.Transient.Bounded:
		return Within
	}
	return Transient
}

// Survives reports whether a violation under one EFF is also one under another, given the same run.
// overtakes means that a queue may handle messages out of their default order. Such an order can be
// unfair if fairness begins earlier, and only never applies to unfair runs.
func (k Kind) Survives(from, to int, overtakes bool) bool {
	from, to = max(from, 1), max(to, 1) // rounds start at 1, so EFF 0 is the same as 1
	switch {
	case to > from:
		return k.LaterEFF
	case to < from:
		mayBeExempt := overtakes && k != Never
		return k.EarlierEFF && !mayBeExempt
	}
	return true
}

// Program has the traits of a program that decide which results carry over.
type Program struct {
	Kinds  []Kind // of its invariants
	Queues bool
	Nodes  []string
}

// For returns the traits of a program that runs on the given nodes.
func For(p *datalog.Program, nodes []string) Program {
	traits := Program{Queues: p.Queues != nil, Nodes: nodes}
	for _, q := range p.Invariants() {
		traits.Kinds = append(traits.Kinds, KindOf(q))
	}
	if p.JudgesPersistence() && len(p.Persistent) > 0 {
		traits.Kinds = append(traits.Kinds, Persistence)
	}
	return traits
}

func (p Program) all(holds func(Kind) bool) bool {
	return !slices.ContainsFunc(p.Kinds, func(k Kind) bool { return !holds(k) })
}

// LaterEOT reports whether every violation is also one in a longer run.
func (p Program) LaterEOT() bool { return p.all(func(k Kind) bool { return k.LaterEOT }) }

// LaterEFF reports whether every violation is also one under a later EFF.
func (p Program) LaterEFF() bool { return p.all(func(k Kind) bool { return k.LaterEFF }) }

// SameWithoutFaults reports whether the failure-free run has the same violations and the same
// vacuity under two failure models.
func (p Program) SameWithoutFaults(a, b failure.Spec) bool {
	return a.EOT == b.EOT && p.all(func(k Kind) bool {
		return k.Survives(a.EFF, b.EFF, false) && k.Survives(b.EFF, a.EFF, false)
	})
}
