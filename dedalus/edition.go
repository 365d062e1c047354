package dedalus

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/internal/base/numeral"
	"molly/internal/spec/frozen"
)

// Three bundled specs gained names in release 0.11.0. An older extension can have its own constant or
// relation with such a name. It then gets the edition that it was written for, because the name would
// otherwise be an error, or would add tuples to a relation of the bundled spec.

// codeEdition is the code of the notes about the names that a bundled spec has gained.
const codeEdition = "edition"

// finishWithEdition is like finish, but selects the edition of a revised spec.
func (ld *loading) finishWithEdition() (*Program, Diagnostics) {
	index, revision := ld.revisedSource()
	if index < 0 || ld.Broken { // rereading would not report a missing file again
		return ld.finish()
	}
	use := ld.gainedNames(revision) // before the passes rewrite the clauses
	p, found := ld.finish()
	if ld.Ended {
		return p, found
	}
	// Release 0.10.0 could extend a bundled spec only on the command line, and not by an include.
	canBeOld := ld.sources[index].Named
	suggestsFirst := canBeOld && use.own != nil
	current := func() (*Program, Diagnostics) {
		mayMeanVariable := canBeOld && use.matched != nil && use.own == nil && !use.readsRelation
		if p != nil && mayMeanVariable {
			p, found = withNote(p, found, ld.constantNote(revision, *use.matched))
		}
		if p != nil && use.watched != nil {
			p, found = withNote(p, found, ld.sharedNote(revision, *use.watched))
		}
		return p, found
	}
	if use.readsRelation || (p != nil && !suggestsFirst) {
		return current()
	}
	old, foundInOld := ld.withText(index, revision.First())
	needsFirst := use.declaresConstant || (suggestsFirst && !use.readsConstant)
	if old == nil && !needsFirst {
		return current()
	}
	return withNote(old, foundInOld, ld.editionNote(revision, use, found))
}

// revisedSource returns the index of the source that has two editions, or -1.
func (ld *loading) revisedSource() (int, frozen.Revision) {
	for _, r := range frozen.Revisions {
		if i := slices.IndexFunc(ld.sources, func(s Source) bool { return s.bundled && s.Name == r.Path }); i >= 0 {
			return i, r
		}
	}
	return -1, frozen.Revision{}
}

// withText loads the same sources again, with another text for one of them.
func (ld *loading) withText(index int, text string) (*Program, Diagnostics) {
	again := newLoading(ld.loader)
	again.loader.Syntax = nil // a cache may know the file only by its name
	for _, s := range ld.sources {
		s.Text = string(s.Bytes())
		again.reloaded = append(again.reloaded, s)
	}
	again.reloaded[index].Text = text
	again.rereadAll()
	return again.finish()
}

// editionNote explains why the first edition is used. current has the diagnostics of the second.
func (ld *loading) editionNote(r frozen.Revision, use gainedUse, current Diagnostics) Diagnostic {
	var invariants []string
	for _, name := range r.Invariants {
		invariants = append(invariants, strconv.Quote(name))
	}
	noun, them := "invariants", "them"
	if len(invariants) == 1 {
		noun, them = "invariant", "it"
	}
	using := fmt.Sprintf("using %s of release 0.10.0, which lacks the %s %s, because ",
		specName(r), noun, numeral.And(invariants))
	toCheck := "to check " + them + " too, "

	cause, conflict := use.own, use.conflictIn(current)
	if cause == nil {
		cause = use.mentionAt(conflict)
	}
	var note Diagnostic
	switch {
	case cause == nil:
		names := slices.Concat(r.Constants, slices.Sorted(maps.Keys(r.Relations)))
		note = ld.note(ast.Span{}, using+"the program conflicts with a name that the spec gained later",
			toCheck+"rename the name; the spec gained "+numeral.And(names))
	case use.own == nil:
		note = ld.note(cause.Span, using+"this "+cause.Name+" conflicts with one that the spec gained later",
			toCheck+"fix the conflict if you mean the spec's "+cause.Name+", or else rename yours")
	default:
		note = ld.note(cause.Span, using+"the spec later gained its own "+cause.Name, toCheck+"rename "+cause.Name)
	}
	if use.declaresConstant {
		note.Hint += "; to set the spec's constant, remove this one and use -D"
	} else if conflict != nil {
		note.Notes = []Note{{Pos: conflict.Pos, Text: "with the current spec: " + conflict.Message, Line: conflict.Line}}
	}
	return note
}

// sharedNote points out a declaration that applies to a gained relation, although the user's files
// derive the relation as if it were their own.
func (ld *loading) sharedNote(r frozen.Revision, name ast.Named) Diagnostic {
	const format = "%s is a relation of %s (new in release 0.11.0), so this declaration applies to the spec's relation"
	return ld.note(name.Span, fmt.Sprintf(format, name.Name, specName(r)), "if you mean another relation, rename it")
}

func specName(r frozen.Revision) string { return strings.TrimSuffix(r.Path, ".ded") }

// constantNote points out a gained constant that an older extension can mean as a variable.
func (ld *loading) constantNote(r frozen.Revision, name ast.Named) Diagnostic {
	const format = "%s is a constant of %s (new in release 0.11.0), so this premise matches only its value"
	message := fmt.Sprintf(format, name.Name, specName(r))
	return ld.note(name.Span, message, "if you mean a variable, rename it")
}

func (ld *loading) note(at ast.Span, message, hint string) Diagnostic {
	return Diagnostic{
		Severity: Info, Code: codeEdition, Message: message, Hint: hint,
		Pos: at.Pos, Line: ld.Line(at.Pos), Width: max(1, at.Width),
	}
}

// withNote puts a note before the diagnostics of a program, which can be nil.
func withNote(p *Program, found Diagnostics, note Diagnostic) (*Program, Diagnostics) {
	if p != nil {
		p.warnings = slices.Concat(Diagnostics{note}, p.warnings)
	}
	return p, slices.Concat(Diagnostics{note}, found)
}
