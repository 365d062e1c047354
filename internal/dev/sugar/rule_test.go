package sugar

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// binding holds the values of variables. Under the name "" it holds the rule's location.
// Bindings share their tails, so an extension leaves the original unchanged.
type binding *variable

type variable struct {
	name  string
	value datalog.Value
	rest  binding
}

func lookup(b binding, name string) (v datalog.Value, bound bool) {
	for ; b != nil; b = b.rest {
		if b.name == name {
			return b.value, true
		}
	}
	return v, false
}

// unbound is the empty binding. It is not nil, because nil means that a match failed.
var unbound binding = &variable{name: "_"}

// derive returns the head tuples of a rule in the current round, of one sender if that is given.
func (in *interpreter) derive(r *relation, rule *syntax.Tree, sender string) (tuples table) {
	optional, now := rule.May != nil || rule.Fault != nil, firing{rule, sender, in.time}
	if known, ok := in.decided[now]; ok {
		return known
	}
	observes := r.ghost || (r.observer && timing(rule) == "")
	for _, b := range in.solve(rule.Body.Literals, unbound) {
		location, located := lookup(b, "")
		if !located {
			location = roleLocation(b)
		}
		at := location.Text()
		isStep := timing(rule) != "" || optional
		if r.ghost {
			isStep = !in.awareOfPauses(rule)
		}
		if (isStep && in.isPaused(at)) || (optional && ((!located && in.isDown(at, in.time)) || !in.follows(rule, b, at))) {
			continue
		}
		if ((observes && (located || !r.hosted)) || !in.isDown(at, in.time)) && (sender == "" || sender == at) {
			tuples = append(tuples, in.head(rule.Head, b)...)
		}
	}
	tuples = union(tuples)
	if !gathers(rule) {
		tuples = in.aggregate(rule.Head, tuples)
	}
	if !optional || in.first[rule] != nil {
		return tuples
	}
	if rule.May != nil {
		tuples = tuples.where(func(t tuple) bool { return in.occurs(rule, sender, t) })
	} else {
		tuples = tuples.where(func(tuple) bool { return in.faultOccurs(rule) })
	}
	in.decided[now] = tuples
	return tuples
}

// head returns the head's tuple under a binding. A wildcard selects the tuples that exist.
func (in *interpreter) head(h *syntax.Head, b binding) table {
	var args []*syntax.Expr
	for _, column := range h.Args {
		if column.Aggregate == nil {
			args = append(args, column.Expr)
			continue
		}
		for _, variable := range column.Aggregate.Variables() {
			args = append(args, &syntax.Expr{Token: variable})
		}
	}
	if slices.ContainsFunc(args, func(e *syntax.Expr) bool { return e.Token.Value == "_" }) {
		return in.read(h.Name.Value).where(func(t tuple) bool { return in.match(args, t, b) != nil })
	}
	if t, defined := in.values(args, b); defined {
		return table{t}
	}
	return nil
}

// aggregate returns one tuple for each group. A head has choose columns or one other aggregate.
func (in *interpreter) aggregate(h *syntax.Head, tuples table) (results table) {
	if !slices.ContainsFunc(h.Args, func(c *syntax.Column) bool { return c.Aggregate != nil }) {
		return tuples
	}
	groups, function, column := map[string]table{}, "", 0
	for _, t := range tuples {
		key := slices.Clone(t)
		for i, c := range h.Args {
			if c.Aggregate != nil {
				function, column = c.Aggregate.Function.Value, i
				clear(key[i:][:len(c.Aggregate.Variables())]) // one with several variables comes last
			}
		}
		groups[fmt.Sprint(key)] = append(groups[fmt.Sprint(key)], t)
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		group := groups[key]
		result := slices.Clone(group[0])
		switch function {
		case "choose":
			result = group[in.decide(len(group))]
		case "max":
			result = group[len(group)-1]
		case "count":
			result[column] = datalog.Int(int64(len(group)))
		}
		results = append(results, result)
	}
	return results
}

// solve returns the extensions of a binding that satisfy premises, from left to right.
func (in *interpreter) solve(premises []*syntax.Literal, b binding) (all []binding) {
	if len(premises) == 0 {
		return []binding{b}
	}
	var next []binding
	switch l := premises[0]; {
	case l.Or != nil:
		for _, branch := range l.Or.Branches {
			next = append(next, in.solve(branch.Body.Literals, b)...)
		}
	case l.Atom != nil:
		next = in.matches(l.Atom, b)
	case l.Negated != nil:
		if in.matches(l.Negated, b) == nil {
			next = []binding{b}
		}
	case l.Tuples != nil:
		if in.compare(l.Tuples.Left.Items, l.Tuples.Op, l.Tuples.Right.Items, b) {
			next = []binding{b}
		}
	case l.Compare.Op.Value == "==" && l.Compare.Left.Count == nil && l.Compare.Left.Token.Type == syntax.Ident:
		if v, defined := in.value(l.Compare.Right, b); defined {
			if extended := in.match([]*syntax.Expr{l.Compare.Left}, tuple{v}, b); extended != nil {
				next = []binding{extended}
			}
		}
	default:
		next = slices.DeleteFunc(in.groups(l.Compare.Left.Count, b), func(b binding) bool {
			return !in.compare([]*syntax.Expr{l.Compare.Left}, l.Compare.Op, []*syntax.Expr{l.Compare.Right}, b)
		})
	}
	for _, extended := range next {
		all = append(all, in.solve(premises[1:], extended)...)
	}
	return all
}

// groups extends a binding by the variables that only a count binds. By the convention of the
// generator, the variables that are local to a count begin with L.
func (in *interpreter) groups(count *syntax.Count, b binding) []binding {
	all := []binding{b}
	if count == nil {
		return all
	}
	for _, group := range in.solve(count.Body.Literals, b) {
		extended := b
		for ; group != b; group = group.rest {
			if !strings.HasPrefix(group.name, "L") {
				extended = &variable{group.name, group.value, extended}
			}
		}
		if extended != b {
			all = append(slices.DeleteFunc(all, func(other binding) bool { return other == b }), extended)
		}
	}
	return all
}

func (in *interpreter) matches(a *syntax.Atom, b binding) (all []binding) {
	for _, t := range in.read(a.Name.Value) {
		if extended := in.match(a.Args, in.mentioned(a, t), b); extended != nil {
			if _, located := lookup(extended, ""); !located && in.roles[a.Name.Value] == nil {
				extended = &variable{"", t[0], extended}
			}
			all = append(all, extended)
		}
	}
	return all
}

// match returns the extension of a binding under which arguments equal a tuple, or nil.
func (in *interpreter) match(args []*syntax.Expr, t tuple, b binding) binding {
	for i, e := range args {
		name := e.Token.Value
		if _, bound := lookup(b, name); name == "_" {
			continue
		} else if e.Token.Type == syntax.Ident && !bound {
			b = &variable{name, t[i], b}
		} else if v, defined := in.value(e, b); !defined || v != t[i] {
			return nil
		}
	}
	return b
}

func (in *interpreter) compare(left []*syntax.Expr, op syntax.Token, right []*syntax.Expr, b binding) bool {
	x, definedX := in.values(left, b)
	y, definedY := in.values(right, b)
	if !definedX || !definedY {
		return false
	}
	order := "<=>"[1+max(-1, min(1, x.compare(y)))]
	return strings.ContainsRune(op.Value, rune(order)) != (op.Value == "!=")
}

func (in *interpreter) constants(exprs []*syntax.Expr) tuple {
	t, _ := in.values(exprs, nil)
	return t
}

func (in *interpreter) values(exprs []*syntax.Expr, b binding) (t tuple, defined bool) {
	t = make(tuple, 0, len(exprs))
	for _, e := range exprs {
		v, defined := in.value(e, b)
		if !defined {
			return nil, false
		}
		t = append(t, v)
	}
	return t, true
}

// value evaluates an expression. It is undefined after a division by zero.
func (in *interpreter) value(e *syntax.Expr, b binding) (v datalog.Value, defined bool) {
	switch {
	case e.Count != nil:
		distinct := map[string]bool{}
		for _, inner := range in.solve(e.Count.Body.Literals, b) {
			var counted []datalog.Value
			for _, variable := range e.Count.Variables {
				value, _ := lookup(inner, variable.Value)
				counted = append(counted, value)
			}
			distinct[datalog.FormatTuple("", counted)] = true
		}
		return datalog.Int(int64(len(distinct))), true
	case e.Token.Type == syntax.String:
		return datalog.String(must(strconv.Unquote(e.Token.Value))), true
	case e.Token.Type == syntax.Int:
		return datalog.Int(int64(number(e.Token))), true
	case e.Token.Type == syntax.Ident:
		return lookup(b, e.Token.Value)
	}
	left, definedLeft := in.value(e.Left, b)
	right, definedRight := in.value(e.Right, b)
	x, y := left.Number(), right.Number()
	if !definedLeft || !definedRight || (strings.Contains("/%", e.Token.Value) && y == 0) {
		return v, false
	}
	switch e.Token.Value {
	case "+":
		x += y
	case "-":
		x -= y
	case "*":
		x *= y
	case "/":
		x /= y
	default:
		x %= y
	}
	return datalog.Int(x), true
}
