package junit

import (
	"path/filepath"

	"molly/explore/replay"
)

// OfTraces returns a suite for each directory of replayed traces, with a case per trace. again returns
// the command line that replays a trace.
func OfTraces(list []*replay.Result, again func(*replay.Result) string) []Suite {
	var suites []Suite
	at := map[string]int{}
	for _, r := range list {
		folder := filepath.ToSlash(filepath.Dir(r.Name))
		i, known := at[folder]
		if !known {
			i = len(suites)
			at[folder] = i
			suites = append(suites, Suite{Name: folder})
		}
		suites[i].Add(traceCase(r, folder, again))
	}
	return suites
}

func traceCase(r *replay.Result, folder string, again func(*replay.Result) string) Case {
	c := Case{
		Name: filepath.Base(r.Name), Class: folder, File: filepath.ToSlash(r.Name), Line: r.Line(), Time: Seconds(r.Elapsed),
	}
	problem := &Problem{Message: r.Problem(), Type: string(r.Status), Text: r.Problem() + "\n" + again(r)}
	switch {
	case r.Accepted:
	case r.Status == replay.NotReached:
		c.Skipped = &Skipped{Message: r.Problem()}
	case r.Status == replay.Unreadable, r.Status == replay.Undecided:
		c.Error = problem
	case r.Status != replay.OK:
		c.Failure = problem
	}
	return c
}

// Violation is a violation that a search has found and saved.
type Violation struct {
	Fingerprint string // identifies the bug
	Text        string // a human-readable description
	File        string // the trace, or "" if it was not saved
	Line        int    // of the violating event, or 0
}

// OfSearch returns the suite for a search: a failing case for each violation, or one passing case.
func OfSearch(target string, list []Violation) Suite {
	s := Suite{Name: target}
	for _, v := range list {
		s.Add(Case{
			Name: v.Fingerprint, Class: target, File: filepath.ToSlash(v.File), Line: v.Line,
			Failure: &Problem{Message: v.Text, Type: string(replay.Violated), Text: v.Fingerprint + ": " + v.Text},
		})
	}
	if len(list) == 0 {
		s.Add(Case{Name: "no violation", Class: target})
	}
	return s
}
