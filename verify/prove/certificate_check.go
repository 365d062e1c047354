package prove

import (
	"context"

	"molly/dedalus"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/legacy"
	"molly/internal/proof/search/explicit"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sequential"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// This file connects a [Certificate] to package proofcheck.

// Check returns nil if the certificate proves its claim about p under today's meaning of the language, and a
// *certify.InvalidError if it does not. It builds the transition system again and trusts that construction,
// package eval and the SAT solver, but nothing that the search computed. It does not check that the recovery time is
// minimal, and checks neither vacuity nor `sometimes` claims. Like [Prove], it also tests the proof on concrete runs.
//
// For a proof by interleaved steps, it trusts their reduction and the reference evaluator instead. For a
// proof by lemmas, the transition system is an abstraction that contains every run.
func (c *Certificate) Check(ctx context.Context, p *dedalus.Program) error {
	read, err := c.CheckStored(ctx, p)
	if err == nil && read.Outdated() {
		return invalid("%s", legacy.Advice("prove"))
	}
	return err
}

// CheckStored is like [Certificate.Check], but also accepts a file of an earlier release that is valid only
// under that release's semantics. Such a reading is outdated, and proves nothing about p.
func (c *Certificate) CheckStored(ctx context.Context, p *dedalus.Program) (legacy.Reading, error) {
	var h checkHints
	var checked proofcheck.Checked
	file := legacy.File{ProofVersion: c.OldVersion, Program: c.Program, Spec: c.Spec, Inboxes: c.Inboxes}
	read, err := file.Check(ctx, p, func(r legacy.Reading) (err error) {
		attempt := *c
		attempt.Spec = r.Spec
		h = checkHints{options: attempt.Options()}
		hints := proofcheck.Hints{Observe: h.observe, Enumerate: h.enumerate}
		checked, err = (*proofcheck.Proof)(&attempt).Check(ctx, r.Program, hints)
		return err
	})
	switch {
	case err != nil:
		return read, untranslatable(p.Datalog(), err)
	case read.Outdated(): // it is no pass, and the searches of a validation know only today's semantics
		return read, nil
	}
	return read, c.validate(ctx, checked, h.system)
}

// checkHints implements [proofcheck.Hints] with the code of the searches.
type checkHints struct {
	options Options
	system  *system // the latest one that the check has built
}

func (h *checkHints) observe(m *translate.Model) translate.Observer {
	return wrapModel(m, h.options).observer(&h.system)
}

// enumerate lists the reachable states. Their number can differ from that in the proof, because the check
// accepts no symmetries.
func (h *checkHints) enumerate(ctx context.Context, bad circuit.Lit) (sequential.States, error) {
	var none sequential.States
	states := explicit.New(h.system.newRace(h.system.safety(), bad, bad).problem)
	for !states.Complete() {
		work, err := states.Advance()
		meter.Charge(ctx, work)
		switch {
		case ctx.Err() != nil:
			return none, context.Cause(ctx)
		case err != nil:
			return none, obstacle.UncheckableStates.Because(err)
		case states.Stopped != nil:
			return none, invalid("a reachable state violates the property, " +
				"or has a value that the certificate does not list")
		}
	}
	return states.Hint(ctx), nil
}
