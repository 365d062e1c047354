// Package searches presents the trace of a command: which search has spent which work, and how it has ended.
package searches

import (
	"fmt"
	"io"
	"math"
	"text/tabwriter"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/output/wire"
)

// Of converts a trace, which may be nil. It omits the searches that had nothing to do.
func Of(trace *worktrace.Trace) []wire.SearchWork {
	var total meter.Work
	for _, s := range trace.Searches() {
		total += s.Work
	}
	return convert(trace.Searches(), total)
}

func convert(searches []*worktrace.Search, total meter.Work) (list []wire.SearchWork) {
	for _, s := range searches {
		if s.Work == 0 && s.Outcome != worktrace.GaveUp {
			continue
		}
		list = append(list, wire.SearchWork{
			Name: s.Name, Outcome: s.Outcome.String(), Searches: convert(s.Nested, total),
			Work: fraction(s.Work, meter.Second), Share: fraction(s.Work, total),
		})
	}
	return list
}

// fraction divides, and rounds to three decimal places.
func fraction(part, whole meter.Work) float64 {
	return math.Round(1000*float64(part)/float64(max(whole, 1))) / 1000
}

// Write prints the trace as a table after an empty line, unless it has no searches.
func Write(w io.Writer, trace *worktrace.Trace) error {
	list := Of(trace)
	if list == nil {
		return nil
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "\nSearch\t  Work\tShare\tResult\n")
	writeRows(table, list, "")
	return table.Flush()
}

func writeRows(table io.Writer, list []wire.SearchWork, indent string) {
	for _, s := range list {
		fmt.Fprintf(table, "%s%s\t%6.2f\t%4.0f%%\t%s\n", indent, s.Name, s.Work, 100*s.Share, s.Outcome)
		writeRows(table, s.Searches, indent+"  ")
	}
}
