package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/proof/trusted/certify"
)

// Certificate creates a certificate for a verdict that Verify reached with the same options: the
// first counterexample, or a proof for a certified program.
//
// It fails with a *certify.SizeError if the direct encoding is too large, an *InternalError if that
// encoding disagrees with the search, or the context's error.
func Certificate(ctx context.Context, p *dedalus.Program, o Options, v *Verdict) (*certify.Certificate, error) {
	return certificate(ctx, p, o, v, nil)
}

// Certificate is like the function [Certificate] but reuses w's cached symbolic evaluation.
func (w *World) Certificate(
	ctx context.Context, p *dedalus.Program, v *Verdict,
) (*certify.Certificate, error) {
	if v.Spec != w.options.Spec || !slices.Equal(v.Nodes, w.options.Nodes) {
		return certificate(ctx, p, w.options, v, nil)
	}
	return certificate(ctx, p, w.options, v, w.space)
}

type certificateStatusKey struct{}

// WithCertificateStatus returns a context under which the creation of a certificate describes each of its steps
// to report, for a progress display.
func WithCertificateStatus(ctx context.Context, report func(status string)) context.Context {
	return context.WithValue(ctx, certificateStatusKey{}, report)
}

func certificateStatus(ctx context.Context) func(string) {
	if report, isSet := ctx.Value(certificateStatusKey{}).(func(string)); isSet {
		return report
	}
	return func(string) {}
}

// lemmasPerReport is the number of lemmas between two reports of progress.
const lemmasPerReport = 64

// certificate implements [Certificate]. If space is nil, a proof evaluates p symbolically itself.
func certificate(
	ctx context.Context, p *dedalus.Program, o Options, v *Verdict, space *eval.Space,
) (*certify.Certificate, error) {
	var selected []string
	if len(p.Selected()) > 0 {
		if claims := p.Datalog().Claims(); len(claims) > 0 {
			return nil, fmt.Errorf("a certificate cannot cover the selected claim %q", claims[0].Name)
		}
		selected = certify.InvariantNames(p.Datalog())
	}
	_, constants := certify.Constants(p)
	c := &certify.Certificate{
		Program: certify.Identity(p), Constants: constants, Nodes: v.Nodes, Spec: v.Spec, Outcomes: certify.AllOutcomes,
		Selected: selected, Invariant: certify.InvariantOf(p.Datalog()), Verdict: string(v.Kind),
		// A `never` invariant applies to every execution, so it is not marked as vacuous.
		Vacuous: !v.Owed.FailureFree && p.Datalog().Never == datalog.NoRelation,
	}
	if v.Kind == Certified {
		c.AcceptedDoubts = p.Datalog().AcceptedDoubts
	}
	if o.Outcomes == FailureFree {
		c.Outcomes = certify.FailureFree
	}
	bound, err := p.Datalog(), error(nil)
	if v.Kind == Certified || !bound.Unlisted() { // the check of a counterexample needs no list
		if bound, err = bound.WithChoices(ctx, v.Nodes, v.Spec); err != nil {
			return nil, err
		}
	}
	c.Inboxes, c.Refined = bound.Queues != nil, bound.RefinedChoices()
	switch v.Kind {
	case Counterexample:
		f := v.Findings[0]
		for _, fault := range f.Scenario {
			if fault.Kind == failure.Input {
				c.Inputs = append(c.Inputs, fault.String())
			} else {
				c.Faults = append(c.Faults, fault.String())
			}
		}
		for _, w := range f.Violated {
			name := datalog.FormatTuple(p.Datalog().Relations[w.Relation].Name, w.Args)
			c.Violated = append(c.Violated, fmt.Sprintf("%s@%d", name, w.Time))
		}
		slices.Sort(c.Violated)
	case Certified:
		o.Spec, o.Nodes = v.Spec, v.Nodes
		certificateStatus(ctx)("evaluating the spec")
		if space, err = guide(ctx, bound, o, space); err == nil {
			err = prove(ctx, bound, o, space, c)
		}
	default:
		err = fmt.Errorf("an %s verdict has no certificate", v.Kind)
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

// prove adds the direct CNF encoding of the problem to c, with a proof that it is unsatisfiable.
func prove(
	ctx context.Context, p *datalog.Program, o Options, guide *eval.Space, c *certify.Certificate,
) error {
	report := certificateStatus(ctx)
	report("encoding the spec")
	plain, err := certify.AskPruned(ctx, p, &c.Question, func(f *certify.Fact) bool {
		if guide == nil || !tracks(guide, f) {
			return false
		}
		_, possible := guide.Find(f.Relation, f.Time, f.Args)
		return !possible
	})
	if err != nil {
		return err
	}
	c.Impossible = plain.Impossible
	steps := solver.Guide{Lemmas: lemmas(guide, plain), Constraints: constraintsOf(plain)}
	steps.Progress = func(done int) {
		if done == len(steps.Lemmas) {
			report("refuting the violations")
		} else if done%lemmasPerReport == 1 {
			report(fmt.Sprintf("lemma %d of %d", done, len(steps.Lemmas)))
		}
	}
	report("refuting the violations")
	for {
		model, proof, err := o.Solver.Prove(ctx, plain.Variables, plain.Clauses, steps)
		if err != nil {
			return err
		}
		if model == nil {
			report("checking the proof")
			c.CNF, c.Proof = plain.DIMACS(), proof.Steps
			if guide != nil { // a small proof is checked quickly without hints
				c.Hints = proof.Hints
			}
			err := plain.CheckHintedProof(ctx, c.Proof, c.Hints, nil)
			if _, invalid := errors.AsType[*certify.InvalidError](err); invalid && o.Solver.IsExternal() {
				return fmt.Errorf("the proof from %v is invalid or uses RAT steps: %w", o.Solver, err)
			}
			return invalidProofAsInternal(err)
		}
		loops := selfSupporting(plain, model)
		if len(loops) == 0 {
			return &InternalError{fmt.Sprintf("the search found no counterexample, but the direct encoding has one: %v", faultsOf(plain, model))}
		}
		for _, l := range loops {
			if err := plain.AddLoop(l); err != nil {
				return &InternalError{err.Error()}
			}
		}
		c.Loops = append(c.Loops, loops...)
	}
}

// invalidProofAsInternal converts a rejection by the proof checker to an InternalError.
func invalidProofAsInternal(err error) error {
	if invalid, ok := errors.AsType[*certify.InvalidError](err); ok {
		return &InternalError{"the solver's proof is invalid: " + invalid.Text}
	}
	return err
}

func faultsOf(plain *certify.Plain, model []bool) failure.Scenario {
	var happen []failure.Fault
	for i, f := range plain.Faults {
		if model[i] {
			happen = append(happen, f)
		}
	}
	return failure.NewScenario(happen...)
}

// selfSupporting returns the unfounded loops of a SAT model: strongly connected sets of true facts
// that have no well-founded derivation. There is none if and only if the model is a run.
func selfSupporting(plain *certify.Plain, model []bool) [][]string {
	holds := func(literal int) bool { return model[literal-1] }
	founded := map[*certify.Fact]bool{}
	grounded := func(s *certify.Support) bool {
		return holds(s.Literal) && !slices.ContainsFunc(s.Premises, func(f *certify.Fact) bool {
			return f.Time > 0 && !founded[f] // crash and outage facts, at time 0, need no derivation
		})
	}
	for changed := true; changed; {
		changed = false
		for _, f := range plain.Facts { // sorted by time, so few passes are needed
			if !founded[f] && (f.Given || slices.ContainsFunc(f.Supports, grounded)) {
				founded[f], changed = true, true
			}
		}
	}
	var left []*certify.Fact
	number := map[*certify.Fact]int{}
	for _, f := range plain.Facts {
		if holds(f.Literal) && !founded[f] {
			number[f] = len(left)
			left = append(left, f)
		}
	}
	var loops [][]string
	premises := func(v int, yield func(int)) {
		for _, s := range left[v].Supports {
			for _, f := range s.Premises {
				if w, ok := number[f]; ok && holds(s.Literal) {
					yield(w)
				}
			}
		}
	}
	datalog.Components(len(left), premises, func(members []int) {
		self := len(members) > 1
		premises(members[0], func(w int) { self = self || w == members[0] })
		if !self {
			return
		}
		var l []string
		for _, m := range members {
			l = append(l, left[m].Name)
		}
		loops = append(loops, l)
	})
	return loops
}
