package dedalus

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/lower"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/failure"
)

// Program is a checked program.
type Program struct {
	program       *datalog.Program
	loaded        *datalog.Program  // program without the rules and inputs of a setting; warnings describe it
	order         []lower.ClauseRef // the clauses in source order; nil after desugaring or selection
	settings      Settings
	included      []includedDirective
	timeouts      []timeout       // see TimesSafety
	given         Settings        // see WithGiven
	inputs        *failure.Inputs // shared, so that failure.Spec values compare equal
	sources       []Source
	byName        map[string]*report.File
	language      int
	meaning       unit.Defaults
	constants     []Constant
	roles         []Role
	replacedNodes []string
	times         []unit.Timed
	ignores       []Ignore
	warnings      Diagnostics // from the checks, including ignored ones
	removal       *removal    // nil for a spec as written

	overwrites []unit.Overwrite
	offNodes   map[string]bool  // the relations that hold history at a location that is not a node
	queues     []ast.Queue      // without those that another file extends
	unselected *datalog.Program // loaded before the first Select, or nil
	selected   []string
	settled    *settledChoices
}

// Datalog returns the lowered program. It is the same value at each call and must
// not be changed.
func (p *Program) Datalog() *datalog.Program { return p.program }

// Settings returns the settings of the program's directives.
func (p *Program) Settings() Settings { return p.settings }

// Warnings returns the warnings from loading the program, except those that its comments suppress.
func (p *Program) Warnings() Diagnostics { return p.Unignored(p.warnings) }

// Sources returns the program's source files, in load order.
func (p *Program) Sources() []Source { return p.sources }

// Line returns the source line at a position, or "".
func (p *Program) Line(at datalog.Position) string {
	if s := p.byName[at.File]; s != nil {
		return s.Line(at.Line)
	}
	return ""
}
