package lsp

import (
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
)

// symbol is one occurrence of a name in a file.
type symbol struct {
	kind   kind
	name   string
	role   syntax.Role
	token  syntax.Token
	file   string // the path
	clause *syntax.Clause
	index  int // index of token in clause.Tokens
}

// kindOf classifies a name by its syntactic role. A constant that another file declares parses as a
// variable, so it needs the set of constants.
func kindOf(role syntax.Role, name string, constants map[string]bool) kind {
	switch role {
	case syntax.RoleHead, syntax.RolePremise, syntax.RoleNegated, syntax.RoleStable:
		return relation
	case syntax.RoleConstant:
		return constant
	case syntax.RoleVariable:
		if constants[name] {
			return constant
		}
		return variable
	}
	return noSymbol
}

// symbolAt returns the symbol that contains offset or ends there.
func (n *snapshot) symbolAt(d *document, offset int) (symbol, bool) {
	f := n.syntax(d.path)
	_, base := d.text.body()
	c := f.ClauseAt(offset - base)
	if c == nil {
		return symbol{}, false
	}
	roles := c.Roles()
	for i, t := range c.Tokens {
		if from := t.Pos.Offset + base; from <= offset && offset <= from+len(t.Value) {
			s := symbol{kindOf(roles[i], t.Value, n.constants(d.path)), t.Value, roles[i], t, d.path, c, i}
			if s.kind != noSymbol {
				return s, true
			}
		}
	}
	return symbol{}, false
}

// constants returns the names of the constants in all programs that a file belongs to.
func (n *snapshot) constants(path string) map[string]bool {
	names := map[string]bool{}
	for _, file := range n.programFiles(path) {
		f := n.syntax(file)
		if f == nil {
			continue
		}
		for _, c := range f.Clauses {
			if len(c.Tokens) > 2 && c.Tokens[0].Value == "const" && c.Tokens[1].Type == syntax.Ident && c.Tokens[2].Value == "=" {
				names[c.Tokens[1].Value] = true
			}
		}
	}
	return names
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

// scopeFiles returns the files in which name refers to the same relation or constant as in path.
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

// occurrences returns the occurrences of a relation or constant in a file, in source order.
func (n *snapshot) occurrences(path, name string, k kind) []symbol {
	if k == relation {
		return n.index(path).relations[name]
	}
	f := n.syntax(path)
	if f == nil || !n.mentions(path, name) {
		return nil
	}
	var list []symbol
	for _, c := range f.Clauses {
		list = append(list, inClause(path, c, name, k, map[string]bool{name: true})...)
	}
	return list
}

// inClause returns the occurrences of name in a clause that are of kind k.
func inClause(path string, c *syntax.Clause, name string, k kind, constants map[string]bool) []symbol {
	if !slices.ContainsFunc(c.Tokens, func(t syntax.Token) bool { return t.Value == name }) {
		return nil
	}
	var list []symbol
	for i, role := range c.Roles() {
		if t := c.Tokens[i]; t.Value == name && kindOf(role, name, constants) == k {
			list = append(list, symbol{k, name, role, t, path, c, i})
		}
	}
	return list
}

// allOccurrences returns all occurrences of a symbol: in its clause for a variable, and otherwise
// in all files of its scope.
func (n *snapshot) allOccurrences(s symbol) []symbol {
	if s.kind == variable {
		return inClause(s.file, s.clause, s.name, variable, n.constants(s.file))
	}
	var list []symbol
	for _, file := range n.scopeFiles(s.file, s.name) {
		list = append(list, n.occurrences(file, s.name, s.kind)...)
	}
	return list
}

// defines reports whether s is the head of a rule or fact, or the name in a const declaration.
func (s symbol) defines() bool {
	switch s.kind {
	case relation:
		return s.role == syntax.RoleHead
	case constant:
		return s.index == 1 && s.clause.Tokens[0].Value == "const"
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
