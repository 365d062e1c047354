package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
)

const codeHiddenWait = "hidden-wait"

// These limit the searches of [WithoutFiniteWaits] for one warning, which can only spare the user that warning.
const (
	longWaitWork      = meter.Second
	longWaitDoublings = 5
)

// HiddenWaits warns about each transient relation in which a changing column restarts the count of rounds.
// [WithoutFiniteWaits] removes the harmless ones. It fails like [World.Verify].
func (w *World) HiddenWaits(ctx context.Context, strategy Strategy) (list []Warning, err error) {
	for _, t := range w.program.Transients {
		probe, steady := w.program.WithRenewals(t)
		if probe == nil {
			continue
		}
		found, err := w.probeWith(ctx, probe, strategy, nil)
		if err != nil {
			return list, err
		}
		if found != nil {
			list = append(list, Warning{
				Code: codeHiddenWait, Pos: t.Pos,
				Text: fmt.Sprintf("%s replaces %s %s, which counts as the end of the wait", found.tuple(1), found.tuple(0), found.when()),
				Hint: renewalHint(w.program.Relations[t.Relation], steady),
			})
		}
	}
	return list, nil
}

// WithoutFiniteWaits removes each warning of [World.HiddenWaits] whose waits all end in time, however often
// their tuples are replaced, as in a sequence of requests. A wait ends in time if it keeps its declared
// bound, and does not last from some time to twice that time. That time is o.Spec.EOT or, because a sequence
// can be long, a multiple of it. An endless retry that the warning's search can see lasts through all of them.
//
// If a limit ends a search before it has found a long wait, the warning stays unless dismiss, which may be nil,
// accepts its declaration.
//
// p is the program before its inputs are listed, and o has the nodes and the failure model of that search.
func WithoutFiniteWaits(
	ctx context.Context, p *datalog.Program, o Options, list []Warning, dismiss func(datalog.Transient) bool,
) []Warning {
	return slices.DeleteFunc(slices.Clone(list), func(w Warning) bool {
		i := slices.IndexFunc(p.Transients, func(t datalog.Transient) bool { return t.Pos == w.Pos })
		if w.Code != codeHiddenWait || i < 0 {
			return false
		}
		end, tested := waitsEnd(ctx, p, p.Transients[i], o)
		return end || (!tested && dismiss != nil && dismiss(p.Transients[i]))
	})
}

// waitsEnd also reports whether any search has finished.
func waitsEnd(ctx context.Context, p *datalog.Program, t datalog.Transient, o Options) (end, tested bool) {
	ctx, cancel := meter.WithLimit(ctx, longWaitWork)
	defer cancel()
	for range longWaitDoublings {
		from := o.Spec.EOT
		o.Spec.EOT *= 2
		w, err := NewSearchWorld(ctx, p.WithLongWaits(t, from, o.Spec.EOT), o)
		if err != nil {
			return false, tested
		}
		v, err := w.Verify(ctx, Options{Strategy: Symbolic, verdictOnly: true})
		if err != nil {
			return false, tested
		}
		if v.Kind == Certified {
			return true, true
		}
		tested = true
	}
	return false, true
}

// renewalHint offers no clauses to paste, because only the author can tell a retry from new work.
// Under steady inputs, a view without the changing columns can hold forever in a correct spec.
func renewalHint(r datalog.Relation, steady []int) string {
	var changing []string
	for column := range r.Arity() {
		if !slices.Contains(steady, column) {
			changing = append(changing, fmt.Sprint(column+1))
		}
	}
	return "if steady inputs or progress cause this, add `// lint:ignore hidden-wait each tuple is new work`; " +
		"if only a retry changes column " + strings.Join(changing, " or ") + ", declare a view without it transient instead"
}
