package proofcheck

import (
	"context"
	"fmt"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/certify"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/sequential"
	"molly/internal/proof/trusted/translate"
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

// Checked describes an accepted proof, so that the caller can test it on concrete runs.
type Checked struct {
	// Program is the subject of the proof.
	Program *datalog.Program
	// Abstract is the system of a proof by lemmas, and WithFaults the program that it abstracts.
	Abstract   *sentset.System
	WithFaults *datalog.Program
}

// Check returns no error exactly if the evidence proves the claim about a program. A wrong proof gives a
// *certify.InvalidError. Any other error is a limit, such as an *obstacle.Obstacle or the context's.
func (c *Proof) Check(ctx context.Context, source *dedalus.Program, hints Hints) (Checked, error) {
	if err := c.CheckClaim(source); err != nil {
		return Checked{}, invalid("%v", err)
	}
	p := source.Datalog().WithOpenLimit(c.Open)
	switch {
	case c.Inboxes != (p.Queues != nil):
		return Checked{}, invalid("the field inboxes does not match the program's queues")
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
