package dedalus

import (
	"slices"

	"molly/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
	"molly/internal/spec/frozen"
)

// mention is an occurrence of a name in one of the user's files.
type mention struct {
	ast.Named
	kind mentionKind
}

type mentionKind int

const (
	derives  mentionKind = iota // the head of a fact or a rule
	reads                       // a premise, or the head of an observe rule
	declares                    // a declaration that changes how a relation is stored or delivered
	// watches is a declaration that reads a relation, and depends on the rounds in which its tuples hold.
	watches
	namesColumns // a relation declaration
	namesRole
	namesConstant
	variable        // or a constant that a clause reads
	matchedVariable // an argument of a positive premise
)

// mentions lists the occurrences of some names in the user's files. It must precede the passes, which
// rewrite the clauses.
func (ld *loading) mentions(wanted func(name string) bool) (list []mention) {
	add := func(kind mentionKind, names ...ast.Named) {
		for _, n := range names {
			if wanted(n.Name) && !ld.Bundled[n.Pos.File] {
				list = append(list, mention{n, kind})
			}
		}
	}
	for _, c := range ld.Clauses {
		add(derives, ast.Named{Span: c.Span, Name: c.Name})
		c.EachVariable(func(v *ast.Expr) { add(variable, ast.Named{Span: v.Span, Name: v.Name}) })
		c.Atoms(func(a *ast.Atom, negated bool) {
			add(reads, ast.Named{Span: a.Span, Name: a.Name})
			for _, arg := range a.Args {
				if !negated {
					add(matchedVariable, ast.Named{Span: arg.Span, Name: arg.Name})
				}
			}
		})
	}
	ld.formMentions(add)
	return list
}

// formMentions reports the names in the clauses other than facts and rules.
func (ld *loading) formMentions(add func(mentionKind, ...ast.Named)) {
	named := func(t syntax.Token) ast.Named { return ast.Named{Span: ast.SpanOf(t), Name: t.Value} }
	for _, d := range ld.Declarations {
		add(declares, d.Named)
		if d.Synced != nil {
			add(watches, *d.Synced)
		}
	}
	add(declares, ld.Stable...)
	for _, q := range ld.Queues {
		add(declares, q...)
	}
	for _, part := range ld.Parts {
		add(declares, named(part.Part.Name))
		add(watches, named(part.Header.Name))
	}
	for _, t := range ld.Transients {
		add(watches, t.Named)
		if t.Within != nil {
			t.Within.Variables(func(v *ast.Expr) { add(variable, ast.Named{Span: v.Span, Name: v.Name}) })
		}
	}
	for _, l := range ld.Linearizables {
		add(watches, l.Call, l.Done, l.Object)
	}
	for _, name := range ld.Mapped {
		add(reads, ast.Named{Name: name})
	}
	for _, name := range ld.Schemas.Names() {
		add(namesColumns, ld.Schemas[name].Named)
	}
	for _, r := range ld.Roles {
		add(namesRole, ast.Named{Span: r.Span, Name: r.Name})
	}
	for _, k := range ld.Consts {
		add(namesConstant, ast.Named{Span: k.Span, Name: k.Name})
	}
}

// gainedUse describes how the user's files use the names that a bundled spec has gained.
type gainedUse struct {
	mentions         []mention
	own              *ast.Named // a name that they define for their own purposes, or nil
	declaresConstant bool       // own is a constant
	readsRelation    bool       // they read a relation that only the second edition defines
	readsConstant    bool       // they mention a constant that only the second edition declares
	matched          *ast.Named // such a constant in a positive premise, where a variable is valid too
	watched          *ast.Named // a relation that they derive, in a declaration that watches it
}

func (ld *loading) gainedNames(r frozen.Revision) (use gainedUse) {
	isConstant := func(name string) bool { return slices.Contains(r.Constants, name) }
	use.mentions = ld.mentions(func(name string) bool { return isConstant(name) || r.Relations[name] != 0 })
	for _, m := range use.mentions {
		switch {
		case isConstant(m.Name):
			use.noteConstant(m)
		case m.kind == derives && use.own == nil:
			use.own = use.ownership(m.Named, r.Relations[m.Name])
		case m.kind == reads || m.kind == watches:
			defined := use.first(m.Name, derives, namesRole) != nil
			use.readsRelation = use.readsRelation || !defined
			if defined && m.kind == watches && use.watched == nil {
				use.watched = &m.Named
			}
		}
	}
	return use
}

func (use *gainedUse) noteConstant(m mention) {
	switch {
	case m.kind == namesConstant:
		use.own, use.declaresConstant = &m.Named, true
	case m.kind == variable:
		use.readsConstant = true
	case m.kind == matchedVariable && use.matched == nil:
		use.matched = &m.Named
	}
}

// first returns the first mention of a name that has one of some kinds, or nil.
func (use *gainedUse) first(name string, kinds ...mentionKind) *ast.Named {
	for _, m := range use.mentions {
		if m.Name == name && slices.Contains(kinds, m.kind) {
			return &m.Named
		}
	}
	return nil
}

// ownership returns the mention that shows a derived relation to be the user's own, or nil if it is
// the one that a bundled spec has gained. If the user's files never read it, they can only mean to add
// to the latter. But a change of the protocol is too dangerous to assume.
func (use *gainedUse) ownership(head ast.Named, reader frozen.Reader) *ast.Named {
	declaration := use.first(head.Name, declares, watches)
	switch {
	case reader == frozen.Protocol:
		return &head
	case declaration != nil:
		return declaration
	case reader == frozen.Invariant && use.first(head.Name, reads) != nil:
		return &head
	}
	return nil
}

// conflictIn returns the first error at a mention or, failing that, the first error. It is nil
// if there is no error.
func (use *gainedUse) conflictIn(found Diagnostics) *Diagnostic {
	errors := found.Errors()
	if len(errors) == 0 {
		return nil
	}
	atMention := slices.IndexFunc(errors, func(d Diagnostic) bool {
		return slices.ContainsFunc(use.mentions, func(m mention) bool { return refersTo(d, m.Pos) })
	})
	return &errors[max(atMention, 0)]
}

// mentionAt returns the mention to which an error refers or, failing that, the first one. Both the
// error and the result may be nil.
func (use *gainedUse) mentionAt(conflict *Diagnostic) *ast.Named {
	if len(use.mentions) == 0 {
		return nil
	}
	i := slices.IndexFunc(use.mentions, func(m mention) bool { return conflict != nil && refersTo(*conflict, m.Pos) })
	return &use.mentions[max(i, 0)].Named
}

// refersTo reports whether a diagnostic or one of its notes is on the line of a position.
func refersTo(d Diagnostic, at datalog.Position) bool {
	sameLine := func(p datalog.Position) bool { return at.IsValid() && p.File == at.File && p.Line == at.Line }
	return sameLine(d.Pos) || slices.ContainsFunc(d.Notes, func(n Note) bool { return sameLine(n.Pos) })
}
