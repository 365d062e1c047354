package proofcheck

import (
	"context"
	"fmt"

	"molly/circuit"
	"molly/datalog"
	"molly/dedalus"
	"molly/internal/induction/sentset"
	"molly/verify/certify"
	"molly/verify/prove/internal/sequential"
	"molly/verify/prove/internal/translate"
)

// Hints supplies what only a search can compute. Only a proof on the circuit needs them.
type Hints struct {
	// Observe adds the latches for vacuity and claims, to which the clauses of a proof can refer. Nothing in a
	// round reads them; see [translate.Observer].
	Observe func(*translate.Model) translate.Observer
	// Enumerate lists the reachable states of the latest observed system. The check confirms that they are
	// closed under steps and exclude bad. An error ends the check.
	Enumerate func(ctx context.Context, bad circuit.Lit) (sequential.States, error)
}

// Checked describes an accepted proof, so that the caller can state its limits and test it on concrete runs.
type Checked struct {
	// Scope lists the earlier meanings on which the proof depends. It is set for a rejected proof too.
	Scope certify.Scope
	// Program is the subject of the proof. It is nil if that is an earlier release's rewriting of the faults.
	Program *datalog.Program
	// Abstract is the system of a proof by lemmas, and WithFaults the program that it abstracts.
	Abstract   *sentset.System
	WithFaults *datalog.Program
}

// Check returns no error exactly if the evidence proves the claim about p. A wrong proof gives a
// *certify.InvalidError. Any other error is a limit, such as an *obstacle.Obstacle or the context's.
func (c *Proof) Check(ctx context.Context, p *dedalus.Program, hints Hints) (Checked, error) {
	return c.checkIssued(ctx, p, hints)
}

// check is Check for one meaning of a program.
func (c *Proof) check(ctx context.Context, source *dedalus.Program, hints Hints) (Checked, error) {
	if err := c.CheckClaim(source); err != nil {
		return Checked{}, invalid("%v", err)
	}
	p := source.Datalog()
	switch {
	case c.Abstraction != nil:
		return c.checkLemmas(ctx, p)
	case c.Interleaved:
		return Checked{Program: p}, c.checkInterleaved(ctx, p)
	}
	return Checked{Program: p}, c.checkCircuit(ctx, p, hints)
}

func invalid(format string, args ...any) error {
	return &certify.InvalidError{Text: fmt.Sprintf(format, args...)}
}
