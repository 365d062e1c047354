package expect

import (
	"context"
	"path/filepath"
	"slices"

	"molly/failure"
)

// Upgrade prepares a baseline for [Baseline.Compare]. An earlier release could report another
// counterexample of the same program. If a search confirms that for a Legacy entry, the entry gets the
// current faults.
func (b Baseline) Upgrade(ctx context.Context, list []Tested) Baseline {
	b = slices.Clone(b)
	for _, t := range list {
		for i, old := range b {
			if !old.Legacy || old.Verdict != Counterexample || old.File != filepath.ToSlash(t.Name) {
				continue
			}
			for _, r := range t.Results {
				if r.Name != old.Name || r.Found.Verdict != Counterexample {
					continue
				}
				current := faultWords(r.Found.Faults)
				if !slices.Equal(current, old.Faults) && t.confirms(ctx, r.Expectation, old) {
					b[i].Faults = current
				}
			}
		}
	}
	return b
}

// confirms reports whether an earlier release could have saved a counterexample for the file as it is.
func (f *File) confirms(ctx context.Context, e Expectation, old Known) bool {
	if old.Program != Identity(f.Program) {
		return false
	}
	if f.Limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, f.Limit)
		defer cancel()
	}
	e.Verdict, e.Faults = Counterexample, nil
	if !e.openEOT && !e.openEFF {
		e.earliest = true
		_, found, _, err := e.searchSource(ctx, f.Program)
		return err == nil && found.Verdict == Counterexample &&
			slices.Equal(faultWords(found.Faults), old.Faults)
	}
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
