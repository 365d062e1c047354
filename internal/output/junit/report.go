// Package junit writes JUnit XML for CI systems: suites of cases that pass, fail, have an error or
// are skipped.
package junit

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"time"

	"molly/internal/base/atomicfile"
)

// Suites is the whole report.
type Suites struct {
	XMLName  xml.Name `xml:"testsuites"`
	Name     string   `xml:"name,attr"`
	Tests    int      `xml:"tests,attr"`
	Failures int      `xml:"failures,attr"`
	Errors   int      `xml:"errors,attr"`
	Time     Seconds  `xml:"time,attr"`
	Suites   []Suite  `xml:"testsuite"`
}

// Suite is a group of cases, such as those of one file.
type Suite struct {
	Name     string  `xml:"name,attr"`
	Tests    int     `xml:"tests,attr"`
	Failures int     `xml:"failures,attr"`
	Errors   int     `xml:"errors,attr"`
	Skipped  int     `xml:"skipped,attr,omitempty"`
	Time     Seconds `xml:"time,attr"`
	Cases    []Case  `xml:"testcase"`
}

// Case is one test case.
type Case struct {
	Name    string   `xml:"name,attr"`
	Class   string   `xml:"classname,attr"`
	File    string   `xml:"file,attr,omitempty"`
	Line    int      `xml:"line,attr,omitempty"`
	Time    Seconds  `xml:"time,attr"`
	Failure *Problem `xml:"failure"`
	Error   *Problem `xml:"error"`
	Skipped *Skipped `xml:"skipped"`
}

// Skipped gives the reason why a case was not run.
type Skipped struct {
	Message string `xml:"message,attr"`
}

// Problem describes a failure or an error.
type Problem struct {
	Message string `xml:"message,attr"`
	Type    string `xml:"type,attr"`
	Text    string `xml:",chardata"`
}

// Add adds a case and updates the counts.
func (s *Suite) Add(c Case) {
	s.Tests++
	s.Time += c.Time
	switch {
	case c.Failure != nil:
		s.Failures++
	case c.Error != nil:
		s.Errors++
	case c.Skipped != nil:
		s.Skipped++
	}
	s.Cases = append(s.Cases, c)
}

// Add adds suites and updates the counts.
func (all *Suites) Add(list ...Suite) {
	for _, s := range list {
		all.Tests += s.Tests
		all.Failures += s.Failures
		all.Errors += s.Errors
		all.Time += s.Time
		all.Suites = append(all.Suites, s)
	}
}

// Seconds is a duration that is written in seconds, with milliseconds.
type Seconds time.Duration

// MarshalText writes the seconds.
func (s Seconds) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%.3f", time.Duration(s).Seconds()), nil
}

// UnmarshalText reads what MarshalText writes.
func (s *Seconds) UnmarshalText(text []byte) error {
	f, err := strconv.ParseFloat(string(text), 64)
	*s = Seconds(f * float64(time.Second))
	return err
}

// Write writes a report as an XML file. An empty report, such as that of a shard without tests, gets
// a skipped case, because Jenkins rejects a report without cases.
func Write(w io.Writer, report Suites) error {
	if report.Tests == 0 {
		suite := Suite{Name: report.Name}
		suite.Add(Case{Name: "no tests", Class: report.Name, Skipped: &Skipped{Message: "no test was selected"}})
		report.Suites = nil
		report.Add(suite)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(report); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

// WriteFile writes a report to a file atomically. It replaces only an empty file, or a report whose
// name begins with "molly ".
func WriteFile(name string, report Suites) error {
	var content bytes.Buffer
	if err := Write(&content, report); err != nil {
		return err
	}
	return atomicfile.Write(name, atomicfile.JUnit, content.Bytes())
}
