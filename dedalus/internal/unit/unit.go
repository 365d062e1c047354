// Package unit holds a program during compilation, and answers the questions that several passes have.
package unit

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// Unit is a program during compilation. The passes read and extend it, and each reports all that it finds.
//
// Checks for absence, such as undefined relations, are skipped if part of the program could not be
// parsed. Minor ones, such as unused relations, are skipped if there is any error.
type Unit struct {
	*report.Reporter
	Defaults
	Forms
	Build    build.Builder
	Clauses  []*ast.Clause
	Broken   bool
	Language int
	Nodes    []string // the node names; without a directive, nil until NodeNames infers them

	Included map[string]bool // by file name: whether only an include clause names it
	Bundled  map[string]bool // by file name: whether it is an unedited bundled file; see [Unit.Sees]

	Declared      map[string]*ast.Declaration
	Aliases       map[string]string // maps a built-in that the program shadows to its name in generated rules
	OffNodes      map[string]bool   // the relations that hold history at a location that is not a node
	Overwrites    []Overwrite
	AbridgesNever bool // the never rules have different columns

	Relations []*Relation // in order of appearance
	ByName    map[string]*Relation
	Types     TypeInference
	Times     []Timed
	Ranges    int // the number of facts that time ranges have expanded to so far
}

// An Overwrite is a pending warning that a fact with a time range undoes every update of its
// relation. It applies only if the range lasts until EOT.
type Overwrite struct {
	report.Finding
	Until int
}

// Forms holds what a program's clauses other than facts and rules declare.
type Forms struct {
	Stable        []ast.Named
	Consts        []*ast.Constant
	Declarations  []*ast.Declaration
	Parts         []*syntax.Part
	Roles         ast.Roles
	ReplacedNodes []string // the nodes that overrides have removed from roles
	Queues        []ast.Queue
	Schemas       ast.Schemas
	UnknownArity  []string // the relations whose relation declaration has a syntax error
	Mapped        []string // the heads of observe rules, which only package conform reads
	Transients    []ast.Transient
	Linearizables []*ast.Linearizable
}

// Defaults records how the forms whose meaning has changed are rewritten.
type Defaults struct {
	Legacy
	Floors bool // some write competes with a default
}

// Legacy selects the meanings of earlier releases, to check their certificates.
type Legacy struct {
	LegacyDefaults bool // see [molly/dedalus.Program.LegacyDefaults]
	LegacyQueues   bool // see [molly/dedalus.Program.LegacyQueues]
}

// Relation is the record of a relation. IDs are assigned in order of appearance.
type Relation struct {
	Name    string
	ID      datalog.RelID
	Columns int
	First   ast.Span // the use that determined the arity
	Defs    []Use    // facts and heads, except for Rows
	// Rows has the facts in compact form, among those of other relations. Each resembles one in Defs.
	Rows  [][]*ast.Row
	Reads []Use     // uses as a premise
	Types []TypeVar // a type variable for each column
}

// Use is an occurrence of a relation.
type Use struct {
	ast.Span
	Columns int
}

// Timed is an absolute time that the program mentions.
type Timed struct {
	ast.Span
	Time        int
	Consequence string // the end of the warning if the run ends earlier, such as "this fact never holds"
	Line        string
}
