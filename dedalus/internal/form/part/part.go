// Package part implements messages with parts.
package part

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Check checks declarations of the form `part p(…) of h(…)`.
func Check(u *unit.Unit) {
	for i, d := range u.Parts {
		isPart, isHeader := messagePattern(u, d.Part), messagePattern(u, d.Header)
		if singleHeader(u, d, u.Parts[:i]) && isPart && isHeader {
			sharedColumns(u, d)
		}
	}
}

// messagePattern checks one side of a part declaration, and reports whether it is valid.
func messagePattern(u *unit.Unit, n *syntax.Pattern) bool {
	name, at := n.Name.Value, ast.SpanOf(n.Name)
	sends := func(c *ast.Clause) bool { return c.Name == name && c.Timing == datalog.Asynchronous }
	aggregating := slices.IndexFunc(u.Clauses, func(c *ast.Clause) bool {
		return sends(c) && !c.Chooses() && slices.ContainsFunc(c.Cols, func(col ast.Column) bool { return col.Aggregate != datalog.NoAggregate })
	})
	switch r := u.ByName[name]; {
	case u.Broken && !slices.ContainsFunc(u.Clauses, sends): // the rule may be in the text that was not read
	case !u.Defined(name) && u.BuiltinOf(name) == nil:
		near := nearest.Similar(name, u.DefinedNames())
		u.Fail(at, "part", "relation "+name+" is not defined", cmp.Or(ast.DidYouMean(near), "send it with an @async rule"))
		u.FixWith(near, at.Replace(near))
	case !slices.ContainsFunc(u.Clauses, sends):
		u.Fail(at, "part", name+" is not a message: no @async rule derives it", "both a part and its header must be messages")
	case len(n.Columns) != r.Columns:
		u.Fail(at, "arity", fmt.Sprintf("%s has %s here, but %d elsewhere", name, ast.Columns(len(n.Columns)), r.Columns),
			"", u.Note(r.First, ast.Columns(r.Columns)+" here"))
	case aggregating >= 0:
		u.Fail(at, "part", name+" is aggregated at its receiver, so it cannot be a part or a header",
			"compute the aggregate in another rule, and send the result", u.Note(u.Clauses[aggregating].Span, "aggregated here"))
	default:
		return distinctVariables(u, n)
	}
	return false
}

func distinctVariables(u *unit.Unit, n *syntax.Pattern) bool {
	for i, c := range n.Columns {
		name, at := c.Name.Value, ast.SpanOf(c.Name)
		if slices.ContainsFunc(u.Consts, func(k *ast.Constant) bool { return k.Name == name && u.Sees(at, k) }) {
			u.Fail(at, "part", name+" is a constant, but a part declaration needs a variable or `_`", "rename the variable")
			return false
		}
		if name != "_" && ast.ColumnOf(n, name) < i {
			u.Fail(at, "part", fmt.Sprintf("the variable %s names two columns of %s", name, n.Name.Value), "write `_` for one of them")
			return false
		}
	}
	return true
}

// singleHeader checks that a part has one header, which is not a part itself.
func singleHeader(u *unit.Unit, d *syntax.Part, earlier []*syntax.Part) bool {
	part, header := d.Part.Name.Value, d.Header.Name.Value
	duplicate := slices.IndexFunc(earlier, func(e *syntax.Part) bool { return e.Part.Name.Value == part })
	outer := slices.IndexFunc(u.Parts, func(e *syntax.Part) bool { return e.Part.Name.Value == header })
	switch {
	case part == header:
		u.Fail(ast.SpanOf(d.Header.Name), "part", part+" cannot be a part of itself", "send a header in another relation")
	case duplicate >= 0:
		first := earlier[duplicate]
		u.Fail(ast.SpanOf(d.Part.Name), "part", fmt.Sprintf("%s is already a part of %s", part, first.Header.Name.Value),
			"a part has one header; use another relation for the parts of another header", u.Note(ast.SpanOf(first.Part.Name), "first declared here"))
	case outer >= 0:
		u.Fail(ast.SpanOf(d.Header.Name), "part", header+" is a part, so it cannot be a header",
			"declare all parts of a message with the same header", u.Note(ast.SpanOf(u.Parts[outer].Part.Name), "declared as a part here"))
	default:
		return true
	}
	return false
}

// sharedColumns checks the variables that connect a part with its header.
func sharedColumns(u *unit.Unit, d *syntax.Part) {
	part, header := u.ByName[d.Part.Name.Value], u.ByName[d.Header.Name.Value]
	if receiver := d.Part.Columns[0].Name; ast.ColumnOf(d.Header, receiver.Value) != 0 {
		u.Fail(ast.SpanOf(receiver), "part", fmt.Sprintf("%s and %s must have the same receiver", part.Name, header.Name),
			"write the same variable in the first column of both")
		return
	}
	for i, c := range d.Part.Columns {
		j := ast.ColumnOf(d.Header, c.Name.Value)
		if j < 0 {
			continue
		}
		own, other := u.Types.TypeOf(part.Types[i]), u.Types.TypeOf(header.Types[j])
		if own != other && own != datalog.Unknown && other != datalog.Unknown {
			u.Fail(ast.SpanOf(c.Name), "type", fmt.Sprintf("%s is %s in %s, but %s in %s",
				c.Name.Value, ast.WithArticle(own), part.Name, ast.WithArticle(other), header.Name), "")
		}
	}
	unsharedVariables(u, d.Part, d.Header)
	unsharedVariables(u, d.Header, d.Part)
}

func unsharedVariables(u *unit.Unit, n, other *syntax.Pattern) {
	for _, c := range n.Columns {
		if name, at := c.Name.Value, ast.SpanOf(c.Name); !strings.HasPrefix(name, "_") && ast.ColumnOf(other, name) < 0 {
			u.Warn(at, "single-use", fmt.Sprintf("the variable %s is used only once", name),
				fmt.Sprintf("write `_` if %s does not have this column", other.Name.Value))
			u.FixWith("_", at.Replace("_"))
		}
	}
}

// Lower records the declarations in the program. Only an asynchronous network uses them.
func Lower(u *unit.Unit, p *datalog.Program) {
	for _, d := range u.Parts {
		part := datalog.Part{Pos: ast.Position(d.Part.Name.Pos)}
		part.Relation, _ = p.Lookup(d.Part.Name.Value)
		part.Header, _ = p.Lookup(d.Header.Name.Value)
		for _, c := range d.Header.Columns {
			part.Shared = append(part.Shared, ast.ColumnOf(d.Part, c.Name.Value))
		}
		p.Parts = append(p.Parts, part)
	}
}
