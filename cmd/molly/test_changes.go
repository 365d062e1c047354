package main

import (
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"

	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/output/junit"
	"molly/internal/output/text"
	"molly/verify/expect"
)

// significant returns the changes from the baseline that fail the tests.
func significant(changes []expect.Change) []expect.Change {
	return slices.DeleteFunc(slices.Clone(changes), func(c expect.Change) bool { return !c.Matters() })
}

// codeAfterChanges applies the changes to the exit code of the tests. Like a failed expectation, a
// changed result takes precedence over a test without a result.
func codeAfterChanges(code int, changes []expect.Change) int {
	for _, c := range significant(changes) {
		undecided := c.After != nil && c.After.Verdict == expect.NoVerdict
		if code == exitOK || (code == exitInconclusive && !undecided) {
			return exitCounterexample
		}
	}
	return code
}

// concludeChanges ends the text with the significant changes, because all expectations may hold.
func concludeChanges(w io.Writer, changes []expect.Change) (err error) {
	if n := len(significant(changes)); n > 0 {
		_, err = fmt.Fprintf(w, "%s from the baseline\n", numeral.Count(n, "difference"))
	}
	return err
}

// findChanges reports the significant changes as diagnostics, in the SARIF and GitHub formats.
func (t *tool) findChanges(changes []expect.Change, tested []expect.Tested) {
	if t.Output.Format < cli.SARIF {
		return
	}
	programs := map[string]*dedalus.Program{}
	for _, x := range tested {
		programs[filepath.ToSlash(x.Name)] = x.Program
	}
	for _, c := range significant(changes) {
		t.Concerning(c.Now().File) // a removed expectation has no position
		t.Show(dedalus.Diagnostics{text.Changed(c, programs[c.Now().File])})
	}
}

// failChanges returns the suites with a failure in the case of each significant change, unless that
// case already has a problem.
func failChanges(suites []junit.Suite, changes []expect.Change) []junit.Suite {
	for _, change := range significant(changes) {
		var c *junit.Case
		suites, c = caseOf(suites, change.Now())
		if c.Failure == nil && c.Error == nil {
			d := text.Changed(change, nil)
			c.Failure = &junit.Problem{Message: d.Message, Type: d.Code, Text: d.Message}
		}
	}
	recounted := make([]junit.Suite, len(suites))
	for i, s := range suites {
		recounted[i].Name = s.Name
		for _, c := range s.Cases {
			recounted[i].Add(c)
		}
	}
	return recounted
}

// caseOf finds the case of a baseline entry. If the test is gone, it adds a case with the old name.
func caseOf(suites []junit.Suite, k *expect.Known) ([]junit.Suite, *junit.Case) {
	class, name := k.File, k.Name
	if k.Name == traceEntry {
		class, name = path.Dir(k.File), path.Base(k.File)
	}
	i := slices.IndexFunc(suites, func(s junit.Suite) bool { return filepath.ToSlash(s.Name) == class })
	if i < 0 {
		i = len(suites)
		suites = append(suites, junit.Suite{Name: class})
	}
	s := &suites[i]
	j := slices.IndexFunc(s.Cases, func(c junit.Case) bool { return c.Name == name })
	if j < 0 {
		j = len(s.Cases)
		s.Cases = append(s.Cases, junit.Case{Name: name, Class: s.Name, File: k.File})
	}
	return suites, &s.Cases[j]
}
