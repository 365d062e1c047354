// Package lower converts plain clauses to a datalog program.
package lower

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Clauses converts the checked clauses to a datalog program, resolving names to numbers. It also
// returns a reference to each clause's result, in source order.
func Clauses(u *unit.Unit) (*datalog.Program, []ClauseRef) {
	p := datalog.NewProgram()
	for _, r := range u.Relations {
		types := make([]datalog.Type, len(r.Types))
		for i, n := range r.Types {
			types[i] = u.Types.TypeOf(n)
		}
		p.Relations = append(p.Relations, datalog.Relation{Name: r.Name, Types: types})
	}
	facts := 0
	for _, c := range u.Clauses {
		facts += len(c.Rows)
		if c.Fact {
			facts++
		}
	}
	p.Facts = slices.Grow(p.Facts, facts)
	var order []ClauseRef
	for _, c := range u.Clauses {
		if u.Canceled() {
			return nil, nil
		}
		order = append(order, lowerClause(u, p, c))
		order = lowerRows(u, p, c.Rows, order)
	}
	p.Facts = slices.Clip(p.Facts) // copies of the program append to it
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies())
	for name, id := range map[string]*datalog.RelID{
		ast.CrashName: &p.Crash, ast.BootName: &p.Boot, ast.OutageName: &p.Outage, ast.MemberName: &p.Member, ast.NowName: &p.Now,
	} {
		name = cmp.Or(u.Aliases[name], name)
		if r := u.ByName[name]; r != nil && u.BuiltinOf(name) != nil {
			*id = r.ID
		}
	}
	for name, field := range map[string]*string{ast.PausedName: &p.Paused, ast.LocalTimeName: &p.LocalTime} {
		if u.ByName[name] != nil && u.BuiltinOf(name) != nil {
			*field = name
		}
	}
	if u.HasNever() {
		p.Never = u.ByName[ast.NeverName].ID
	}
	if u.HasClaims() {
		p.Relations[u.ByName[ast.SometimesName].ID].Claims = true
	}
	p.Stable = stableIDs(u)
	if u.Defined(ast.PreName) && u.Defined(ast.PostName) {
		p.Pre, p.Post = u.ByName[ast.PreName].ID, u.ByName[ast.PostName].ID
	}
	for _, name := range u.Persistent() {
		p.Persistent = append(p.Persistent, u.ByName[name].ID)
	}
	return p, order
}

// lowerClause adds a clause to the program.
func lowerClause(u *unit.Unit, p *datalog.Program, c *ast.Clause) ClauseRef {
	if !c.Fact {
		p.Rules = append(p.Rules, lowerRule(u, len(p.Rules), c))
		return ClauseRef{Kind: RuleClause, Index: len(p.Rules) - 1}
	}
	f := datalog.Fact{Relation: u.ByName[c.Name].ID, Time: c.When.Time, Pos: c.Pos}
	for _, col := range c.Cols {
		f.Args = append(f.Args, col.Value)
	}
	switch first, last := c.When.Time, c.When.Last(); {
	case c.May:
		in := datalog.Input{Relation: f.Relation, Args: f.Args, Pos: f.Pos, Open: c.When.Open()}
		if c.Limit != nil {
			in.Repeats = int(c.Limit.Value.Number()) - 1
		}
		for t := first; t <= max(first, last); t++ {
			in.Times = append(in.Times, t)
		}
		p.Inputs = append(p.Inputs, in)
		return ClauseRef{Kind: InputClause, Index: len(p.Inputs) - 1}
	case c.When.Open():
		p.Lasting = append(p.Lasting, f)
		return ClauseRef{Kind: LastingClause, Index: len(p.Lasting) - 1}
	default:
		ref := ClauseRef{Kind: factClause, Index: len(p.Facts), Count: last - first + 1}
		for ; f.Time <= last; f.Time++ {
			p.Facts = append(p.Facts, f)
		}
		return ref
	}
}

func lowerRule(u *unit.Unit, id int, c *ast.Clause) datalog.Rule {
	r := datalog.Rule{ID: id, Timing: c.Timing, Pos: c.Pos, Everywhere: c.Everywhere && !c.May}
	r.Branches = branchPositions(c)
	numbers := map[string]datalog.VarID{}
	c.EachVariable(func(v *ast.Expr) {
		if _, ok := numbers[v.Name]; !ok {
			numbers[v.Name] = datalog.VarID(len(r.Vars))
			r.Vars = append(r.Vars, v.Name)
		}
	})
	r.Head = datalog.Head{Relation: u.ByName[c.Name].ID, Pos: c.Pos}
	for _, col := range c.Cols {
		r.Head.Args = append(r.Head.Args, datalog.HeadTerm{Aggregate: col.Aggregate, Term: lowerTerm(col.Expr, numbers)})
	}
	for _, l := range c.Body {
		r.Body = append(r.Body, lowerLiteral(u, l, numbers))
	}
	if home := c.Home(); home != nil {
		location := lowerTerm(home.Args[0], numbers)
		r.Location = &location
	}
	if u.AbridgesNever && c.Name == ast.NeverName {
		abridge(&r)
	}
	return r
}

func lowerLiteral(u *unit.Unit, l *ast.Literal, numbers map[string]datalog.VarID) datalog.Literal {
	low := datalog.Literal{Kind: l.Kind, Pos: l.Pos}
	if l.Atom == nil {
		low.Op, low.Left, low.Right = l.Op, lowerTerm(l.Left, numbers), lowerTerm(l.Right, numbers)
		return low
	}
	low.Atom = datalog.Atom{Relation: u.ByName[l.Atom.Name].ID, At: l.Atom.When.Time, Pos: l.Atom.Pos}
	for _, a := range l.Atom.Args {
		low.Atom.Args = append(low.Atom.Args, lowerTerm(a, numbers))
	}
	return low
}

func lowerTerm(e *ast.Expr, numbers map[string]datalog.VarID) datalog.Term {
	switch e.Kind {
	case datalog.Variable:
		return datalog.Term{Kind: datalog.Variable, Var: numbers[e.Name]}
	case datalog.Constant:
		return datalog.Term{Kind: datalog.Constant, Value: e.Value}
	case datalog.Wildcard:
		return datalog.Term{Kind: datalog.Wildcard}
	default:
		left, right := lowerTerm(e.Left, numbers), lowerTerm(e.Right, numbers)
		return datalog.Term{Kind: datalog.Expression, Op: e.Op, Left: &left, Right: &right}
	}
}

// ClauseRef refers to the lowered form of a source clause.
type ClauseRef struct {
	Kind  clauseKind
	Index int
	Count int // number of facts, for a time range or for rows
}

// clauseKind selects the list of the datalog.Program that an index refers to.
type clauseKind uint8

// branchPositions returns the position of each branch that a clause takes.
func branchPositions(c *ast.Clause) (list []datalog.Position) {
	for _, b := range c.Branches {
		list = append(list, ast.Position(b.First.Pos))
	}
	return list
}

// abridge leaves only the name in the head of a never rule.
func abridge(r *datalog.Rule) {
	r.Head.Args, r.Head.Omitted = slices.Clip(r.Head.Args[:1]), r.Head.Args[1:]
	for _, column := range r.Head.Omitted {
		if t := column.Term; t.Kind == datalog.Expression { // it can still divide by zero, or overflow
			r.Body = append(r.Body, datalog.Literal{Kind: datalog.Comparison, Op: datalog.Equal, Left: t, Right: t, Pos: r.Pos})
		}
	}
}

const (
	RuleClause clauseKind = iota
	factClause
	LastingClause
	InputClause
	RowClauses // a sequence of facts
)

// lowerRows adds compactly stored facts to the program and appends their reference to order.
func lowerRows(u *unit.Unit, p *datalog.Program, rows []*ast.Row, order []ClauseRef) []ClauseRef {
	if len(rows) == 0 {
		return order
	}
	order = append(order, ClauseRef{Kind: RowClauses, Index: len(p.Facts), Count: len(rows)})
	for _, r := range rows {
		fact := datalog.Fact{Relation: u.ByName[r.Name].ID, Args: r.Values, Time: r.Time, Pos: r.Span().Pos}
		p.Facts = append(p.Facts, fact)
	}
	return order
}

// stableIDs returns the stable relations, sorted, each once.
func stableIDs(u *unit.Unit) (ids []datalog.RelID) {
	for _, r := range u.Relations {
		if u.IsStable(r.Name) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}
