package lsp

import (
	"cmp"
	"slices"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// kind classifies the names in a program.
type kind int

const (
	noSymbol kind = iota
	relation
	variable
	constant
	nodeRole
	column
)

// symbol is one occurrence of a name in a file.
type symbol struct {
	kind   kind
	name   string
	role   syntax.Role
	token  syntax.Token
	file   string         // the path
	clause *syntax.Clause // nil in a directive or an expectation
	index  int            // index of token in clause.Tokens
}

// kindOf classifies a name by its syntactic role. It needs the declared names, because a constant
// or role of another file parses as a variable, and a premise that tests a role as a relation.
func kindOf(role syntax.Role, name string, declared map[string]kind) kind {
	switch role {
	case syntax.RolePremise, syntax.RoleNegated:
		if declared[name] == nodeRole {
			return nodeRole
		}
		return relation
	case syntax.RoleHead, syntax.RoleStable:
		return relation
	case syntax.RoleConstant:
		return constant
	case syntax.RoleNodeSet:
		return nodeRole
	case syntax.RoleColumn:
		return column
	case syntax.RoleVariable:
		return cmp.Or(declared[name], variable)
	}
	return noSymbol
}

// symbolAt returns the symbol that contains offset or ends there.
func (n *snapshot) symbolAt(d *document, offset int) (symbol, bool) {
	f := n.syntax(d.path)
	_, base := d.text.body()
	if s, ok := n.settingSymbolAt(d.path, offset-base); ok {
		return s, true
	}
	c := f.ClauseAt(offset - base)
	if c == nil {
		return symbol{}, false
	}
	roles := c.Roles()
	for i, t := range c.Tokens {
		if from := t.Pos.Offset + base; from <= offset && offset <= from+len(t.Value) {
			s := symbol{kindOf(roles[i], t.Value, n.declared(d.path)), t.Value, roles[i], t, d.path, c, i}
			if s.kind != noSymbol {
				return s, true
			}
		}
	}
	return symbol{}, false
}

// declared returns the constants and roles of all programs that a file belongs to.
func (n *snapshot) declared(path string) map[string]kind {
	names := map[string]kind{}
	for _, c := range n.namingClauses(path) {
		names[c.Tokens[1].Value] = kindOf(c.Declares(), "", nil)
	}
	return names
}

// namingClauses returns the const and role clauses of all programs that a file belongs to.
func (n *snapshot) namingClauses(path string) (list []*syntax.Clause) {
	for _, file := range n.programFiles(path) {
		f := n.syntax(file)
		if f == nil {
			continue
		}
		for _, c := range f.Clauses {
			if c.Declares() != syntax.NoRole && len(c.Tokens) > 2 && c.Tokens[2].Value == "=" {
				list = append(list, c)
			}
		}
	}
	return list
}

// programFiles returns path followed by the other files of the programs that it belongs to.
func (n *snapshot) programFiles(path string) []string {
	list := []string{path}
	roots, _ := n.programsOf(path)
	for _, root := range roots {
		list = appendMissing(list, n.filesOf(root)...)
	}
	return list
}

// scopeFiles returns the files in which name refers to the same relation, constant or role as in path.
// These are the files of path's programs and, transitively, of all nearby programs that share a
// file mentioning name.
func (n *snapshot) scopeFiles(path, name string) []string {
	list := n.programFiles(path)
	candidates := n.nearby(path)
	for i := 0; i < len(list); i++ {
		if !n.mentions(list[i], name) {
			continue
		}
		for _, root := range candidates {
			if files := n.filesOf(root); slices.Contains(files, list[i]) {
				list = appendMissing(list, files...)
			}
		}
	}
	return list
}

// index records the names that occur in a file.
type index struct {
	names     map[string]bool     // all identifiers
	relations map[string][]symbol // each relation's occurrences, in source order
	order     []string            // relation names, in order of first occurrence
	settings  []symbol            // the names in directives and expectations that can be roles
}

// index returns the index of a file.
func (n *snapshot) index(path string) *index {
	return cached(n, n.indices, path, func() *index { return newIndex(path, n.syntax(path)) })
}

func newIndex(path string, f *syntax.File) *index {
	x := &index{names: map[string]bool{}, relations: map[string][]symbol{}}
	if f == nil {
		return x
	}
	for _, comment := range f.Comments() {
		for _, t := range settingNames(f, comment) {
			x.names[t.Value] = true
			x.settings = append(x.settings, symbol{kind: nodeRole, name: t.Value, token: t, file: path})
		}
	}
	for _, c := range f.Clauses {
		for i, role := range c.Roles() {
			t := c.Tokens[i]
			if t.Type == syntax.Ident {
				x.names[t.Value] = true
			}
			if kindOf(role, t.Value, nil) != relation {
				continue
			}
			if len(x.relations[t.Value]) == 0 {
				x.order = append(x.order, t.Value)
			}
			x.relations[t.Value] = append(x.relations[t.Value], symbol{relation, t.Value, role, t, path, c, i})
		}
	}
	return x
}

// mentions reports whether name occurs in a file.
func (n *snapshot) mentions(path, name string) bool { return n.index(path).names[name] }

// occurrences returns the occurrences of a relation, constant or role in a file, in source order.
func (n *snapshot) occurrences(path, name string, k kind) []symbol {
	if k == relation {
		return n.index(path).relations[name]
	}
	f := n.syntax(path)
	if f == nil || !n.mentions(path, name) || (k == constant && !seesConstant(path, f, name)) {
		return nil
	}
	var list []symbol
	for _, c := range f.Clauses {
		list = append(list, inClause(path, c, name, k, map[string]kind{name: k})...)
	}
	for _, s := range n.index(path).settings {
		if s.kind == k && s.name == name {
			list = append(list, s)
		}
	}
	slices.SortFunc(list, func(a, b symbol) int { return a.token.Pos.Offset - b.token.Pos.Offset })
	return list
}

// inClause returns the occurrences of name in a clause that are of kind k.
func inClause(path string, c *syntax.Clause, name string, k kind, declared map[string]kind) []symbol {
	if !slices.ContainsFunc(c.Tokens, func(t syntax.Token) bool { return t.Value == name }) {
		return nil
	}
	var list []symbol
	for i, role := range c.Roles() {
		if t := c.Tokens[i]; t.Value == name && kindOf(role, name, declared) == k {
			list = append(list, symbol{k, name, role, t, path, c, i})
		}
	}
	return list
}

// allOccurrences returns all occurrences of a symbol: in its clause for a variable, and otherwise
// in all files of its scope.
func (n *snapshot) allOccurrences(s symbol) []symbol {
	if s.kind == variable {
		return inClause(s.file, s.clause, s.name, variable, n.declared(s.file))
	}
	if s.kind == column {
		return n.columnOccurrences(s)
	}
	var list []symbol
	for _, file := range n.scopeFiles(s.file, s.name) {
		list = append(list, n.occurrences(file, s.name, s.kind)...)
	}
	return list
}

// defines reports whether s is the head of a rule or fact, or the name in a const or role
// declaration, or a column in a relation declaration.
func (s symbol) defines() bool {
	switch s.kind {
	case relation:
		return s.role == syntax.RoleHead
	case column:
		return declaresColumns(s.clause)
	case constant, nodeRole:
		return s.index == 1 && s.clause.Declares() != syntax.NoRole
	}
	return false
}

// builtin returns the built-in relation that name refers to in a file. It returns nil if there is
// none, or if the program redefines it.
func (n *snapshot) builtin(path, name string) *dedalus.Builtin {
	for _, b := range dedalus.Builtins() {
		if b.Name != name {
			continue
		}
		for _, file := range n.programFiles(path) {
			if b.Free && slices.ContainsFunc(n.occurrences(file, name, relation), symbol.defines) {
				return nil
			}
		}
		return &b
	}
	return nil
}

func (q *request) location(s symbol) Location {
	return Location{q.uri(s.file), q.span(s.file, s.token)}
}

// span returns the protocol range of a token.
func (q *request) span(path string, t syntax.Token) Range {
	text := q.text(path, q.enc)
	_, base := text.body()
	from := t.Pos.Offset + base
	return text.between(from, from+len(t.Value))
}
