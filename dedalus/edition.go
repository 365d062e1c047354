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
	if ld.Ended || use.readsRelation {
		return p, found
	}
	// Release 0.10.0 could extend a bundled spec only on the command line, and not by an include.
	canBeOld := ld.sources[index].Named
	suggestsFirst := canBeOld && use.own != nil
	if p != nil && !suggestsFirst {
		if canBeOld && use.matched != nil {
			return withNote(p, found, ld.constantNote(revision, *use.matched))
		}
		return p, found
	}
	old, foundInOld := ld.withText(index, revision.First())
	needsFirst := use.declaresConstant || (suggestsFirst && !use.readsConstant)
	if old == nil && !needsFirst {
		return p, found
	}
	return withNote(old, foundInOld, ld.editionNote(revision, use.own))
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

// gainedUse describes how the user's files use the names that a bundled spec has gained.
type gainedUse struct {
	own              *ast.Named // a name that they define for their own purposes, or nil
	declaresConstant bool       // own is a constant
	readsRelation    bool       // they read a relation that only the second edition defines
	readsConstant    bool       // they mention a constant that only the second edition declares
	matched          *ast.Named // such a constant in a positive premise, where a variable is valid too
}

func (ld *loading) gainedNames(r frozen.Revision) (use gainedUse) {
	for _, k := range ld.Consts {
		if !ld.Bundled[k.Pos.File] && slices.Contains(r.Constants, k.Name) {
			use.own = &ast.Named{Span: k.Span, Name: k.Name}
			use.declaresConstant = true
		}
	}
	var heads []ast.Named
	derived, read := map[string]bool{}, map[string]bool{}
	for _, c := range ld.Clauses {
		if ld.Bundled[c.Pos.File] {
			continue
		}
		heads = append(heads, ast.Named{Span: c.Span, Name: c.Name})
		derived[c.Name] = true
		c.EachVariable(func(v *ast.Expr) {
			use.readsConstant = use.readsConstant || slices.Contains(r.Constants, v.Name)
		})
		c.Atoms(func(a *ast.Atom, negated bool) {
			read[a.Name] = true
			for _, arg := range a.Args {
				if !negated && use.matched == nil && slices.Contains(r.Constants, arg.Name) {
					use.matched = &ast.Named{Span: arg.Span, Name: arg.Name}
				}
			}
		})
	}
	for name := range r.Relations {
		if read[name] && !derived[name] && ld.Roles.Find(name) == nil {
			use.readsRelation = true
		}
	}
	for _, head := range heads {
		if use.own == nil && ld.isOwn(head.Name, r.Relations[head.Name], read[head.Name]) {
			use.own = &head
		}
	}
	return use
}

// isOwn reports whether a relation that the user's files derive is their own, rather than the one
// that a bundled spec has gained. If they never read it, they can only mean to add to the latter. But
// a change of the protocol is too dangerous to assume.
func (ld *loading) isOwn(name string, reader frozen.Reader, read bool) bool {
	declared := slices.ContainsFunc(ld.Declarations, func(d *ast.Declaration) bool {
		return d.Name == name && !ld.Bundled[d.Pos.File]
	})
	switch reader {
	case frozen.Protocol:
		return true
	case frozen.Invariant:
		return declared || read
	case frozen.Open:
		return declared
	}
	return false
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

// editionNote explains why the first edition is used. The name is nil if it is not known.
func (ld *loading) editionNote(r frozen.Revision, own *ast.Named) Diagnostic {
	spec := strings.TrimSuffix(r.Path, ".ded")
	var invariants []string
	for _, name := range r.Invariants {
		invariants = append(invariants, strconv.Quote(name))
	}
	hint := "to check " + numeral.And(invariants) + " too, rename "
	if own == nil {
		const format = "using %s of release 0.10.0, because the program conflicts with a name that the spec gained later"
		names := slices.Concat(r.Constants, slices.Sorted(maps.Keys(r.Relations)))
		return ld.note(ast.Span{}, fmt.Sprintf(format, spec), hint+"the name; the spec gained "+numeral.And(names))
	}
	hint += own.Name
	if slices.Contains(r.Constants, own.Name) {
		hint += "; to set the spec's constant, remove this one and use -D"
	}
	const format = "using %s of release 0.10.0, because the spec later gained its own %s"
	return ld.note(own.Span, fmt.Sprintf(format, spec, own.Name), hint)
}

// constantNote points out a gained constant that an older extension can mean as a variable.
func (ld *loading) constantNote(r frozen.Revision, name ast.Named) Diagnostic {
	const format = "%s is a constant of %s (new in release 0.11.0), so this premise matches only its value"
	message := fmt.Sprintf(format, name.Name, strings.TrimSuffix(r.Path, ".ded"))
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
