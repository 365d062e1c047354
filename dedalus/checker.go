package dedalus

import "molly/datalog"

// checker runs the static checks of one program. Each check has its own file and reports all that
// it finds.
//
// Checks for absence, such as undefined relations, are skipped if part of the program could not be
// parsed. Minor ones, such as unused relations, are skipped if there is any error.
type checker struct {
	*reporter
	clauses  []*clause
	stable   []named // the relations declared stable
	consts   []*constant
	broken   bool
	language int
	nodes    []string // see isNode

	declarations []*declaration
	declared     map[string]*declaration
	aliases      map[string]string // see desugaring.builtin
	offNodes     map[string]bool   // see findOffNodes
	misspelled   Diagnostics       // see Program.Misspelled
	overwrites   []overwrite

	relations []*relation // in order of appearance
	byName    map[string]*relation
	types     typeInference
	times     []timed
	ranges    int // number of facts that time ranges expand to
}

// relation is the checker's record of a relation. IDs are assigned in order of appearance.
type relation struct {
	name    string
	id      datalog.RelID
	columns int
	first   span   // the use that determined the arity
	defs    []use  // facts and heads
	reads   []use  // premises
	types   []node // one per column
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
	goodName  = "good" // the prototype's older form of an invariant
)

// timed is an absolute time that the program mentions.
type timed struct {
	span
	time        int
	consequence string // the consequence if the run ends earlier, for the warning
	line        string
}
