package datalog

import "slices"

// assume requires the premises of a rule at an instant. Path lists the relations being unfolded.
func (b *branch) assume(body []Literal, at instant, vars bindings, path []RelID) bool {
	for i := range body {
		switch l := &body[i]; l.Kind {
		case Positive:
			b.assert(b.pattern(l.Atom, at, vars), path)
		case Negative:
			b.absent = append(b.absent, b.pattern(l.Atom, at, vars))
		default:
			if left, right := b.sides(l, vars); !b.require(left, l.Op, right) {
				return false
			}
		}
	}
	return true
}

// assert requires a tuple that matches a pattern, and a derivation if its relation is unfolded.
// A recursive occurrence is left free.
func (b *branch) assert(pattern tuple, path []RelID) {
	t, added := b.instantiate(pattern)
	if !added || !b.unfolded[t.relation] || slices.Contains(path, t.relation) {
		return
	}
	path = append(slices.Clip(path), t.relation)
	steps := []step{}
	for _, r := range b.rules[t.relation] {
		if r.Keeps() {
			continue // the tuple was first derived by another rule
		}
		steps = append(steps, func(b *branch) bool {
			if b.history[t.relation] {
				return b.derive(r, tuple{t.relation, b.newInstant(), t.args}, path)
			}
			return b.derive(r, t, path)
		})
	}
	b.choices = append(b.choices, steps)
}

// derive requires that a rule derives a tuple.
func (b *branch) derive(r *Rule, t tuple, path []RelID) bool {
	// witness requires one instance of the rule in the tuple's group.
	witness := func(b *branch) (bindings, bool) {
		vars := unbound(r)
		for i, h := range r.Head.Args {
			if h.Aggregate == NoAggregate && !b.bind(h.Term, t.args[i], vars) {
				return nil, false
			}
		}
		return vars, b.assume(r.Body, t.at, vars, path)
	}
	if !r.Aggregates() {
		_, open := witness(b)
		return open
	}
	b.instantiate(tuple{b.results(r), t.at, t.args})
	one := symbol{Offset: 1}
	for i, h := range r.Head.Args {
		if h.Aggregate == NoAggregate {
			continue
		}
		vars, open := witness(b)
		if !open {
			return false
		}
		switch value, result := b.evaluate(h.Term, vars), t.args[i]; h.Aggregate {
		case Min, Max:
			open = b.require(value, Equal, result)
		case Count:
			b.choices = append(b.choices, []step{
				func(b *branch) bool { return b.require(result, Equal, one) },
				func(b *branch) bool {
					second, open := witness(b)
					return open && b.require(result, Greater, one) && b.require(value, Less, b.evaluate(h.Term, second))
				},
			})
		}
		if !open {
			return false
		}
	}
	return true
}

// bind requires that a term has a value.
func (b *branch) bind(t Term, value symbol, vars bindings) bool {
	if t.Kind == Variable && vars[t.Var] == anySymbol {
		vars[t.Var] = value
		return true
	}
	return b.require(b.evaluate(t, vars), Equal, value)
}

// results returns the relation that holds the results of an aggregating rule.
func (t *tableau) results(r *Rule) RelID { return RelID(len(t.keys) + r.ID) }

// applyRules adds the consequences of the rule instances that are new, and reports whether there
// were any.
func (b *branch) applyRules() bool {
	before := len(b.fired)
	instants := []instant{currentInstant}
	for _, t := range b.present {
		if !slices.Contains(instants, t.at) {
			instants = append(instants, t.at)
		}
	}
	for _, r := range b.forward {
		for _, at := range instants {
			b.join(r, 0, at, unbound(r), mix(mix(0, r.ID), int(at)))
		}
	}
	return len(b.fired) > before
}

// mix extends a hash. A collision only skips a rule instance, which is sound.
func mix(hash uint64, n int) uint64 { return (hash + uint64(n) + 1) * 0x9e3779b97f4a7c15 }

// join matches the positive premises of a rule from the given one on. Arguments with arithmetic are
// left to fire, because their variables may be bound later.
func (b *branch) join(r *Rule, premise int, at instant, vars bindings, hash uint64) {
	for premise < len(r.Body) && r.Body[premise].Kind != Positive {
		premise++
	}
	if premise == len(r.Body) {
		if !slices.Contains(b.fired, hash) && b.fire(r, at, vars) {
			b.fired = append(b.fired, hash)
		}
		return
	}
	a := r.Body[premise].Atom
	when := b.instantOf(a, at)
	for i, t := range b.present {
		if t.relation != a.Relation || t.at != when {
			continue
		}
		b.steps++
		if b.steps > maxTableauSteps {
			return
		}
		more, matches := slices.Clone(vars), true
		for column, arg := range a.Args {
			switch {
			case arg.Kind == Variable && more[arg.Var] == anySymbol:
				more[arg.Var] = t.args[column]
			case arg.Kind == Variable, arg.Kind == Constant:
				matches = matches && b.values.Equal(b.evaluate(arg, more), t.args[column])
			}
		}
		if matches {
			b.join(r, premise+1, at, more, mix(hash, i))
		}
	}
}

// fire adds the choice that a comparison of a rule instance fails, its head holds, or a negated
// tuple holds. It returns false if a positive premise is not yet known to hold.
func (b *branch) fire(r *Rule, at instant, vars bindings) bool {
	b.bindEqualities(r, vars)
	var comparisons, negations []step
	for i := range r.Body {
		switch l := &r.Body[i]; l.Kind {
		case Positive:
			if !b.holds(b.pattern(l.Atom, at, vars)) {
				return false
			}
		case Negative:
			pattern := b.pattern(l.Atom, at, vars)
			if b.holds(pattern) {
				return true
			}
			negations = append(negations, func(b *branch) bool { b.assert(pattern, nil); return true })
		default:
			left, right := b.sides(l, vars)
			if b.implies(left, negatedOps[l.Op], right) {
				return true
			}
			if !b.implies(left, l.Op, right) {
				comparisons = append(comparisons, func(b *branch) bool { return b.require(left, negatedOps[l.Op], right) })
			}
		}
	}
	values := make([]symbol, len(r.Head.Args))
	for i, h := range r.Head.Args {
		values[i] = b.evaluate(h.Term, vars)
	}
	head := func(b *branch) bool { return b.conclude(r, at, values) }
	b.choices = append(b.choices, slices.Concat(comparisons, []step{head}, negations))
	return true
}

// bindEqualities binds the variables that only an equality binds.
func (b *branch) bindEqualities(r *Rule, vars bindings) {
	for changed := true; changed; {
		changed = false
		for _, l := range r.Body {
			for _, pair := range [][2]Term{{l.Left, l.Right}, {l.Right, l.Left}} {
				if l.Kind != Comparison || l.Op != Equal || pair[0].Kind != Variable || vars[pair[0].Var] != anySymbol {
					continue
				}
				known := true
				pair[1].Variables(func(v VarID) { known = known && vars[v] != anySymbol })
				if known {
					vars[pair[0].Var], changed = b.evaluate(pair[1], vars), true
				}
			}
		}
	}
}

// conclude adds the head of a rule instance with the given values.
func (b *branch) conclude(r *Rule, at instant, values []symbol) bool {
	head := tuple{r.Head.Relation, at, slices.Clone(values)}
	if r.Aggregates() {
		for i, h := range r.Head.Args {
			if h.Aggregate != NoAggregate {
				head.args[i] = anySymbol
			}
		}
		result, _ := b.instantiate(tuple{b.results(r), at, head.args})
		head.args = result.args
	}
	b.instantiate(head)
	for i, h := range r.Head.Args {
		if (h.Aggregate == Min && !b.require(head.args[i], LessEqual, values[i])) ||
			(h.Aggregate == Max && !b.require(head.args[i], GreaterEqual, values[i])) ||
			(h.Aggregate == Count && !b.require(head.args[i], Greater, symbol{})) {
			return false
		}
	}
	return true
}
