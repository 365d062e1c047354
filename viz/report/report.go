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
//
// This package is low-level; docs/library.md lists the packages that most users need.
package report

import (
	"molly/verify/coverage"
	"molly/viz"
)

// Report is all but the executions, which [Writer.Add] takes one by one.
type Report struct {
	Title   string
	Kind    Kind
	Verdict string // a sentence
	Notes   []string
	// Facts are what it is about, by name: the specification, the effort, the command.
	Facts []Fact
	// Invariant says in sentences what an execution must have.
	Invariant []string
	// Without says what the page leaves out.
	Without []string
	Files   []File
	// Coverage, if set, adds a section with the annotated rules.
	Coverage *coverage.Result
}

// Kind tells how a verdict or an execution is marked.
type Kind string

// The kinds.
const (
	Good  Kind = "good"  // the invariant holds
	Bad   Kind = "bad"   // it is violated
	Doubt Kind = "doubt" // unknown
)

// Fact is an entry of a list.
type Fact struct{ Name, Text string }

// File is a text of the program.
type File struct {
	Name, Text string
	Rules      []Place // in the order of the text
}

// Place is a rule in a text. Line and Column count characters from 1.
type Place struct {
	Rule         int
	Line, Column int
}

// Execution is one run.
type Execution struct {
	Name string // what sets it apart, in symbols
	Kind Kind
	// Tried and Taught are sentences: which faults it had, and what became of it.
	Tried, Taught []string
	Command       string // that shows it in a terminal
	Trace         viz.Trace
	// Before is the trace of the first execution, with what matters there of what this one
	// violates; without nodes, it is the first one's own.
	Before viz.Trace
	// Lineage is of its outcome: of what it violates, or else of what it achieves. Lost is
	// the lineage in the first execution of what this one violates, compared with this one.
	Lineage, Lost Lineage
	Tables        []Table
	Firings       []Firing
}

// Lineage is a lineage as it is shown first, and all of it; without nodes, there is none.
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

// Firing is a rule that concludes something from what holds at a time.
type Firing struct {
	Rule, Time int
	Head       string
	Premises   []string
	Lost       bool // the message does not arrive
}
