package expect

import (
	"context"
	"path/filepath"
	"slices"

	"molly/failure"
)

// Upgrade prepares a baseline for [Baseline.Compare]. An earlier release could report another
// counterexample of the same program. If a search confirms that for a Legacy entry, the entry gets the
// current faults. An AllRounds entry is compared with the result of a search until EOT.
func (b Baseline) Upgrade(ctx context.Context, list []Tested) Baseline {
	b = slices.Clone(b)
	for _, t := range list {
		for i, old := range b {
			if old.Verdict != Counterexample || old.File != filepath.ToSlash(t.Name) {
				continue
			}
			for _, r := range t.Results {
				if r.Name == old.Name && r.Found.Verdict == Counterexample {
					t.upgrade(ctx, r, &b[i])
				}
			}
		}
	}
	return b
}

// upgrade repeats the search of the release that saved a counterexample, if it can differ from r.
func (f *File) upgrade(ctx context.Context, r Result, old *Known) {
	if f.Limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, f.Limit)
		defer cancel()
	}
	current := faultWords(r.Found.Faults)
	differs := old.Legacy && !slices.Equal(current, old.Faults)
	switch {
	case r.openEOT || r.openEFF:
		if differs && f.confirms(ctx, r.Expectation, *old) {
			old.Faults = current
		}
	case !r.stoppedEarly:
	case old.AllRounds:
		old.repeated = new(f.searchAllRounds(ctx, r.Expectation))
	case differs && old.faultCount() <= r.Found.Faults.Size(): // 0.8.0 may have saved it
		found := f.searchAllRounds(ctx, r.Expectation)
		if found.Verdict == Counterexample && slices.Equal(faultWords(found.Faults), old.Faults) {
			old.Faults = current
		}
	}
}

// searchAllRounds returns the smallest counterexample up to EOT, or no verdict if the context ends.
func (f *File) searchAllRounds(ctx context.Context, e Expectation) Outcome {
	e.allRounds = true
	_, found, _, err := e.searchSource(ctx, f.Program)
	if err != nil || ctx.Err() != nil {
		return Outcome{}
	}
	return found
}

// confirms reports whether an earlier release could have saved a counterexample for an expectation
// without bounds, in the file as it is.
func (f *File) confirms(ctx context.Context, e Expectation, old Known) bool {
	if old.Program != Identity(f.Program) {
		return false
	}
	e.Verdict, e.Faults = Counterexample, nil
	// Releases choose different bounds, so any minimal counterexample could have been the first.
	for _, word := range old.Faults {
		fault, err := failure.ParseFault(word, e.Nodes)
		if err != nil {
			return false
		}
		e.Faults = append(e.Faults, fault)
	}
	if len(e.Faults) == 0 { // the expectation would accept any faults
		return false
	}
	_, _, difference, err := e.searchSource(ctx, f.Program)
	return err == nil && difference == ""
}
