// Package report writes a self-contained directory with a page that shows a verdict and its
// executions. It opens from disk, without a network.
//
//	index.html        the verdict, the list of executions, the program
//	style.css
//	script.js         shows one execution at one time
//	data/shared.js    strings, rows and firings that executions share, by number
//	data/N.js         the data of execution N
//	pictures/N-*.js   its diagrams, as positioned shapes
//
// A page opened from disk may load scripts but not read files, so each data file is a script with
// one call. Executions and diagrams are loaded on demand. A transparent overlay on each diagram
// marks the time and identifies the item under the pointer.
//
// [Writer.Fill] builds the page from a search, deterministically.
package report

import (
	"molly/internal/output/summary"
	"molly/verify/coverage"
	"molly/viz"
	"molly/viz/view"
)

// Report is the content of a page except the executions, which [Writer.Add] takes one at a time.
type Report struct {
	Title   string
	Kind    Kind
	Verdict string // a sentence
	// Incomplete lists the limits that ended the search or the report. Unlike Notes, it is never folded.
	Incomplete []string
	Notes      []string
	// Facts are the rows of the summary table, such as the failure model and the command.
	Facts []Fact
	// Invariant describes the invariant in sentences.
	Invariant []string
	// Without describes the executions that the page omits.
	Without []string
	Files   []File
	// Coverage, if set, adds a section with the annotated rules.
	Coverage *coverage.Result
	// Tolerance, if set, adds a section with the tolerance table.
	Tolerance *Tolerance

	run     []summary.Row    // see [text.Stated]
	summary *summary.Summary // of a result without a counterexample, or nil
}

// Kind is the badge of a verdict or an execution.
type Kind string

// The kinds.
const (
	Good  Kind = "good"  // the invariant holds
	Bad   Kind = "bad"   // it is violated
	Doubt Kind = "doubt" // unknown
)

// Fact is a row of the summary table.
type Fact struct{ Name, Text string }

// File is a source file of the program.
type File struct {
	Name, Text string
	Rules      []Place // in source order
	// Overrides has, by the name of a constant or a role, the flag that replaces its declaration.
	Overrides map[string]string
}

// Place is the source position of a rule. Line and Column count characters from 1.
type Place struct {
	Rule         int
	Line, Column int
}

// Execution is one run.
type Execution struct {
	Name string // its faults, in fault notation
	// Short, if not empty, is its name in the list.
	Short string
	Kind  Kind
	// Tried describes its faults and Taught its result, in sentences.
	Tried, Taught []string
	Command       string // the command line that replays it
	Trace         viz.Trace
	// Before is the trace of the first execution, highlighting the messages behind the tuples that
	// this one violates. If it has no nodes, the first execution's own trace is used.
	Before viz.Trace
	// Lineage explains the violation, or else the tuples of post. Lost is the first execution's
	// lineage of the violated tuples, marked with the parts that this execution loses.
	Lineage, Lost Lineage
	// The diagrams that Explanation has replace those of Trace and Lineage.Shown.
	Explanation view.Explanation
	Tables      []Table
	Firings     []Firing
	Omitted     map[int]int // by rule: the number of its later firings, which Firings lacks
}

// Lineage holds the graph that is shown initially and the whole graph. Both are empty if there is
// no lineage.
type Lineage struct{ Shown, Whole viz.Graph }

// Table is a relation.
type Table struct {
	Name string
	Rows []Row
}

// Row is a tuple, with the times at which it holds, which are sorted.
type Row struct {
	Tuple string
	Times []int
}

// Firing is a rule firing, with its premises at Time.
type Firing struct {
	Rule, Time int
	Head       string
	Premises   []string
	Lost       bool // the message does not arrive
}
