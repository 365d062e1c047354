package proofcheck

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/spec/edition"
	"molly/verify/certify"
	"molly/verify/prove/internal/translate"
)

// A stored certificate stays valid for the meaning that its spec had in the release that wrote it. This file has
// every such exception. Success under an earlier meaning proves nothing about the current one, so the scope of the
// result records it.

// checkIssued checks a proof for the edition of the bundled specs that it names.
func (c *Proof) checkIssued(ctx context.Context, p *dedalus.Program, hints Hints) (checked Checked, err error) {
	issued := edition.Matching(ctx, p, certify.Identity, c.Program)
	check := c.check
	if c.byCircuit() { // the other kinds of proofs are younger than every change of meaning, except that of division
		check = c.checkAnyMeaning
	}
	checked, err = check(ctx, issued, hints)
	_, rejected := err.(*certify.InvalidError)
	if old := issued.LegacyDivision(); old != nil && rejected {
		oldChecked, oldErr := check(ctx, old, hints)
		if _, rejected = oldErr.(*certify.InvalidError); !rejected {
			checked, err = oldChecked, oldErr
			checked.Scope.LegacyDivision = true
		}
	}
	checked.Scope.FirstEdition = issued != p
	return checked, err
}

// checkAnyMeaning checks a proof on the circuit, and retries a rejected one under each earlier meaning.
func (c *Proof) checkAnyMeaning(ctx context.Context, p *dedalus.Program, hints Hints) (Checked, error) {
	p, legacyQueues, err := certify.WithQueuesOf(ctx, p, c.Inboxes)
	if err != nil {
		return Checked{}, err
	}
	scope := certify.Scope{LegacyFaults: p.Datalog().Weakened(c.Spec), LegacyQueues: legacyQueues}
	// A proof for queues that keep each copy states a capacity. Without one, the certificate can
	// only be for the queues that merged copies.
	if old := p.Datalog().WithMergedCopies(c.Spec); old != nil && c.Capacity == 0 && c.CheckClaim(p) == nil {
		scope.MergedCopies = true
		err = c.checkCircuit(ctx, old, hints)
		if older := old.WithUnguardedBranches(c.Spec); err != nil && older != nil {
			scope.LegacyBranches = true
			err = c.checkCircuit(ctx, older, hints)
		}
		return Checked{Scope: scope}, err
	}
	checked, err := c.check(ctx, p, hints)
	checked.Scope = scope
	if _, wrong := err.(*certify.InvalidError); !wrong {
		return checked, err // valid or inconclusive
	}

	// A nil program means that an earlier meaning does not apply.
	revisedFaults := c.Spec.Revised() && !c.Spec.Legacy
	if !c.Inboxes && !revisedFaults { // the legacy defaults predate both
		if old := p.LegacyDefaults(ctx); old != nil {
			if checked, err := c.check(ctx, old, hints); err == nil {
				scope.LegacyDefaults = true
				checked.Scope = scope
				return checked, nil
			}
		}
	}
	// The remaining attempts check only the invariant, so the claim must match the source.
	if c.CheckClaim(p) != nil {
		return Checked{Scope: scope}, err
	}
	validFor := func(old *datalog.Program) bool { return old != nil && c.checkCircuit(ctx, old, hints) == nil }
	switch current := p.Datalog(); {
	case validFor(current.WithUnguardedBranches(c.Spec)):
		scope.LegacyBranches = true
	case validFor(current.AsRelease7(c.Spec)):
		scope.Release7 = true
	case validFor(current.WithDueTimes(c.Spec)):
		scope.DueTimes = true
	default:
		return Checked{Scope: scope}, cmp.Or(context.Cause(ctx), err) // an unfinished attempt might have succeeded
	}
	return Checked{Scope: scope}, nil
}

// coversOnlyFirstWaits reports whether an invariant is from release 0.12.0, which covers only the waits that hold
// when the faults stop. Its claim stands if the states that include the later waits confirm it.
func coversOnlyFirstWaits(m *translate.Model) bool {
	return m.StopsBeforeEFF() && !slices.Contains(m.Listed, translate.FaultsStopped)
}

// blameRelease explains the rejection of an invariant, if a bug of an earlier release can be its cause. It returns
// other errors and nil unchanged.
func blameRelease(p *datalog.Program, m *translate.Model, err error) error {
	wrong, isWrong := errors.AsType[*InvariantError](err)
	rejected := isWrong || errors.As(err, new(*certify.InvalidError))
	capsLostRuns := len(m.Caps) > 0 && (m.HeldCaps != nil || p.Timers() != nil)
	switch {
	case rejected && coversOnlyFirstWaits(m):
		return invalid("it covers no wait that begins after the faults have stopped; " +
			"release 0.12.0 could miss those under a cap: run prove again")
	case isWrong && capsLostRuns:
		return invalid("%v; up to release 0.11.0, a cap could exclude runs that obey it: run prove again", wrong)
	}
	return err
}

// mayBeUnlisted reports whether a latch stays free if an invariant omits it. Earlier releases had fewer latches for
// vacuity, which no other state reads.
func mayBeUnlisted(name string) bool { return strings.HasPrefix(name, "[seen ") }

// enumeratedBound returns a bound above the values that an invariant lists for a timer. Up to release
// 0.11.0, the timers of a capped relation were counters. Such an invariant still holds, unless the cap
// kept one of them from expiring.
func (inv *Invariant) enumeratedBound(m *translate.Model, t *translate.Timer) int64 {
	bound := t.Least
	for _, c := range t.Columns {
		for _, value := range inv.Counters[c.Name(m.Program)] {
			bound = max(bound, min(value, translate.MaxTime)+1)
		}
	}
	return bound
}
