package lsp

import (
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// An atom locates a relation and its arguments in a clause, as indices of the clause's tokens.
//
// Invariant: name < open; the arguments lie between open and closed; the time annotation, if any,
// ends before end.
type atom struct {
	name, open, closed, end int
}

// atomsOf returns the atoms of a clause in source order. An atom without a closing parenthesis
// extends to the end of the clause.
func atomsOf(c *syntax.Clause, roles []syntax.Role) []atom {
	var list []atom
	for i := range c.Tokens {
		if r := roles[i]; r != syntax.RoleHead && r != syntax.RolePremise && r != syntax.RoleNegated {
			continue
		}
		if i+1 >= len(c.Tokens) || c.Tokens[i+1].Value != "(" {
			continue
		}
		a := atom{name: i, open: i + 1, closed: len(c.Tokens), end: len(c.Tokens)}
		depth := 0
		for j := a.open; j < len(c.Tokens); j++ {
			switch c.Tokens[j].Value {
			case "(":
				depth++
			case ")":
				depth--
			}
			if depth == 0 {
				a.closed, a.end = j, j+1
				break
			}
		}
		if a.end < len(c.Tokens) && c.Tokens[a.end].Value == "@" {
			for a.end++; a.end < len(c.Tokens) && (roles[a.end] == syntax.RoleTime || c.Tokens[a.end].Type == syntax.Dots); a.end++ {
			}
		}
		list = append(list, a)
	}
	return list
}

// An argument is the half-open token range of a value in an atom.
type argument struct {
	from, to int
	label    string // the column name before the value, or ""
}

// arguments returns the arguments in source order.
func (a atom) arguments(c *syntax.Clause) (list []argument) {
	add := func(from, to int) {
		if from+1 < to && c.Tokens[from+1].Value == ":" {
			list = append(list, argument{from + 2, to, c.Tokens[from].Value})
		} else {
			list = append(list, argument{from, to, ""})
		}
	}
	depth, from := 0, a.open+1
	for j := a.open + 1; j < a.closed; j++ {
		switch c.Tokens[j].Value {
		case "(":
			depth++
		case ")":
			depth--
		case ",":
			if depth == 0 {
				add(from, j)
				from = j + 1
			}
		}
	}
	if from < a.closed || len(list) > 0 {
		add(from, a.closed)
	}
	return list
}

// columnAfter returns the index of an argument's column, given that of the previous argument or -1.
func (arg argument) columnAfter(previous int, declared []string) int {
	if i := slices.Index(declared, arg.label); i >= 0 {
		return i
	}
	return previous + 1
}

// tupleAt returns the atom at a document offset as a tuple pattern, with a wildcard for each
// non-constant argument. It returns "" if there is no atom.
func (n *snapshot) tupleAt(d *document, offset int, p *molly.Program) string {
	f := n.syntax(d.path)
	_, base := d.text.body()
	offset -= base
	c := f.ClauseAt(offset)
	if c == nil {
		return ""
	}
	constants := map[string]datalog.Value{}
	for _, k := range p.Constants() {
		constants[k.Name] = k.Value
	}
	for _, a := range atomsOf(c, c.Roles()) {
		last := c.Tokens[a.end-1]
		if offset < c.Tokens[a.name].Pos.Offset || offset > last.Pos.Offset+len(last.Value) {
			continue
		}
		if n.declared(d.path)[c.Tokens[a.name].Value] == nodeRole {
			return "" // a role has no tuples to explain
		}
		declared := n.declaredColumns(d.path, c.Tokens[a.name].Value)
		args, column := slices.Repeat([]string{"_"}, len(declared)), -1
		for _, arg := range a.arguments(c) {
			column = arg.columnAfter(column, declared)
			if column == len(args) {
				args = append(args, "")
			}
			args[column] = pattern(c.Tokens[arg.from:arg.to], constants)
		}
		tuple := c.Tokens[a.name].Value + "(" + strings.Join(args, ", ") + ")"
		if a.end > a.closed+2 && c.Tokens[a.closed+2].Type == syntax.Int {
			tuple += "@" + c.Tokens[a.closed+2].Value
		}
		return tuple
	}
	return ""
}

// pattern returns the text of a constant argument, or "_" for any other.
func pattern(tokens []syntax.Token, constants map[string]datalog.Value) string {
	switch {
	case len(tokens) == 1 && (tokens[0].Type == syntax.String || tokens[0].Type == syntax.Int):
		return tokens[0].Value
	case len(tokens) == 2 && tokens[0].Value == "-" && tokens[1].Type == syntax.Int:
		return "-" + tokens[1].Value
	case len(tokens) == 1:
		if v, ok := constants[tokens[0].Value]; ok {
			return v.String()
		}
	}
	return "_"
}
