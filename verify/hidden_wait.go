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
				Hint: "if both stand for one wait, omit the changing columns: " + projection(w.program.Relations[t.Relation], steady),
			})
		}
	}
	return list, nil
}

// projection writes the clauses that declare some columns of a relation transient.
func projection(r datalog.Relation, columns []int) string {
	var head []string
	body := slices.Repeat([]string{"_"}, r.Arity())
	for _, column := range columns {
		body[column] = fmt.Sprint("X", column+1)
		head = append(head, body[column])
	}
	return fmt.Sprintf("`still_%s(%s) :- %[1]s(%[3]s); transient still_%[1]s;`", r.Name, strings.Join(head, ", "), strings.Join(body, ", "))
}
