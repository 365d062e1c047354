package verify

import (
	"context"
)

// checkHistories searches for the errors of linearizable declarations alone. With too many open operations,
// the whole monitor would exhaust the limits before it found that error.
func (w *World) checkHistories(ctx context.Context, o Options) error {
	if o.verdictOnly || o.Strategy == Random || o.Strategy == Exhaustive {
		return nil
	}
	p := w.program.WithHistoryErrors()
	if p == nil {
		return nil
	}
	variant, err := NewSearchWorld(ctx, p, w.options)
	if err == nil {
		_, err = variant.Verify(ctx, Options{Strategy: Symbolic, verdictOnly: true})
	}
	if fatal(err) {
		return err
	}
	return nil // the main search reports a limit itself
}
