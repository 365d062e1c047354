package dedalus

import (
	"molly/datalog"
	"molly/failure"
)

// Program is a checked program.
type Program struct {
	program  *datalog.Program
	loaded   *datalog.Program // program without the rules and inputs of a setting; warnings describe it
	order    []clauseRef      // the clauses in source order; nil after desugaring or selection
	settings Settings
	inputs   *failure.Inputs // shared, so that failure.Spec values compare equal
	sources  []Source
	byName   map[string]*source
	language int
	defaults
	constants     []Constant
	roles         []Role
	replacedNodes []string
	times         []timed
	ignores       []Ignore
	warnings      Diagnostics // from the checks, including ignored ones

	misspelled Diagnostics
	overwrites []overwrite
	offNodes   map[string]bool // the relations that hold history at a location that is not a node
	selected   []string
	settled    *settledChoices
}

// clauseRef refers to the lowered form of a source clause.
type clauseRef struct {
	kind  clauseKind
	index int
	count int // number of facts, for a time range
}

// clauseKind selects the list of the datalog.Program that an index refers to.
type clauseKind uint8

const (
	ruleClause clauseKind = iota
	factClause
	lastingClause
	inputClause
)

// Datalog returns the lowered program. It is the same value at each call and must
// not be changed.
func (p *Program) Datalog() *datalog.Program { return p.program }

// Settings returns the settings of the program's directives.
func (p *Program) Settings() Settings { return p.settings }

// Sources returns the program's source files, in load order.
func (p *Program) Sources() []Source { return p.sources }

// Line returns the source line at a position, or "".
func (p *Program) Line(at datalog.Position) string {
	if s := p.byName[at.File]; s != nil {
		return s.line(at.Line)
	}
	return ""
}

// defaults records how the forms whose meaning has changed are rewritten.
type defaults struct {
	legacy
	floors bool // some write competes with a default
}

// legacy selects the meanings of earlier releases, to check their certificates.
type legacy struct {
	legacyDefaults bool // see [Program.LegacyDefaults]
	legacyQueues   bool // see [Program.LegacyQueues]
}
