package lower

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// HideBuiltins marks the built-ins member and now as generated if no source rule reads them.
func HideBuiltins(u *unit.Unit, p *datalog.Program) {
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			id := l.Atom.Relation
			if l.Kind == datalog.Positive && (id == p.Member || id == p.Now) && u.ByName[p.Relations[id].Name] == nil {
				p.Relations[id].For, p.Relations[id].Purpose = p.SourceName(p.Rules[i].Head.Relation), datalog.BuiltinHelper
			}
		}
	}
}

// QuoteSources records in each rule the clause or declaration that it comes from.
func QuoteSources(s *unit.Desugaring, p *datalog.Program) {
	rules := map[datalog.Position][]*datalog.Rule{}
	for i := range p.Rules {
		r := &p.Rules[i]
		rules[r.Pos] = append(rules[r.Pos], r)
		r.Source = s.Quoted[r.Pos]
		if r.Source != "" && p.IsDefault(r) {
			r.Source = "the default of " + p.SourceName(r.Head.Relation) + ";"
		}
	}
	for _, source := range s.Files {
		for c := range syntax.ScanClauses(source.Name, source.Text) {
			for _, head := range headPositions(c) {
				quoteClause(s, c, rules[head])
			}
		}
	}
}

// quoteClause sets the source of the rules of one head. The cases of a tuple comparison share theirs.
func quoteClause(s *unit.Desugaring, c *syntax.Clause, rules []*datalog.Rule) {
	for i, r := range rules {
		switch {
		case s.Canceled():
			return
		case i > 0 && slices.Equal(r.Branches, rules[i-1].Branches):
			r.Source = rules[i-1].Source
		case r.Branches != nil:
			r.Source = takenBranches(c, r.Branches)
		default:
			r.Source = ast.OneLine(c)
		}
	}
}

// MarkHelpers records the purposes of the helpers, and the keys, in the lowered program.
func MarkHelpers(s *unit.Desugaring, p *datalog.Program) {
	for i := range p.Relations {
		r := &p.Relations[i]
		h := s.Helpers[r.Name]
		r.For, r.Purpose, r.Choice, r.Ghost = h.For, h.Purpose, h.Choice, h.Ghost || s.Ghost(s.Owner(r.Name))
		r.Queue, r.Abort = h.Queue, h.Abort
		if d := s.Declared[r.Name]; d != nil {
			r.Key, r.Extreme = d.Key, d.Extreme
		}
	}
	for i := range p.Rules {
		p.Rules[i].Aborts = p.Relations[p.Rules[i].Head.Relation].Abort != nil
	}
}

// takenBranches returns the text of a clause with … in place of the branches that a rule does not take.
func takenBranches(c *syntax.Clause, taken []datalog.Position) string {
	isTaken := func(b *syntax.Branch) bool { return slices.Contains(taken, ast.Position(b.First.Pos)) }
	var omitted []ast.TokenRange
	for _, d := range c.Tree().Body.Disjunctions() {
		i := slices.IndexFunc(d.Branches, isTaken)
		if i > 0 {
			omitted = append(omitted, ast.TokenRange{First: d.Branches[0].First, End: d.Branches[i-1].End})
		}
		if i >= 0 && i+1 < len(d.Branches) {
			omitted = append(omitted, ast.TokenRange{First: d.Branches[i+1].First, End: d.Close})
		}
	}
	return ast.OneLine(c, omitted...)
}

// headPositions returns the positions of the relation names in the heads of a clause. It does not
// parse the clause again, which would double the time to load a program.
func headPositions(c *syntax.Clause) (list []datalog.Position) {
	for i, role := range c.Roles() {
		if role == syntax.RoleHead {
			list = append(list, ast.Position(c.Tokens[i].Pos))
		}
	}
	return list
}
