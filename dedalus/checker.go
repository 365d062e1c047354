package dedalus

import "molly/datalog"

// checker runs the static checks of one program. Each check has its own file and reports all that
// it finds.
//
// Checks for absence, such as undefined relations, are skipped if part of the program could not be
// parsed. Minor ones, such as unused relations, are skipped if there is any error.
type checker struct {
	*reporter
	defaults
	forms
	clauses  []*clause
	broken   bool
	language int
	nodes    []string // the node names; without a directive, nil until nodeNames infers them

	declared      map[string]*declaration
	aliases       map[string]string // maps a built-in that the program shadows to its name in generated rules
	offNodes      map[string]bool   // the relations that hold history at a location that is not a node
	misspelled    Diagnostics       // the warnings that show a property is not checked as intended
	overwrites    []overwrite
	abridgesNever bool // the never rules have different columns

	relations []*relation // in order of appearance
	byName    map[string]*relation
	types     typeInference
	times     []timed
	ranges    int // the number of facts that time ranges have expanded to so far
}

// relation is the checker's record of a relation. IDs are assigned in order of appearance.
type relation struct {
	name    string
	id      datalog.RelID
	columns int
	first   span      // the use that determined the arity
	defs    []use     // facts and heads
	reads   []use     // uses as a premise
	types   []typeVar // a type variable for each column
}

// named is a name with its source position.
type named struct {
	span
	name string
}

// use is an occurrence of a relation.
type use struct {
	span
	columns int
}

// Relation names with a special meaning.
const (
	clockName = "clock"
	preName   = "pre"
	postName  = "post"
	neverName = "never"
	goodName  = "good" // an obsolete way to state an invariant, from the original Molly prototype
)

// timed is an absolute time that the program mentions.
type timed struct {
	span
	time        int
	consequence string // the end of the warning if the run ends earlier, such as "this fact never holds"
	line        string
}
