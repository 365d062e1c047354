package persist

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// CheckGhosts rejects rules through which a ghost relation would influence state or messages.
func CheckGhosts(u *unit.Unit) {
	if !slices.ContainsFunc(u.Declarations, func(d *ast.Declaration) bool { return d.Ghost }) {
		return
	}
	protocol := u.ProtocolRelations()
	for _, c := range u.Clauses {
		c.Atoms(func(a *ast.Atom, _ bool) {
			if protocol[c.Name] && !u.Ghost(c.Name) && u.Ghost(a.Name) {
				u.Fail(a.Span, "ghost", "the protocol cannot read ghost relation "+a.Name,
					fmt.Sprintf("if %s is only history, declare it ghost too; if nodes store %s, declare that persistent instead", c.Name, a.Name),
					u.Note(u.Declared[a.Name].Span, "declared here"))
			}
		})
	}
}

// FindOffNodes finds the relations that record history without a ghost declaration: they are
// located at a constant that is not a node, and no message or node state depends on them.
func FindOffNodes(u *unit.Unit) {
	u.OffNodes = map[string]bool{}
	nowhere, protocol := map[string]bool{}, map[string]bool{}
	for _, c := range u.Clauses {
		if home := c.Home(); len(c.Cols) == 0 || (home != nil && home.Name == c.Name && ast.SameTerm(home.Args[0], c.Cols[0].Expr)) {
			continue
		}
		so, seen := nowhere[c.Name]
		nowhere[c.Name] = (so || !seen) && !c.Everywhere && c.Cols[0].Kind == datalog.Constant && !u.IsNode(c.Cols[0].Value)
	}
	for _, c := range u.Clauses {
		stored := c.Timing == datalog.Inductive || u.Declared[c.Name] != nil
		if c.Timing == datalog.Asynchronous || (stored && !nowhere[c.Name] && !u.Ghost(c.Name)) {
			protocol[c.Name] = true
		}
	}
	u.Dependencies(protocol, func(*ast.Clause) bool { return true })
	for _, r := range u.Relations {
		u.OffNodes[r.Name] = nowhere[r.Name] && !protocol[r.Name]
	}
}

// RewriteGhostFact rewrites a fact of a ghost relation so that it holds even if its node is down: a rule
// derives it from a helper fact at location 0, which is not a node.
func RewriteGhostFact(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if !c.Fact || !s.Ghost(s.Owner(c.Name)) {
		return []*ast.Clause{c}
	}
	fact := *c
	fact.Name, fact.Cols = s.Helper(c.Name, datalog.FactHelper), []ast.Column{{Expr: c.Constant(datalog.Int(0))}}
	return []*ast.Clause{&fact, c.Rule(c.Name, c.Args(), c.Premise(datalog.Positive, fact.Name, fact.Args()))}
}
