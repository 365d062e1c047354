package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/datalog"
	"molly/eval"
	"molly/verify"
	"molly/verify/prove"
)

// findings is what the searches of a problem have reported. The evidence decides the answer, and the
// other fields qualify it, like those of [Answer] with the same names.
type findings struct {
	*setup
	evidence
	err   error // see fatal
	limit error

	// Of the counterexample.
	lasts          int
	repeats, loops bool

	// Of the proof.
	noProof      string
	beyond       *prove.Witness
	safe         []string
	scope        *Scope
	provesSafety bool          // it has the never invariants, whatever becomes of the rest
	recovers     bool          // it lacks only the recovery time
	proofEnded   bool          // with or without a proof
	unwitnessed  *prove.Result // see witnessClaims

	// Of the runs without a violation.
	random, guided verify.Simulated
	samples        samples
}

// decided reports whether an exact search has the answer.
func (f *findings) decided() bool {
	return f.answered || f.proof != nil || f.found != nil || f.err != nil
}

// adopt takes the counterexample of a proof or a deep rung, unless a given bound excludes it or it only ends too early.
func (f *findings) adopt(ctx context.Context, w *prove.Witness, by verify.Strategy) {
	spec := f.Spec
	spec.CrashUntil = w.Spec.CrashUntil
	if f.OpenEOT {
		spec.EOT = max(w.Spec.EOT, spec.EFF)
	}
	if f.OpenEFF {
		spec.EFF = min(w.Spec.EFF, spec.EOT)
	}
	const beyond = "the invariant is violated beyond the given bound"
	v, err := f.replay(ctx, spec, w.Scenario)
	if err != nil {
		f.noProof = DescribeLimit(err)
		f.violations = append(f.violations, &violation{spec: spec, faults: w.Scenario, limit: err})
		return
	} else if v == nil {
		f.beyond = w
		f.noProof = beyond
		return
	}
	v.Strategy = by
	seen := f.violationOf(v)
	later, err := f.pursue(ctx, seen)
	lasts := err == nil && later.Clears == 0
	stuck := !lasts && f.loopSustains(ctx, w)
	switch {
	case f.decided(): // by another search, during the longer run
	case lasts:
		f.accept(seen)
	case !f.OpenEOT:
		f.beyond = w
		f.noProof = beyond
	case stuck:
		f.accept(seen)
		f.loops = true
	default:
		f.noProof = Postponed
		f.refuted = true
	}
}

// takeFindings adopts the error or the violation that a search of some invariants has seen, even if a limit has
// ended it. It reports whether there was a violation.
func (f *findings) takeFindings(ctx context.Context, part *findings) bool {
	f.err = cmp.Or(f.err, part.err)
	if part.violations == nil {
		return false
	}
	seen := part.violations[0]
	f.adopt(ctx, &prove.Witness{Spec: seen.spec, Scenario: seen.faults}, verify.Symbolic)
	return true
}

// sampled describes the random runs, including the guided ones.
func (f *findings) sampled() verify.Simulated {
	all := f.random
	all.Runs += f.guided.Runs
	all.Rounds = max(all.Rounds, f.guided.Rounds)
	return all
}

// noteGrowth records the relation that made the inputs too many to list.
func (f *findings) noteGrowth(err error) {
	if listing, failed := errors.AsType[*datalog.ListingError](err); failed && listing.Relation != "" {
		f.grows(listing.Relation, listing.Pos)
	} else if limit, failed := errors.AsType[*eval.LimitError](err); failed && len(limit.Largest) > 0 {
		f.grows(limit.Largest[0].Name, datalog.Position{})
	}
}

func (f *findings) grows(relation string, at datalog.Position) {
	if id, declared := f.Program.Lookup(relation); declared && !at.IsValid() {
		at = f.Program.Defined(id)
	}
	f.random.Growing, f.random.GrowingPos = relation, at
}
