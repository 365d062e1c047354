package verify

import (
	"context"
	"fmt"

	"molly/datalog"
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
	variant, err := NewSearchWorld(p, w.options)
	if err == nil {
		_, err = variant.Verify(ctx, Options{Strategy: Symbolic, verdictOnly: true})
	}
	if fatal(err) {
		return err
	}
	return nil // the main search reports a limit itself
}

// MissingReturns warns about each operation of a linearizable declaration that is called, but returns in no
// admissible execution. Such an operation need not take effect. It fails like [World.Verify].
//
// If confirm is not nil, the warnings are about runs of any length, and confirm must prove each one.
func (w *World) MissingReturns(
	ctx context.Context, strategy Strategy, confirm func(*datalog.Linearizable, datalog.Value) bool,
) (list []Warning, err error) {
	p, bound, raise := w.program, "", ""
	if confirm == nil {
		bound, raise = fmt.Sprint(" up to time ", w.options.Spec.EOT), ", or raise EOT"
	}
	for _, l := range p.Linearizables {
		for _, name := range l.Operations() {
			_, called, err := w.searchVariant(ctx, p.WithOperation(&l, name, false), strategy, nil)
			if err != nil {
				return list, err
			}
			if called == nil {
				continue
			}
			_, returned, err := w.searchVariant(ctx, p.WithOperation(&l, name, true), strategy, nil)
			if err != nil {
				return list, err
			}
			if returned == nil && (confirm == nil || confirm(&l, name)) {
				list = append(list, Warning{
					Code: "no-return", Pos: l.Pos,
					Text: fmt.Sprintf("%v is called, but returns in no execution%s, so it is not checked", name, bound),
					Hint: fmt.Sprintf("derive %s when the operation ends%s", p.SourceName(l.Done), raise),
				})
			}
		}
	}
	return list, nil
}
