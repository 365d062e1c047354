package lsp

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// declaresColumns reports whether a clause is a relation declaration.
func declaresColumns(c *syntax.Clause) bool {
	return len(c.Tokens) > 1 && c.Tokens[0].Value == "relation" && c.Tokens[1].Type == syntax.Ident
}

// openParenthesis returns the index of the innermost parenthesis that the tokens leave open, or -1.
func openParenthesis(tokens []syntax.Token) int {
	depth := 0
	for i, t := range slices.Backward(tokens) {
		switch t.Value {
		case ")":
			depth++
		case "(":
			if depth == 0 {
				return i
			}
			depth--
		}
	}
	return -1
}

// owner returns the relation in whose parentheses a column name occurs.
func (s symbol) owner() symbol {
	i := max(0, openParenthesis(s.clause.Tokens[:s.index])-1)
	name := s.clause.Tokens[i]
	return symbol{relation, name.Value, s.clause.Roles()[i], name, s.file, s.clause, i}
}

// columnOccurrences returns the declaration of a column and the arguments that name it.
func (n *snapshot) columnOccurrences(s symbol) (list []symbol) {
	for _, use := range n.allOccurrences(s.owner()) {
		for _, o := range inClause(use.file, use.clause, s.name, column, nil) {
			if o.owner().index == use.index {
				list = append(list, o)
			}
		}
	}
	return list
}

// declaredColumns returns the column names from the relation declaration of a relation, or nil.
func (n *snapshot) declaredColumns(path, name string) (columns []string) {
	for _, file := range n.programFiles(path) {
		for _, s := range n.occurrences(file, name, relation) {
			if !declaresColumns(s.clause) {
				continue
			}
			for _, t := range s.clause.Tokens[s.index+1:] {
				if t.Value == ")" {
					break
				}
				if t.Type == syntax.Ident {
					columns = append(columns, t.Value)
				}
			}
			return columns
		}
	}
	return nil
}

// persistentColumns returns the variables in a relation's persistent or ghost declaration, with ""
// for a wildcard.
func persistentColumns(uses []symbol) (names []string) {
	for _, s := range uses {
		if s.role != syntax.RoleStable || s.clause.Tree() == nil || s.clause.Tree().Declare == nil {
			continue
		}
		for _, r := range s.clause.Tree().Declare.Relations {
			if r.Name.Value != s.name || names != nil {
				continue
			}
			for _, c := range r.Columns {
				names = append(names, strings.TrimLeft(c.Name.Value, "_"))
			}
		}
	}
	return names
}

// explainColumn describes a column name.
func (q *request) explainColumn(s symbol) string {
	owner := s.owner()
	i := slices.Index(q.declaredColumns(s.file, owner.name), s.name)
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("%s`%s` is column %d.", codeBlock(q.signatureOf(owner)), s.name, i+1)
}

// labels offers the names of the columns that the atom at the cursor has no argument for.
func (c *completer) labels(rank int) {
	open := openParenthesis(c.tokens)
	if last := c.previous(1); open < 1 || (last != "(" && last != ",") {
		return
	}
	declared := c.request.declaredColumns(c.d.path, c.tokens[open-1].Value)
	unused, column := slices.Clone(declared), -1
	before := atom{open: open, closed: len(c.tokens) - 1}
	for _, arg := range before.arguments(c.clause) {
		column = arg.columnAfter(column, declared)
		if column < len(unused) {
			unused[column] = ""
		}
	}
	for _, name := range unused {
		if name != "" {
			c.add(rank, name+":", name+": ", completeProperty, "column", "")
		}
	}
}
