// Package count implements counts in premises.
package count

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Scope decides which variables each count<…> expression shares with its rule. The others
// are local to the count, and are renamed if an earlier count uses the same name.
func Scope(u *unit.Unit, c *ast.Clause) {
	outside := map[string]bool{}
	(&ast.Clause{Span: c.Span, Cols: c.Cols, Body: c.OuterPremises(), Heads: c.Heads, Timer: c.Timer}).EachSharedVariable(func(v *ast.Expr) {
		outside[v.Name] = true
	})
	taken, earlier := c.VariableNames(), map[string]bool{}
	for _, k := range c.Counts {
		inner := &ast.Clause{Body: k.Premises}
		names, bound := inner.VariableNames(), ast.BoundVariables(inner)
		for _, v := range k.Variables {
			switch {
			case v.Kind != datalog.Variable || !names[v.Name]:
				u.Fail(v.Span, "aggregate", "count requires a variable of its premises", "write `count<M : vote(N, M)>`")
			case outside[v.Name]:
				u.Fail(v.Span, "aggregate", fmt.Sprintf("the counted variable %s is also used outside the count", v.Name),
					"rename it inside the count")
			}
		}
		k.Binds = len(bound) == len(names) && excludesZero(c, k) && !ast.OnlyRoles(k.Premises)
		local := map[string]string{}
		k.Written = map[string]string{}
		inner.Counts = []*ast.Count{k}
		inner.EachVariable(func(v *ast.Expr) {
			if outside[v.Name] && !slices.ContainsFunc(k.Shared, func(w *ast.Expr) bool { return w.Name == v.Name }) {
				k.Shared = append(k.Shared, v)
			}
			if earlier[v.Name] && !outside[v.Name] {
				if local[v.Name] == "" {
					local[v.Name] = ast.FreshName(taken, v.Name)
					k.Written[local[v.Name]] = v.Name
				}
				v.Name = local[v.Name]
			}
		})
		maps.Copy(earlier, names)
	}
}

// excludesZero reports whether a comparison of the rule is false whenever the count is 0.
func excludesZero(c *ast.Clause, k *ast.Count) bool {
	var valueAtZero func(e *ast.Expr) (int64, bool)
	valueAtZero = func(e *ast.Expr) (int64, bool) {
		if e.Kind != datalog.Expression {
			return e.Value.Number(), e == k.Result || (e.Kind == datalog.Constant && e.Value.Type() == datalog.Integer)
		}
		x, knownX := valueAtZero(e.Left)
		y, knownY := valueAtZero(e.Right)
		if !knownX || !knownY || int64(int32(x)) != x || int64(int32(y)) != y {
			return 0, false
		}
		return e.Op.Apply(x, y)
	}
	for i := 0; i < len(c.Body); i += max(1, c.Body[i].Tuple) {
		if l := c.Body[i]; l.Atom == nil && l.Count == nil && !l.Lexicographic() {
			x, knownX := valueAtZero(l.Left)
			y, knownY := valueAtZero(l.Right)
			if knownX && knownY && !l.Op.Holds(datalog.Int(x).Compare(datalog.Int(y))) {
				return true
			}
		}
	}
	return false
}

// givenPremises returns the premises that can bind variables before any count<…> is evaluated.
func givenPremises(c *ast.Clause) (list []*ast.Literal) {
	candidates := slices.DeleteFunc(slices.Clone(c.Body), func(l *ast.Literal) bool {
		return l.Count != nil && !l.Count.Binds
	})
	bound := ast.BoundVariables(&ast.Clause{Body: candidates})
	known := func(e *ast.Expr) bool {
		all := true
		e.Variables(func(v *ast.Expr) { all = all && bound[v.Name] })
		return all
	}
	for _, l := range candidates {
		switch {
		case l.Kind == datalog.Positive:
			a := *l.Atom
			a.Args = slices.Clone(a.Args)
			for i, e := range a.Args {
				if !known(e) {
					a.Args[i] = &ast.Expr{Span: e.Span, Kind: datalog.Wildcard}
				}
			}
			list = append(list, &ast.Literal{Span: l.Span, Kind: l.Kind, Atom: &a})
		case l.Atom == nil && l.Op == datalog.Equal && known(l.Left) && known(l.Right):
			list = append(list, l.Comparison(l.Left, l.Op, l.Right))
		}
	}
	return list
}

// CheckBound checks that the rule binds each variable that it shares with a count<…> expression,
// unless the count cannot be 0 and so binds the variable itself.
func CheckBound(u *unit.Unit, c *ast.Clause) {
	for _, k := range c.Counts {
		bound := ast.BoundVariables(&ast.Clause{Body: givenPremises(c)})
		for _, v := range k.Shared {
			if !k.Binds && !bound[v.Name] {
				u.Fail(v.Span, "unbound", fmt.Sprintf("unbound variable %s in a count", v.Name),
					"the count can be 0, so a premise outside it must bind "+v.Name+", such as `member("+v.Name+", "+v.Name+")` for a node")
			}
		}
	}
}

// Rewrite rewrites count<M : premises>, which shares the variables G with a rule at location L:
//
//	p.group(L, G) :- the premises that bind G;
//	p.nonzero(L, G, count<M>) :- p.group(L, G), premises;
//	p.count(L, G, K) :- p.nonzero(L, G, K);
//	p.count(L, G, 0) :- p.group(L, G), notin p.nonzero(L, G, _);
//
// A count that binds its variables needs only p.count(L, G, count<M>) :- premises. If there is no
// single location, L is 0, which is never down.
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if c.Counts == nil {
		return []*ast.Clause{c}
	}
	result := *c
	result.Body, result.Counts = c.OuterPremises(), nil
	list, given, taken := []*ast.Clause{&result}, givenPremises(c), c.VariableNames()
	if given == nil {
		zero := c.Constant(datalog.Int(0))
		given = []*ast.Literal{c.Comparison(zero, datalog.Equal, zero)}
	}
	var later []*ast.Literal // premises to append last, because a rule's first premise gives its location
	for _, k := range c.Counts {
		at := k.Location()
		if !k.Binds {
			at = nil
			if c.Home() != nil {
				at = c.Home().Args[0]
			}
		}
		located := at != nil && at.Kind != datalog.Wildcard && at.Kind != datalog.Expression
		if !located {
			at = c.Constant(datalog.Int(0))
		}
		key := []*ast.Expr{at}
		for _, v := range k.Shared {
			if !ast.SameTerm(v, at) {
				key = append(key, v)
			}
		}
		with := func(last *ast.Expr) []*ast.Expr { return append(slices.Clip(key), last) }
		total := s.Helper(c.Name, datalog.CountHelper)
		counting := c.Rule(total, with(asWritten(k, k.Variables[0])))
		counting.Cols[len(key)].Aggregate = datalog.Count
		for _, l := range k.Premises {
			counting.Body = append(counting.Body, plainPremise(k, l))
		}
		if k.Binds && divides(k.Premises) {
			counting.Body = append(counting.Body, guards(c, k.Premises)...)
		}
		k.Result.Name = ast.FreshName(taken, "Count")
		list = append(list, counting)
		joining := counting // the rule that has the premises
		if len(k.Variables) > 1 {
			joining = combinations(s, c, k, counting)
			list = append(list, joining)
		}
		if premise := k.Result.Premise(datalog.Positive, total, with(k.Result)); k.Binds && located {
			result.Body = append(result.Body, premise)
		} else {
			later = append(later, premise)
		}
		if k.Binds {
			continue
		}
		name := s.Helper(c.Name, datalog.GroupHelper)
		group := c.Premise(datalog.Positive, name, key)
		counting.Name = s.Helper(c.Name, datalog.NonzeroHelper)
		joining.Body = slices.Insert(joining.Body, 0, group)
		none := c.Premise(datalog.Negative, counting.Name, with(&ast.Expr{Span: c.Span, Kind: datalog.Wildcard}))
		groups := given
		if divides(given) || divides(k.Premises) {
			groups = slices.Concat(given, guards(c, given))
		}
		list = append(list, c.Rule(name, key, groups...),
			c.Rule(total, with(k.Result), c.Premise(datalog.Positive, counting.Name, with(k.Result))),
			c.Rule(total, with(c.Constant(datalog.Int(0))), group, none))
	}
	result.Body = append(result.Body, later...)
	return list
}

// combinations makes a rule count the combinations of several variables. It returns the first of these rules:
//
//	p.branch(L, G, A, B) :- premises;
//	p.count(L, G, sum<One>) :- p.branch(L, G, A, B), One == 1;
func combinations(s *unit.Desugaring, c *ast.Clause, k *ast.Count, counting *ast.Clause) *ast.Clause {
	last := len(counting.Cols) - 1
	columns := counting.Args()[:last]
	for _, v := range k.Variables {
		columns = append(columns, asWritten(k, v))
	}
	joining := c.Rule(s.Helper(c.Name, datalog.BranchHelper), columns, counting.Body...)
	one := c.Variable(ast.FreshName(c.VariableNames(), "One"))
	counting.Cols[last] = ast.Column{Expr: one, Aggregate: datalog.Sum}
	counting.Body = []*ast.Literal{
		c.Premise(datalog.Positive, joining.Name, columns), c.Comparison(one, datalog.Equal, c.Constant(datalog.Int(1))),
	}
	return joining
}

// plainPremise returns a premise of the count for a rule of its own, in which the local variables can
// have their source names again.
func plainPremise(k *ast.Count, l *ast.Literal) *ast.Literal {
	plain := *l
	plain.Count = nil
	if l.Atom == nil {
		plain.Left, plain.Right = asWritten(k, l.Left), asWritten(k, l.Right)
		return &plain
	}
	plain.Atom = new(*l.Atom)
	plain.Atom.Args = nil
	for _, arg := range l.Atom.Args {
		plain.Atom.Args = append(plain.Atom.Args, asWritten(k, arg))
	}
	return &plain
}

func asWritten(k *ast.Count, e *ast.Expr) *ast.Expr {
	copied := *e
	if e.Kind == datalog.Expression {
		copied.Left, copied.Right = asWritten(k, e.Left), asWritten(k, e.Right)
	}
	copied.Name = cmp.Or(k.Written[e.Name], e.Name)
	return &copied
}
