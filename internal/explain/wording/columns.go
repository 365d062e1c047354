package wording

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// Columns names the columns of the relations in some steps and in the conflict, if they have
// several and their labels do not name them. The cells of a table never do.
func (w Labeler) Columns(steps []*story.Step, inCells bool) (list []string) {
	type use struct {
		relation datalog.RelID
		message  bool
	}
	seen := map[use]bool{}
	add := func(r datalog.RelID, message bool) {
		if seen[use{r, message}] {
			return
		}
		seen[use{r, message}] = true
		names := w.Index.ColumnNames(r)
		columns := w.columnsFrom(r, 1)
		if message {
			columns = w.payloadColumns(r)
		}
		if _, ok := w.template(r); ok || (!inCells && w.namesColumns(r, columns)) {
			return
		}
		var shown []string
		for _, column := range columns {
			shown = append(shown, names[column])
		}
		text := w.Relation(r) + "(" + strings.Join(shown, ",") + ")"
		if !message && !inCells {
			tuple := datalog.Fact{Relation: r}
			for _, name := range names {
				if name == "_" {
					name = "any"
				}
				tuple.Args = append(tuple.Args, datalog.String(name))
			}
			if _, values := w.keyed(tuple); values != nil {
				text = Labeler{Story: w.Story}.Stored(tuple, tuple.Args[0].Text())
				text = w.Relation(r) + strings.TrimPrefix(text, w.Run.Program().SourceName(r))
			}
		}
		if len(shown) > 1 && !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	for _, s := range steps {
		if s.Kind != story.Fault && s.Kind != story.Refusal && s.Kind != story.Lack &&
			w.Index.NodeOf(s.Tuple) != "" {
			add(s.Tuple.Relation, s.Kind == story.Message || s.Kind == story.Handle || s.Kind == story.Prepare)
		}
	}
	for _, c := range w.Conflict {
		if !slices.ContainsFunc(c.Args[1:], facts.IsAny) &&
			(facts.IsAny(c.Args[0]) || w.Index.NodeOf(c.Fact) != "") {
			add(c.Relation, false)
		}
	}
	return list
}
