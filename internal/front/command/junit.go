package command

import (
	"cmp"
	"fmt"
	"strings"

	"molly/explore/replay"
	"molly/internal/output/junit"
)

// writable checks, before any work is done, that the file named by a flag can be written.
func writable(flag, file string) error {
	if file == "" {
		return nil
	}
	if err := checkOutput(file); err != nil {
		return fmt.Errorf("--%s %s: %w", flag, file, err)
	}
	return nil
}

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
