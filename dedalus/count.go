package dedalus

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// count is the form count<M : premises> in a rule body. The rule's body also lists the count's
// premises, so that the checks of names, types and locations need no special case.
type count struct {
	variable *expr
	result   *expr // the generated variable that stands for the count's value
	premises []*literal

	// The remaining fields are set by scopeCounts.
	shared  []*expr           // the premises' variables that the rule also uses outside its counts
	written map[string]string // the source names of the local variables that were renamed
	// binds means that the rule cannot fire if its count<…> expression is 0, and that the count's
	// premises bind their own variables. The count then acts like a positive atom.
	binds bool
}

func (b *builder) count(n *syntax.Expr) *expr {
	c, at := b.counting, spanOf(n.Token)
	if c == nil {
		b.fail(at, "aggregate", "a count with premises is not allowed here",
			"use it in a premise of the rule, as in `K == count<M : vote(N, M)>`; counts cannot be nested")
		return at.constant(datalog.Int(0))
	}
	operators := b.operators
	b.counting = nil
	k := &count{variable: name(n.Count.Variable), premises: b.premises(b.conjunction(n.Count.Body))}
	b.counting, b.operators = c, operators
	// The variable's name is not a valid identifier, so it cannot collide. Desugaring replaces it.
	k.result = at.variable(fmt.Sprintf("count<%s%*s>", n.Count.Variable.Value, len(c.counts), ""))
	for _, l := range k.premises {
		l.count = k
	}
	c.counts, c.body = append(c.counts, k), append(c.body, k.premises...)
	return k.result
}

// outerPremises returns the premises that are not inside a count.
func (c *clause) outerPremises() []*literal {
	return slices.DeleteFunc(slices.Clone(c.body), func(l *literal) bool { return l.count != nil })
}

func (c *clause) variableNames() map[string]bool {
	names := map[string]bool{}
	c.eachVariable(func(v *expr) { names[v.name] = true })
	return names
}

// freshName makes base unique with a numeric suffix if necessary, and adds the result to taken.
func freshName(taken map[string]bool, base string) string {
	name := base
	for n := 2; taken[name]; n++ {
		name = fmt.Sprint(base, n)
	}
	taken[name] = true
	return name
}

// scopeCounts decides which variables each count<…> expression shares with its rule. The others
// are local to the count, and are renamed if an earlier count uses the same name.
func (ch *checker) scopeCounts(c *clause) {
	outside := map[string]bool{}
	(&clause{span: c.span, cols: c.cols, body: c.outerPremises(), heads: c.heads}).eachSharedVariable(func(v *expr) {
		outside[v.name] = true
	})
	taken, earlier := c.variableNames(), map[string]bool{}
	for _, k := range c.counts {
		inner := &clause{body: k.premises}
		names, bound := inner.variableNames(), boundVariables(inner)
		switch v := k.variable; {
		case v.kind != datalog.Variable || !names[v.name]:
			ch.fail(v.span, "aggregate", "count requires a variable of its premises", "write `count<M : vote(N, M)>`")
		case outside[v.name]:
			ch.fail(v.span, "aggregate", fmt.Sprintf("the counted variable %s is also used outside the count", v.name),
				"rename it inside the count")
		}
		k.binds = len(bound) == len(names) && c.excludesZero(k) && !onlyRoles(k.premises)
		local := map[string]string{}
		k.written = map[string]string{}
		inner.counts = []*count{k}
		inner.eachVariable(func(v *expr) {
			if outside[v.name] && !slices.ContainsFunc(k.shared, func(w *expr) bool { return w.name == v.name }) {
				k.shared = append(k.shared, v)
			}
			if earlier[v.name] && !outside[v.name] {
				if local[v.name] == "" {
					local[v.name] = freshName(taken, v.name)
					k.written[local[v.name]] = v.name
				}
				v.name = local[v.name]
			}
		})
		maps.Copy(earlier, names)
	}
}

// excludesZero reports whether a comparison of the rule is false whenever the count is 0.
func (c *clause) excludesZero(k *count) bool {
	var valueAtZero func(e *expr) (int64, bool)
	valueAtZero = func(e *expr) (int64, bool) {
		if e.kind != datalog.Expression {
			return e.value.Number(), e == k.result || e.kind == datalog.Constant && e.value.Type() == datalog.Integer
		}
		x, knownX := valueAtZero(e.left)
		y, knownY := valueAtZero(e.right)
		if !knownX || !knownY || int64(int32(x)) != x || int64(int32(y)) != y {
			return 0, false
		}
		return e.op.Apply(x, y)
	}
	for i := 0; i < len(c.body); i += max(1, c.body[i].tuple) {
		if l := c.body[i]; l.atom == nil && l.count == nil && !l.lexicographic() {
			x, knownX := valueAtZero(l.left)
			y, knownY := valueAtZero(l.right)
			if knownX && knownY && !l.op.Holds(datalog.Int(x).Compare(datalog.Int(y))) {
				return true
			}
		}
	}
	return false
}

// location returns the location of the count's premises, or nil if the count ranges over several.
func (k *count) location() *expr {
	var plain clause
	for _, l := range k.premises {
		if !l.testsRole() {
			plain.body = append(plain.body, &literal{kind: l.kind, atom: l.atom})
		}
	}
	home := plain.home()
	if home == nil {
		return nil
	}
	at := home.args[0]
	if at.kind == datalog.Constant || slices.ContainsFunc(k.shared, func(v *expr) bool { return sameTerm(v, at) }) {
		return at
	}
	return nil
}

// givenPremises returns the premises that can bind variables before any count<…> is evaluated.
func (c *clause) givenPremises() (list []*literal) {
	candidates := slices.DeleteFunc(slices.Clone(c.body), func(l *literal) bool {
		return l.count != nil && !l.count.binds
	})
	bound := boundVariables(&clause{body: candidates})
	known := func(e *expr) bool {
		all := true
		e.variables(func(v *expr) { all = all && bound[v.name] })
		return all
	}
	for _, l := range candidates {
		switch {
		case l.kind == datalog.Positive:
			a := *l.atom
			a.args = slices.Clone(a.args)
			for i, e := range a.args {
				if !known(e) {
					a.args[i] = &expr{span: e.span, kind: datalog.Wildcard}
				}
			}
			list = append(list, &literal{span: l.span, kind: l.kind, atom: &a})
		case l.atom == nil && l.op == datalog.Equal && known(l.left) && known(l.right):
			list = append(list, l.comparison(l.left, l.op, l.right))
		}
	}
	return list
}

// boundCounts checks that the rule binds each variable that it shares with a count<…> expression,
// unless the count cannot be 0 and so binds the variable itself.
func (ch *checker) boundCounts(c *clause) {
	for _, k := range c.counts {
		bound := boundVariables(&clause{body: c.givenPremises()})
		for _, v := range k.shared {
			if !k.binds && !bound[v.name] {
				ch.fail(v.span, "unbound", fmt.Sprintf("unbound variable %s in a count", v.name),
					"the count can be 0, so a premise outside it must bind "+v.name+", such as `member("+v.name+", "+v.name+")` for a node")
			}
		}
	}
}

// counts rewrites count<M : premises>, which shares the variables G with a rule at location L:
//
//	p.group(L, G) :- the premises that bind G;
//	p.nonzero(L, G, count<M>) :- p.group(L, G), premises;
//	p.count(L, G, K) :- p.nonzero(L, G, K);
//	p.count(L, G, 0) :- p.group(L, G), notin p.nonzero(L, G, _);
//
// A count that binds its variables needs only p.count(L, G, count<M>) :- premises. If there is no
// single location, L is 0, which is never down.
func (s *desugaring) counts(c *clause) []*clause {
	if c.counts == nil {
		return []*clause{c}
	}
	result := *c
	result.body, result.counts = c.outerPremises(), nil
	list, given, taken := []*clause{&result}, c.givenPremises(), c.variableNames()
	if given == nil {
		zero := c.constant(datalog.Int(0))
		given = []*literal{c.comparison(zero, datalog.Equal, zero)}
	}
	var later []*literal // premises to append last, because a rule's first premise gives its location
	for _, k := range c.counts {
		at := k.location()
		if !k.binds {
			at = nil
			if c.home() != nil {
				at = c.home().args[0]
			}
		}
		located := at != nil && at.kind != datalog.Wildcard && at.kind != datalog.Expression
		if !located {
			at = c.constant(datalog.Int(0))
		}
		key := []*expr{at}
		for _, v := range k.shared {
			if !sameTerm(v, at) {
				key = append(key, v)
			}
		}
		with := func(last *expr) []*expr { return append(slices.Clip(key), last) }
		total := s.helper(c.name, datalog.CountHelper)
		counting := c.rule(total, with(k.asWritten(k.variable)))
		counting.cols[len(key)].aggregate = datalog.Count
		for _, l := range k.premises {
			counting.body = append(counting.body, k.plainPremise(l))
		}
		k.result.name = freshName(taken, "Count")
		list = append(list, counting)
		if premise := k.result.premise(datalog.Positive, total, with(k.result)); k.binds && located {
			result.body = append(result.body, premise)
		} else {
			later = append(later, premise)
		}
		if k.binds {
			continue
		}
		name := s.helper(c.name, datalog.GroupHelper)
		group := c.premise(datalog.Positive, name, key)
		counting.name = s.helper(c.name, datalog.NonzeroHelper)
		counting.body = slices.Insert(counting.body, 0, group)
		none := c.premise(datalog.Negative, counting.name, with(&expr{span: c.span, kind: datalog.Wildcard}))
		list = append(list, c.rule(name, key, given...),
			c.rule(total, with(k.result), c.premise(datalog.Positive, counting.name, with(k.result))),
			c.rule(total, with(c.constant(datalog.Int(0))), group, none))
	}
	result.body = append(result.body, later...)
	return list
}

// plainPremise returns a premise of the count for a rule of its own, in which the local variables can
// have their source names again.
func (k *count) plainPremise(l *literal) *literal {
	plain := *l
	plain.count = nil
	if l.atom == nil {
		plain.left, plain.right = k.asWritten(l.left), k.asWritten(l.right)
		return &plain
	}
	plain.atom = new(*l.atom)
	plain.atom.args = nil
	for _, arg := range l.atom.args {
		plain.atom.args = append(plain.atom.args, k.asWritten(arg))
	}
	return &plain
}

func (k *count) asWritten(e *expr) *expr {
	copied := *e
	if e.kind == datalog.Expression {
		copied.left, copied.right = k.asWritten(e.left), k.asWritten(e.right)
	}
	copied.name = cmp.Or(k.written[e.name], e.name)
	return &copied
}
