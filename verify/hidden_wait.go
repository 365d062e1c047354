package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
)

// HiddenWaits warns about each transient relation in which a changing column restarts the count of rounds.
// It fails like [World.Verify].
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
				Code: "hidden-wait", Pos: t.Pos,
				Text: fmt.Sprintf("%s replaces %s %s, which counts as the end of the wait", found.tuple(1), found.tuple(0), found.when()),
				Hint: renewalHint(w.program.Relations[t.Relation], steady),
			})
		}
	}
	return list, nil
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
