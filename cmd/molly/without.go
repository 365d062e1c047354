package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/viz/view"
)

// registerWithout adds --without. Besides verify, prove and draw, the commands that their results print need it.
func (s *sources) registerWithout(c *cobra.Command) {
	const usage = "remove a premise or the word stable, or lower a quorum by one: `[FILE:]LINE:TEXT`"
	c.Flags().Func(dedalus.WithoutKey, usage, func(text string) error {
		s.define = append(s.define, dedalus.WithoutPrefix+text)
		return nil
	})
	flagvalue.Complete(c, dedalus.WithoutKey)
}

// removesGuard reports whether --without is given.
func (s *sources) removesGuard() bool {
	return slices.ContainsFunc(s.define, func(d string) bool { return strings.HasPrefix(d, dedalus.WithoutPrefix) })
}

// implyAsWritten makes the spec as written the fix of the spec without a guard.
func (f *againstFlag) implyAsWritten(s sources, applies bool) error {
	if s.removesGuard() && f.given() && !f.asWritten {
		return usageError("--without cannot be combined with --against: it compares with the spec as written")
	}
	f.asWritten = s.removesGuard() && applies
	return nil
}

// implyAttack selects the figure of an attack, unless other flags select a run or a goal.
func (f *drawFlags) implyAttack(c *cobra.Command) error {
	ofViolation := !f.failureFree && (f.lineage.goal == "" || f.lineage.goal == violation)
	if f.sources.removesGuard() && ofViolation && !f.faults.Given() {
		f.counterexample = true
	}
	return f.against.implyAsWritten(f.sources, ofViolation && f.comparesWithFix(c))
}

// failureAsWritten returns the violation of the spec as written in the scenario of a counterexample to the spec without a
// guard, or "". Such a run is no attack on that guard.
func (e *session) failureAsWritten(ctx context.Context, sc failure.Scenario) (string, error) {
	if e.Datalog().Without == nil {
		return "", nil
	}
	result, err := e.Against(ctx, sc, e.Program.AsWritten())
	if errors.Is(err, view.ErrNothingViolated) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	if result.EOT > 0 && !e.Chosen { // the user's bounds exclude that failure
		return "", nil
	}
	return result.Violated, nil
}

// checkAttack rejects a counterexample in whose scenario the spec as written fails too.
func (e *session) checkAttack(ctx context.Context, sc failure.Scenario) error {
	violated, err := e.failureAsWritten(ctx, sc)
	if violated == "" {
		return err
	}
	written := e.Subject()
	written.Define = e.Program.AsWritten().Define
	e.Show(e.warnings)
	return cli.Exit(exitCounterexample, fmt.Sprintf("no attack to draw: the spec as written fails in this run too: %s\nTo see why, run: %s",
		violated, written.Command("explain", sc)))
}

// checkNotSafety explains what to draw instead of the lineage of a safety invariant, which has no tuple in a correct run.
func (f *lineageFlags) checkNotSafety(p *datalog.Program) error {
	name := strings.Trim(f.goal, `"`)
	isNamed := func(q datalog.Property) bool { return q.Kind == datalog.NeverProperty && q.Name == name }
	if _, isRelation := p.Lookup(name); isRelation || !slices.ContainsFunc(p.Invariants(), isNamed) {
		return nil
	}
	return usageError("--lineage: %q is a safety invariant, which has no lineage in a correct run\n"+
		"To draw the attack that a guard stops, use --without LINE:TEXT; molly coverage lists the guards that have one.", name)
}
