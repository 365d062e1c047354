package main

import (
	"fmt"

	"molly/internal/output/junit"
	"molly/verify/expect"
)

// expectationSuites returns a JUnit suite for each file, with a case per expectation. An invalid file has a
// case with an error. Names omit line numbers, so they are stable when lines move. again returns the command
// line that shows an expectation's result.
func expectationSuites(files []expect.Tested, again func(expect.Tested, expect.Result) string) (list []junit.Suite) {
	for _, f := range files {
		list = append(list, fileSuite(f, again))
	}
	return list
}

func fileSuite(f expect.Tested, again func(expect.Tested, expect.Result) string) junit.Suite {
	s := junit.Suite{Name: f.Name}
	same := map[string]int{}
	for _, d := range f.Errors {
		name := "the text: " + d.Code
		same[name]++
		if same[name] > 1 {
			name += fmt.Sprintf(" #%d", same[name])
		}
		s.Add(junit.Case{
			Name: name, Class: f.Name, File: f.Name, Line: d.Pos.Line,
			Error: &junit.Problem{Message: d.Message, Type: d.Code, Text: d.String()},
		})
	}
	for _, x := range f.Results {
		c := junit.Case{
			Name: x.Name, Class: f.Name,
			File: f.Name, Line: x.Pos.Line, Time: junit.Seconds(x.Elapsed),
		}
		switch text := x.Problem(); {
		case x.NotReached:
			c.Skipped = &junit.Skipped{Message: "not reached: time or memory limit exceeded"}
		case x.Undecided > 0:
			c.Error = &junit.Problem{Message: text, Type: "timeout", Text: x.String() + "\n" + again(f, x)}
		case x.Err != nil:
			c.Error = &junit.Problem{Message: text, Type: "program", Text: text}
		case !x.Holds():
			c.Failure = &junit.Problem{Message: text, Type: "verdict", Text: x.String() + "\n" + text + "\n" + again(f, x)}
		}
		s.Add(c)
	}
	return s
}
