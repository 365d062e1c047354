// Package doubt decides whether a result without a violation can be trusted.
//
// A search answers for the spec as it is written. After a slip such as a misspelled relation, that spec often has
// no violation because part of the protocol never runs. So each warning that can hide a violation makes the result
// inconclusive, and so does a vacuous invariant. The table of codes in package dedalus classifies the warnings, and a
// lint:ignore comment states that the spec is meant as written.
//
// Every command and front end calls [Check] or [CheckProof] before it states a pass. One that has no search of all
// runs uses only the warnings that need no evaluation.
package doubt

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// Check sets the doubts of a verdict, and adds the warnings that need searches of their own. answer is nil if the
// user has given the bounds. runs is from [decide.Given], and has the bounds of the verdict.
func Check(ctx context.Context, source *dedalus.Program, runs decide.Problem, answer *decide.Answer, v *verify.Verdict) {
	v.Warnings = slices.Clone(v.Warnings)
	if answer != nil && (answer.Asked.OpenEOT || answer.WholeProof() != nil) { // a longer run may reach the node
		v.Warnings = slices.DeleteFunc(v.Warnings, func(w verify.Warning) bool { return w.Code == "silent-node" })
	}
	// An unfinished search without bounds can still have proofs of some invariants.
	if v.Kind == verify.Counterexample || (v.Kind != verify.Certified && answer == nil) {
		return
	}
	c := &passChecks{runs: runs, written: source, source: source.Datalog(), answer: answer, strategy: runs.Strategy, effort: runs.Effort}
	if v.Strategy == verify.Classes { // the symbolic search has lost the race
		c.strategy = v.Strategy
	}
	bounds := Bounds{Spec: runs.Spec, Nodes: runs.Nodes, Matter: true}
	if answer != nil {
		c.strategy, c.effort, c.proof = verify.Symbolic, answer.Effort, answer.WholeProof()
		bounds.Open, bounds.Matter = &answer.Asked, c.proof == nil && v.Kind == verify.Certified
	}
	c.program = withInputs(ctx, runs, answer)
	warnings := Static(ctx, bind(source, bounds, c.program), bounds)
	if c.proof != nil {
		c.runs = shortRuns(ctx, source, c.options(), c.proof)
	}
	if v.Kind == verify.Certified {
		v.Warnings = merged(v.Warnings, c.run(ctx))
	}
	v.Doubts = doubts(source, warnings, v.Warnings)
	if v.Kind == verify.Certified {
		v.Doubts = append(v.Doubts, vacuityOfVerdict(source, v)...)
	}
}

// CheckProof sets the doubts of a result of prove, and returns all warnings about it.
func CheckProof(ctx context.Context, source *dedalus.Program, r *prove.Result) (warnings dedalus.Diagnostics) {
	if r.Verdict == prove.Counterexample {
		return nil
	}
	o := verify.Options{Spec: r.Options.Spec, Nodes: r.Options.Nodes, Outcomes: r.Options.Outcomes, MaxFacts: r.Options.MaxFacts}
	c := &passChecks{runs: shortRuns(ctx, source, o, r), written: source, source: source.Datalog(), proof: r}
	open := decide.Problem{Program: c.source, Options: o, OpenEOT: true, OpenEFF: true}
	bounds := Bounds{Spec: c.runs.Spec, Nodes: o.Nodes, Open: &open}
	c.program = forRuns(ctx, c.runs)
	warnings = Static(ctx, bind(source, bounds, c.program), bounds)
	if r.Verdict == prove.Proved {
		for _, w := range c.run(ctx) {
			warnings = append(warnings, w.Diagnostic(source))
		}
	}
	r.Doubts = verify.DoubtsIn(source, warnings)
	if r.Verdict == prove.Proved {
		r.Doubts = append(r.Doubts, vacuityOfProof(source, r)...)
	}
	return source.Unignored(warnings)
}

// BeforeSweep returns the warnings that need searches, for a command that states passes under many bounds as it
// finds them. As for a proof, it searches short runs.
func BeforeSweep(ctx context.Context, source *dedalus.Program, o verify.Options) []verify.Warning {
	c := &passChecks{runs: shortRuns(ctx, source, o, nil), written: source, source: source.Datalog()}
	c.program = forRuns(ctx, c.runs)
	return append(c.misdirected(ctx, decide.WarningsWork(decide.DefaultEffort)/samplingPart), c.run(ctx)...)
}

// AfterSweep returns the vacuous invariants under the largest bounds that a sweep has certified. Its searches show
// only that some invariant is exercised.
func AfterSweep(ctx context.Context, source *dedalus.Program, o verify.Options) (verify.Doubts, error) {
	if len(source.Datalog().Invariants()) < 2 {
		return nil, nil
	}
	o.Spec.Inputs, o.Properties = nil, true
	v, err := decide.Verify(ctx, decide.Given(source.Datalog(), o))
	if err != nil {
		return nil, err
	}
	list := vacuityOfVerdict(source, v)
	for i := range list { // other cells of a grid can exercise the invariant, and even violate it
		list[i].Message += " under " + o.Spec.String()
	}
	return list, nil
}

func doubts(source *dedalus.Program, static dedalus.Diagnostics, evaluated []verify.Warning) verify.Doubts {
	for _, w := range evaluated {
		static = append(static, w.Diagnostic(source))
	}
	return verify.DoubtsIn(source, static)
}

// merged adds the warnings of further searches, except about a message that already has one.
func merged(known, found []verify.Warning) []verify.Warning {
	return append(known, slices.DeleteFunc(found, func(w verify.Warning) bool {
		return w.Code == "no-node" && slices.ContainsFunc(known, func(k verify.Warning) bool {
			return k.Code == w.Code && k.Pos == w.Pos
		})
	})...)
}

// withInputs returns the program as the search has prepared it.
func withInputs(ctx context.Context, runs decide.Problem, answer *decide.Answer) *datalog.Program {
	if answer != nil && answer.Bound != nil {
		return answer.Bound
	}
	if listed, err := decide.Listed(ctx, runs); err == nil {
		return listed.Program
	}
	return forRuns(ctx, runs)
}

// forRuns rewrites a program for its faults, and lists its inputs if that is cheap.
func forRuns(ctx context.Context, runs decide.Problem) *datalog.Program {
	p, err := runs.Program.ForRuns(ctx, runs.Nodes, runs.Spec, nil)
	if err != nil {
		return runs.Program // the search has accepted this failure model, so a limit has ended the listing
	}
	return p
}

// shortRuns returns the bounded problem in which the warnings about a proof are sought. It has the bounds of the
// directive, or else short runs that leave time to recover. The proof may be nil.
func shortRuns(ctx context.Context, source *dedalus.Program, o verify.Options, proof *prove.Result) decide.Problem {
	o.Spec = proofBounds(ctx, source, o, proof)
	o.Spec.Inputs = nil
	p := source.Datalog()
	if proof != nil && proof.Invariant != nil && len(proof.Options.Caps) == 0 {
		p = p.WithOpenLimit(proof.Invariant.Open) // no run exceeds it, and the searches are far cheaper
	}
	return decide.Given(p, o)
}

func proofBounds(ctx context.Context, source *dedalus.Program, o verify.Options, proof *prove.Result) failure.Spec {
	spec := o.Spec
	spec.EOT, spec.EFF = source.Settings().Bounds()
	if spec.EOT > 0 {
		return spec
	}
	spec.EFF = decide.ShortHorizon(ctx, decide.Problem{Program: source.Datalog(), Options: o})
	spec.EOT = 2 * spec.EFF
	if proof != nil && proof.Verdict == prove.Proved && proof.Recovery != prove.UnknownRecovery {
		spec.EOT = spec.EFF + proof.Recovery + 1
	}
	return spec
}
