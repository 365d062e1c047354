// Package claim has the statement of a pass: what holds, and all the conditions under which it does.
//
// The search that establishes a result creates its [Claim], which cannot be changed afterwards. Each front end
// takes its words from that value (words.go), so none can drop a condition. A claim is unrelated to the sometimes
// claims of a spec.
package claim

import (
	"maps"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/trusted/extent"
	"molly/internal/spec/counter"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// Claim states that some properties hold under given bounds, or in runs of any length.
type Claim struct {
	program *datalog.Program // as the user has given it
	asked   failure.Spec     // see [Problem.Spec]
	part    Part
	// model has the failure model, the nodes and the caps. Its bounds are 0 in a proof.
	model prove.Options

	// Of a proof.
	proved            bool
	recovery          int // or prove.UnknownRecovery
	failureFreeRounds int // see [prove.Result]
	extent            extent.Extent
	network           prove.Network // without its run
	timed             bool          // its lemmas have a timing
}

// Problem is what the user has asked. The conditions of a claim are its differences from that.
type Problem struct {
	Program *datalog.Program
	// Spec is the requested failure model. Its EOT is 0 if the user has asked for runs of any length.
	Spec failure.Spec
}

// Part describes a search of less than the whole problem. The zero Part stands for all of it.
type Part struct {
	Constants  []string       // those that are lower than in the spec, such as MaxTerm=3
	Roles      []dedalus.Role // those that have fewer nodes
	Properties []string       // nil for all
	// IfRestarted excludes the runs in which a crashed node stays down.
	IfRestarted bool
}

func newClaim(p Problem, model prove.Options, part Part) *Claim {
	part.Constants, part.Roles = slices.Clone(part.Constants), slices.Clone(part.Roles)
	part.Properties = slices.Clone(part.Properties)
	c := &Claim{program: p.Program, asked: p.Spec, part: part}
	c.model = prove.Options{
		Spec: model.Spec, Nodes: slices.Clone(model.Nodes), Outcomes: model.Outcomes, Settle: model.Settle,
		Caps: maps.Clone(model.Caps),
	}
	c.asked.Inputs, c.model.Spec.Inputs = nil, nil
	return c
}

// Proved returns the claim of a proof for a problem, or for a part of it.
func Proved(p Problem, proof *prove.Result, part Part) *Claim {
	c := newClaim(p, proof.Options, part)
	c.model.Spec.EOT, c.model.Spec.EFF = 0, 0
	c.proved, c.recovery, c.failureFreeRounds = true, proof.Recovery, proof.FailureFreeRounds
	c.network = prove.Network{Stated: proof.Network.Stated, Proofs: slices.Clone(proof.Network.Proofs)}
	c.extent = proof.Extent(p.Program)
	c.timed = proof.ByLemmas() && proof.Invariant.Abstraction.Timing != ""
	return c
}

// OfProof is [Proved] if the options of the proof are the user's problem.
func OfProof(program *datalog.Program, proof *prove.Result, part Part) *Claim {
	asked := proof.Options.Spec
	asked.EOT, asked.EFF = 0, 0
	return Proved(Problem{program, asked}, proof, part)
}

// Certified returns the claim of a complete search under some bounds.
func Certified(program *datalog.Program, o verify.Options, part Part) *Claim {
	return newClaim(Problem{program, o.Spec}, prove.Options{Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes}, part)
}

// IsProved reports whether the claim is about runs of any length.
func (c *Claim) IsProved() bool { return c.proved }

// Recovery returns the recovery time of a proof, which can be [prove.UnknownRecovery].
func (c *Claim) Recovery() int { return c.recovery }

// Request returns the problem whose answer establishes the claim again.
func (c *Claim) Request() (prove.Options, Part) {
	again := newClaim(Problem{}, c.model, c.part) // a copy
	return again.model, again.part
}

// Extent returns the failure model that a proof covers.
func (c *Claim) Extent() extent.Extent { return c.extent }

// Limits returns the constants that limit the counters, with the values that they had in the search.
func (c *Claim) Limits() []string { return Override(counter.Limits(c.program), c.part.Constants) }

// newCutoffs returns the cutoffs of a proof that did not matter within the requested bounds.
func (c *Claim) newCutoffs() []string {
	if !c.proved || c.asked.EOT == 0 {
		return nil
	}
	known := Cutoffs(c.program, c.asked)
	return slices.DeleteFunc(Cutoffs(c.program, implies.Unbounded(c.model.Spec)), func(cutoff string) bool {
		return slices.Contains(known, cutoff)
	})
}
