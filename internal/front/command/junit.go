package command

import (
	"cmp"
	"strings"

	"molly/explore/replay"
	"molly/internal/output/junit"
)

// junit writes the result as a JUnit report.
func (f *Found) junit(name string) error {
	var list []junit.Violation
	for _, v := range f.Violations {
		x := junit.Violation{Fingerprint: v.Fingerprint, Text: v.Text, File: f.Files[v.Fingerprint]}
		if at := v.Trace.Violation(); at != nil && x.File != "" {
			x.Line = replay.LineOf(at.N)
		}
		list = append(list, x)
	}
	report := junit.Suites{Name: "molly fuzz"}
	suite := junit.OfSearch(f.name(), list)
	if reasons := f.Inconclusive(); len(reasons) > 0 {
		reason := cmp.Or(f.stopped, strings.Join(reasons, "; "))
		problem := &junit.Problem{Message: reason, Type: string(Undecided)}
		suite = junit.Suite{Name: f.name()}
		suite.Add(junit.Case{Name: "no violation", Class: f.name(), Error: problem})
	}
	report.Add(suite)
	return junit.WriteFile(name, report)
}
