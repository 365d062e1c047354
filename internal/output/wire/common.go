package wire

import (
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
)

// Tuple is the arguments of a fact: integers and strings.
type Tuple []datalog.Value

// Spec is a failure model ⟨EOT, EFF, Crashes⟩ and its nodes, as resolved from flags, the
// directive and facts.
type Spec struct {
	failure.Bounds
	Nodes []string `json:"nodes"` // the nodes of the run
}

// NewSpec converts a failure model and its nodes.
func NewSpec(s failure.Spec, nodes []string) Spec {
	return Spec{s.Bounds(), nodes}
}

// Fact is a tuple of a relation.
type Fact struct {
	Relation string `json:"relation"` // the relation's name
	Tuple    Tuple  `json:"tuple"`    // its arguments
}

// Violations are the tuples that must hold at EOT and do not, and those that must never hold and do.
type Violations struct {
	// tuples in pre but not in post, tuples of never, and tuples of transient relations that hold too
	// long; without an invariant, the missing tuples of persistent relations
	Violated []Tuple `json:"violated"`
	// relation of each violated tuple, unless the invariant is only pre and post
	ViolatedRelations []string `json:"violated_relations,omitempty"`
	// if the program has never or a transient relation, the time of each violation: EOT, the first
	// time of a never tuple, or the first round beyond the bound of a transient relation
	ViolatedTimes []int `json:"violated_times,omitempty"`
	// for each violated tuple, up to three tuples that hold instead, at the same location and with
	// one different column; omitted if there are none
	Instead [][]Tuple `json:"instead,omitempty"`
}

// NewViolations returns the violations of a run of p.
func NewViolations(p *datalog.Program, list []verify.Violation) Violations {
	j := Violations{Violated: []Tuple{}}
	var instead [][]Tuple
	some, timed := false, p.Never != datalog.NoRelation || p.Transients != nil
	for _, v := range list {
		for _, f := range v.Written() {
			j.Violated = append(j.Violated, f.Args)
			if !p.HasInvariant() || timed {
				j.ViolatedRelations = append(j.ViolatedRelations, p.Relations[f.Relation].Name)
			}
			if timed {
				j.ViolatedTimes = append(j.ViolatedTimes, f.Time)
			}
			found := []Tuple{}
			for _, tuple := range v.Instead {
				found, some = append(found, tuple), true
			}
			instead = append(instead, found)
		}
	}
	if some {
		j.Instead = instead
	}
	return j
}

// Owed reports whether the invariant is vacuous.
type Owed struct {
	// whether pre is empty in every admissible execution, or there is no persistent tuple to check
	Vacuous bool `json:"vacuous"`
	// the first scenario in which the precondition holds, if it does not hold without faults
	OnlyUnder *failure.Faults `json:"owed_only_under_faults,omitempty"`
}

// newOwed converts vacuity information. first is the first scenario in which the precondition
// holds.
func newOwed(vacuous bool, first failure.Scenario) Owed {
	o := Owed{Vacuous: vacuous}
	if len(first) > 0 {
		o.OnlyUnder = faults(first)
	}
	return o
}

// faults converts a scenario for an optional field.
func faults(s failure.Scenario) *failure.Faults {
	j := s.Faults()
	return &j
}

// Position is a source position.
type Position struct {
	File   string `json:"file"`   // the file's name
	Line   int    `json:"line"`   // the line, from 1
	Column int    `json:"column"` // the character in the line, from 1
}

// newPosition converts a position, or returns nil if it is invalid.
func newPosition(p datalog.Position) *Position {
	if !p.IsValid() {
		return nil
	}
	return &Position{p.File, p.Line, p.Column}
}

// Diagnostic is an error or warning about a program.
type Diagnostic struct {
	Severity dedalus.Severity `json:"severity"`           // the severity; a program with an error does not run
	Code     string           `json:"code"`               // stable diagnostic code
	Message  string           `json:"message"`            // human-readable message
	Hint     string           `json:"hint,omitempty"`     // suggested action
	Position *Position        `json:"position,omitempty"` // source position, if any
	Width    int              `json:"width"`              // length of the marked text, in characters
	Notes    []Note           `json:"notes,omitempty"`    // related positions
	Fixes    []Fix            `json:"fixes,omitempty"`    // alternative fixes
}

// Fix is a set of edits that resolves a diagnostic.
type Fix struct {
	Title string `json:"title"` // description of the fix
	Edits []Edit `json:"edits"` // edits in source order
}

// Edit replaces some characters of a line.
type Edit struct {
	Position *Position `json:"position"` // the first character
	Width    int       `json:"width"`    // number of characters to replace; 0 inserts
	Text     string    `json:"text"`     // replacement text
}

// Note is a source position related to a diagnostic.
type Note struct {
	Message  string    `json:"message"`            // human-readable message
	Position *Position `json:"position,omitempty"` // source position
}

// Diagnostics converts diagnostics, such as the warnings of a result.
func Diagnostics(list dedalus.Diagnostics) []Diagnostic {
	out := []Diagnostic{}
	for _, d := range list {
		j := Diagnostic{d.Severity, d.Code, d.Message, d.Hint, newPosition(d.Pos), d.Width, nil, nil}
		for _, n := range d.Notes {
			j.Notes = append(j.Notes, Note{n.Text, newPosition(n.Pos)})
		}
		for _, f := range d.Fixes {
			fix := Fix{Title: f.Title}
			for _, e := range f.Edits {
				fix.Edits = append(fix.Edits, Edit{newPosition(e.Pos), e.Width, e.Text})
			}
			j.Fixes = append(j.Fixes, fix)
		}
		out = append(out, j)
	}
	return out
}

func relationNames(p *datalog.Program, list []datalog.RelID) (names []string) {
	for _, r := range list {
		names = append(names, p.Relations[r].Name)
	}
	return names
}
