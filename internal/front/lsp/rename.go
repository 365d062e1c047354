package lsp

import (
	"slices"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
)

type renameRange struct {
	Range       Range  `json:"range"`
	Placeholder string `json:"placeholder"`
}

// prepareRename checks that the symbol at the cursor can be renamed.
func (q *request) prepareRename(p positionParams) (*renameRange, error) {
	s, err := q.renameTarget(p)
	if err != nil {
		return nil, err
	}
	return &renameRange{q.span(s.file, s.token), s.name}, nil
}

// renameTarget returns the symbol at the cursor, or an error if it cannot be renamed.
func (q *request) renameTarget(p positionParams) (symbol, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return symbol{}, err
	}
	s, ok := q.symbolAt(d, offset)
	switch {
	case !ok:
		return s, invalid("no relation, variable, constant or role at the cursor")
	case s.kind == relation && slices.Contains(outcomes, s.name):
		return s, invalid("%s is an invariant relation and cannot be renamed", s.name)
	case s.kind == relation && q.builtin(s.file, s.name) != nil:
		return s, invalid("%s is built in and cannot be renamed", s.name)
	case q.copies.contains(d.path), slices.ContainsFunc(q.allOccurrences(s), symbol.isBundled):
		return s, invalid("%s occurs in a bundled protocol and cannot be renamed", s.name)
	}
	return s, nil
}

// outcomes are the relation names that define a program's properties.
var outcomes = []string{"pre", "post", "never", "sometimes"}

// reserved are the words that cannot be names.
var reserved = []string{"notin", "include", "_", "clock"}

// builtinObjects are the objects of a linearizable declaration that need no rules.
var builtinObjects = []string{"register", "lock", "counter"}

// namesObject reports whether s is the object in a linearizable declaration.
func (s symbol) namesObject() bool {
	tree := s.clause.Tree()
	return tree != nil && tree.Linearizable != nil && tree.Linearizable.Object.Pos == s.token.Pos
}

var nameForm = lazy.Regexp(`^[A-Za-z_][A-Za-z0-9_.?]*$`)

// rename renames all occurrences of a symbol.
func (q *request) rename(p renameParams) (*WorkspaceEdit, error) {
	s, err := q.renameTarget(p.positionParams)
	if err != nil {
		return nil, err
	}
	if p.NewName == s.name {
		return &WorkspaceEdit{}, nil
	}
	if err := q.checkNewName(s, p.NewName); err != nil {
		return nil, err
	}
	roots, _ := q.programsOf(s.file)
	for _, root := range roots {
		for _, file := range q.filesOf(root) {
			if t := q.text(file, q.enc); s.kind != variable && t != nil && len(t.content) > maxIndexed {
				return nil, invalid("cannot rename %s: %s is larger than %d MiB", s.name, file, maxIndexed>>20)
			}
		}
	}
	edits := map[string][]TextEdit{}
	for _, o := range slices.Concat(q.allOccurrences(s), q.commentOccurrences(s)) {
		edits[o.file] = append(edits[o.file], TextEdit{q.span(o.file, o.token), p.NewName})
	}
	return q.workspaceEdit(edits), nil
}

// checkNewName returns an error if s cannot be renamed to name.
func (q *request) checkNewName(s symbol, name string) error {
	switch {
	case !nameForm().MatchString(name):
		return invalid("invalid name %q: use letters, digits, _, . and ?, starting with a letter or _", name)
	case slices.Contains(reserved, name):
		return invalid("%s is a reserved word", name)
	}
	if s.kind == column {
		if slices.Contains(q.declaredColumns(s.file, s.owner().name), name) {
			return invalid("%s already has a column %s", s.owner().name, name)
		}
		return nil
	}
	if s.kind == variable {
		switch q.declared(s.file)[name] {
		case constant:
			return invalid("%s is a constant of the program", name)
		case nodeRole:
			return invalid("%s is a role of the program", name)
		}
		if slices.ContainsFunc(s.clause.Tokens, func(t syntax.Token) bool { return t.Type == syntax.Ident && t.Value == name }) &&
			len(inClause(s.file, s.clause, name, variable, nil)) > 0 {
			return invalid("the rule already has a variable %s", name)
		}
		return nil
	}
	if s.kind != constant && slices.Contains(outcomes, name) {
		return invalid("%s is reserved for the invariant", name)
	}
	if s.kind != constant && slices.ContainsFunc(dedalus.Builtins(), func(b dedalus.Builtin) bool { return b.Name == name }) {
		return invalid("%s is built in", name)
	}
	if s.kind == relation && slices.Contains(builtinObjects, name) && slices.ContainsFunc(q.allOccurrences(s), symbol.namesObject) {
		return invalid("%s is a built-in object", name)
	}
	// A role is written both like a relation and like a constant, so it conflicts with both.
	for _, file := range q.scopeFiles(s.file, s.name) {
		switch {
		case q.declared(file)[name] == nodeRole:
			return invalid("%s is a role of the program", name)
		case s.kind != constant && len(q.occurrences(file, name, relation)) > 0:
			return invalid("relation %s already exists in %s", name, file)
		case s.kind != relation && len(q.occurrences(file, name, constant)) > 0:
			return invalid("variable or constant %s already exists in %s", name, file)
		}
	}
	if s.kind == nodeRole {
		return q.checkRoleName(s, name)
	}
	return nil
}
