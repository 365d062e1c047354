package prove

import (
	"context"
	"errors"

	"molly/eval/circuit"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/check"
	"molly/internal/proof/trusted/sentset"
	"molly/verify"
)

// The search for lemmas is not trusted, so another solver checks each of its results.

// check confirms that an invariant excludes all violations, and those of some conditions that the sampler
// has not seen.
func (x *induction) check(ctx context.Context, inv *lemmas.Invariant, watches []int) error {
	system, excluded, err := x.prepareCheck(ctx, inv, watches)
	if err != nil {
		return err
	}
	return x.checked(check.Check(ctx, system, inv.Invariant, excluded...))
}

// prepareCheck returns a system without the gates of the search, and those conditions in it.
func (x *induction) prepareCheck(
	ctx context.Context, inv *lemmas.Invariant, watches []int,
) (system *sentset.System, excluded []circuit.Lit, err error) {
	x.reportPhase(Progress{Phase: "checking the lemmas", Lemmas: len(inv.Clauses), prospect: portfolio.Finishing})
	if system, err = x.abstract.Ground(ctx); err != nil {
		return nil, nil, err
	}
	x.checkedSystem = system
	for _, watch := range watches {
		if x.sampler.Seen[watch] == nil {
			excluded = append(excluded, x.conditions[watch](system))
		}
	}
	return system, excluded, nil
}

// checked returns the error for the result of a check.
func (x *induction) checked(err error) error {
	if errors.As(err, new(*check.InvalidError)) {
		return x.blameSymmetry(err)
	}
	return err
}

// blameSymmetry returns the error for a wrong result of the search, which only a false symmetry excuses.
func (x *induction) blameSymmetry(err error) error {
	if x.sampler.Guessed > sample.NoSymmetry {
		return &asymmetryError{x.sampler.Guessed}
	}
	return &verify.InternalError{Text: "the search for lemmas has a wrong result: " + err.Error()}
}
