package persist

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// defaultValue reads the default of a declaration. The checks see it as a fact at every node.
func defaultValue(u *unit.Unit, d *ast.Declaration, r *syntax.Declared) {
	for _, n := range r.Defaults {
		values := n.Values()
		switch at := ast.SpanOf(values[0].Token); {
		case len(d.Key) != 1 || len(d.Columns) == 1:
			u.Broken = true
			u.Fail(at, d.Word(), "a default requires that the location is the only key of "+d.Name,
				fmt.Sprintf("write `%s %s(N, V) key(N) default 0;`; for a larger key, state facts such as `%[2]s(*, \"x\", 0)@1;`", d.Word(), d.Name))
		case len(values) != len(d.Columns)-1:
			u.Broken = true
			u.Fail(at, d.Word(), fmt.Sprintf("the default of %s has %s, but needs %d", d.Name, ast.Columns(len(values)), len(d.Columns)-1),
				"give one value for each column after the first, as in `default 0` or `default (0, \"none\")`")
		default:
			c := &ast.Clause{Span: d.Span, Name: d.Name, Fact: true, DefaultOf: d, When: ast.TimeSuffix{Span: at, Word: "1", Time: 1}}
			c.Cols = []ast.Column{u.Build.Star(c, true, d.Span)}
			for _, v := range values {
				c.Cols = append(c.Cols, ast.Column{Expr: u.Build.Expression(v)})
			}
			if n.At != nil {
				c.DefaultAt = &ast.Named{Span: ast.SpanOf(*n.At), Name: n.At.Value}
			}
			d.Initial, u.Clauses = append(d.Initial, c), append(u.Clauses, c)
		}
	}
}

// DefaultShape checks that a default consists of constants.
func DefaultShape(u *unit.Unit, c *ast.Clause) {
	for _, col := range c.Cols {
		if col.Kind != datalog.Constant {
			u.Fail(col.Span, c.DefaultOf.Word(), "a default must be a number, a string or a constant", "strings need double quotes")
		}
	}
}

// CheckDefaults checks that the roles of defaults exist, and that no node has two defaults.
func CheckDefaults(u *unit.Unit) {
	for _, d := range u.Declarations {
		for i, c := range d.Initial {
			if at := c.DefaultAt; at != nil && u.Roles.Find(at.Name) == nil && !u.Broken {
				message, hint := u.Roles.Unknown(at.Name)
				u.Fail(at.Span, report.CodeRole, message, hint)
			}
			if slices.ContainsFunc(d.Initial[:i], func(earlier *ast.Clause) bool { return overlap(u, earlier, c) }) {
				u.Fail(c.When.Span, d.Word(), d.Name+" has two defaults",
					"a node has one default; for roles without a common node, write `default 1 at left default 2 at right`")
			}
		}
	}
}

// overlap reports whether two defaults apply to a common node.
func overlap(u *unit.Unit, a, b *ast.Clause) bool {
	if a.DefaultAt == nil || b.DefaultAt == nil {
		return true
	}
	x, y := u.Roles.Find(a.DefaultAt.Name), u.Roles.Find(b.DefaultAt.Name)
	return x != nil && y != nil && slices.ContainsFunc(x.Nodes, func(n string) bool { return slices.Contains(y.Nodes, n) })
}

// hasDefault returns the premises under which a default applies to the location of p.tuple.
func (p *storage) hasDefault(c *ast.Clause) []*ast.Literal {
	if c.DefaultAt == nil {
		return nil
	}
	test := p.holds(c.DefaultAt.Name, p.tuple[:1])
	test.Atom.Role = true
	return []*ast.Literal{test}
}

// applyDefault turns the default D into a rule:
//
//	p.kept(N)@next :- N has a value that is not deleted, or an update;
//	p(N, D) :- member(N, N), notin p.kept(N), notin p.write(N, _);
func (p *storage) applyDefault(survives []*ast.Literal, update, write string) {
	kept, node := p.desugaring.Helper(p.Name, datalog.KeptHelper), p.tuple[:1]
	reasons := [][]*ast.Literal{{p.desugaring.IsUp(node[0])}} // without deletion, a node that is up keeps some value
	if p.Deleted || p.Ghost {
		reasons[0] = survives
		if update != "" {
			reasons = append(reasons, []*ast.Literal{p.holds(update, p.pattern)})
		}
	}
	for _, body := range reasons {
		rule := p.Rule(kept, node, body...)
		rule.Timing, p.list = datalog.Inductive, append(p.list, rule)
	}
	if p.desugaring.IsStable(p.Name) {
		p.desugaring.Stable = append(p.desugaring.Stable, ast.Named{Span: p.Span, Name: kept})
	}
	for _, c := range p.Initial {
		c.Fact, c.Everywhere, c.Cols[0].Expr = false, false, node[0]
		c.Body = append([]*ast.Literal{p.desugaring.IsUp(node[0]), p.lacks(kept, node)}, p.hasDefault(c)...)
		if write != "" {
			c.Body = append(c.Body, p.lacks(write, p.pattern))
		}
	}
}
