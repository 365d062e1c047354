package text

import (
	"fmt"
	"io"
	"text/tabwriter"

	"molly/internal/base/worktrace"
	"molly/internal/output/wire"
)

// Searches prints the work and the result of each search as a table after an empty line, unless the trace
// has no searches.
func Searches(w io.Writer, trace *worktrace.Trace) error {
	list := wire.SearchesOf(trace)
	if list == nil {
		return nil
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "\nSearch\t  Work\tShare\tResult\n")
	searchRows(table, list, "")
	return table.Flush()
}

func searchRows(table io.Writer, list []wire.SearchWork, indent string) {
	for _, s := range list {
		fmt.Fprintf(table, "%s%s\t%6.2f\t%4.0f%%\t%s\n", indent, s.Name, s.Work, 100*s.Share, s.Outcome)
		searchRows(table, s.Searches, indent+"  ")
	}
}
