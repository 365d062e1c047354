package wire

import (
	"math"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
)

// SearchesOf converts a trace, which may be nil. It omits the searches that had nothing to do.
func SearchesOf(trace *worktrace.Trace) []SearchWork {
	var total meter.Work
	for _, s := range trace.Searches() {
		total += s.Work
	}
	return searchWork(trace.Searches(), total)
}

func searchWork(searches []*worktrace.Search, total meter.Work) (list []SearchWork) {
	for _, s := range searches {
		if s.Work == 0 && s.Outcome != worktrace.GaveUp {
			continue
		}
		list = append(list, SearchWork{
			Name: s.Name, Outcome: s.Outcome.String(), Searches: searchWork(s.Nested, total),
			Work: fraction(s.Work, meter.Second), Share: fraction(s.Work, total),
		})
	}
	return list
}

// fraction divides, and rounds to three decimal places.
func fraction(part, whole meter.Work) float64 {
	return math.Round(1000*float64(part)/float64(max(whole, 1))) / 1000
}
