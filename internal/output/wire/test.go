package wire

import (
	"molly/explore/replay"
	"molly/failure"
	"molly/internal/output/nodejson"
	"molly/verify/expect"
)

// Test is the result of molly test.
type Test struct {
	Schema int        `json:"schema"`
	OK     bool       `json:"ok"`    // all expectations hold, and all traces are as expected
	Files  []TestFile `json:"files"` // files with expectations, in load order
	// replayed traces, if any
	Traces []nodejson.ReplayedTrace `json:"traces,omitempty"`
	// with --changed, the differences from the baseline
	Changes []VerdictChange `json:"changes,omitzero"`
}

// TestFile is a file with its expectations.
type TestFile struct {
	File           string              `json:"file"`                      // the file's name
	OK             bool                `json:"ok"`                        // all its expectations hold
	Errors         []Diagnostic        `json:"errors"`                    // errors in the program or its expectations
	Warnings       []Diagnostic        `json:"warnings"`                  // warnings about the program
	AcceptedDoubts []string            `json:"accepted_doubts,omitempty"` // the codes of --accept-doubt
	Expectations   []TestedExpectation `json:"expectations"`              // the well-formed expectations
}

// Expectation is an expected verdict stated in a comment.
type Expectation struct {
	Position *Position       `json:"position,omitempty"` // position of the comment
	Name     string          `json:"name,omitempty"`     // unique within the file and independent of the line number
	Spec     Spec            `json:"spec"`               // the failure model
	Expected expect.Verdict  `json:"expected"`           // the verdict
	Faults   *failure.Faults `json:"faults,omitempty"`   // the expected counterexample, if specified
}

// TestedExpectation is an expectation and its result.
type TestedExpectation struct {
	Expectation
	Recovery   *int   `json:"recovery,omitempty"`    // the expected recovery time, if specified
	OK         bool   `json:"ok"`                    // whether the expectation holds
	Settle     bool   `json:"settle,omitempty"`      // for proved and refuted: crashes occur only until EFF
	Caps       string `json:"caps,omitempty"`        // for proved and refuted: the caps on counters, as in prove
	Problem    string `json:"problem,omitempty"`     // description of the mismatch
	NotReached bool   `json:"not_reached,omitempty"` // a resource limit stopped the command first
	Undecided  bool   `json:"undecided,omitempty"`   // the search exceeded --timeout-each
	// with --certificates, the certificate file, if any
	Certificate string  `json:"certificate,omitempty"`
	Elapsed     float64 `json:"elapsed_s"` // elapsed time in seconds
}

// NewExpectations converts the expectations of a file.
func NewExpectations(list []expect.Expectation) []Expectation {
	out := []Expectation{}
	for _, e := range list {
		out = append(out, newExpectation(e))
	}
	return out
}

func newExpectation(e expect.Expectation) Expectation {
	j := Expectation{Position: newPosition(e.Pos), Name: e.Name, Spec: NewSpec(e.Spec, e.Nodes), Expected: e.Verdict}
	if len(e.Faults) > 0 {
		j.Faults = faults(e.Faults)
	}
	return j
}

// NewTest converts the results of expectations, by file, and of traces.
func NewTest(list []expect.Tested, traces []*replay.Result) Test {
	j := Test{Schema: Schema, OK: true, Files: []TestFile{}}
	for _, f := range list {
		file := TestFile{f.Name, f.OK() && f.Held() == len(f.Results), Diagnostics(f.Errors), Diagnostics(f.Warnings), nil, []TestedExpectation{}}
		if f.Program != nil {
			file.AcceptedDoubts = f.Program.Datalog().AcceptedDoubts
		}
		for _, x := range f.Results {
			e := TestedExpectation{
				Expectation: newExpectation(x.Expectation), Recovery: x.Recovery, Settle: x.Settle, Caps: x.Caps.String(),
				OK: x.Holds(), NotReached: x.NotReached, Undecided: x.Undecided > 0, Certificate: x.Certificate.File, Elapsed: Seconds(x.Elapsed),
			}
			if !x.Holds() && !x.NotReached {
				e.Problem = x.Problem()
			}
			file.Expectations = append(file.Expectations, e)
		}
		j.OK = j.OK && file.OK
		j.Files = append(j.Files, file)
	}
	if len(traces) > 0 {
		all := nodejson.NewReplay(traces)
		j.OK, j.Traces = j.OK && all.OK, all.Traces
	}
	return j
}
