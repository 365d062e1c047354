package datalog

import (
	"slices"

	"molly/dedalus/datalog/internal/difference"
)

// A tableau shows that premises hold together in no state, of any size and with any values. It
// tries to build such a state from symbolic tuples:
//
//   - A tuple of an unfolded relation needs the premises of one of its rules (tableau_rules.go).
//   - Tuples that match the premises of an observer rule derive its head.
//   - Tuples with the same key are equal.
//
// All other relations are free. A branch closes if its comparisons contradict each other or a
// negated tuple holds. The method is sound but incomplete: a branch stays open if the budget runs
// out, or if closing it needs induction or arithmetic beyond differences.
type tableau struct {
	*theory
	unfolded []bool  // by relation
	keys     [][]int // by relation; nil if it has none
	forward  []*Rule // the observer rules that can close a branch
	steps    int
	instants int
	absolute map[[2]int]instant // by reading instant and absolute time
}

// The budget of one refutation.
const (
	maxTableauSteps     = 2000
	maxTableauVariables = difference.MaxVariables / 4
	maxTableauTuples    = 64
)

// An instant stands for some round. Nothing relates the tuples of different instants.
type instant int

const currentInstant instant = 0

// A symbol is an unknown value. Strings are mapped to integers in the same order.
type symbol = difference.Term

// anySymbol is a wildcard in a pattern, or an unbound variable.
var anySymbol = symbol{Variable: -1}

// A tuple is symbolic. Besides the program's relations there is one for the results of each
// aggregating rule, and one for each arithmetic operator, so keys make both kinds functions.
type tuple struct {
	relation RelID
	at       instant
	args     []symbol
}

// A step extends a branch, and returns false if that closes it.
type step func(*branch) bool

// A branch is a partial state.
type branch struct {
	*tableau
	values   difference.System
	distinct [][2]symbol
	present  []tuple
	absent   []tuple  // patterns
	choices  [][]step // one step of each must be taken
	fired    []uint64 // hashes of the rule instances that have been applied
}

func (b *branch) clone() *branch {
	return &branch{
		b.tableau, b.values.Clone(), slices.Clip(b.distinct), slices.Clip(b.present),
		slices.Clip(b.absent), slices.Clone(b.choices), slices.Clip(b.fired),
	}
}

// refutes reports whether every branch that begins with a step closes.
func (t *tableau) refutes(first step) bool {
	t.steps, t.instants, t.absolute = 0, 1, map[[2]int]instant{}
	b := &branch{tableau: t, values: difference.New()}
	closed := !first(b) || b.closes()
	return closed && t.steps <= maxTableauSteps
}

func (b *branch) closes() bool {
	for {
		b.steps++
		if b.steps > maxTableauSteps || len(b.present) > maxTableauTuples {
			return false
		}
		if !b.propagate() {
			return true
		}
		// Forced steps come first, and rules are applied before a split so that it is done once.
		i := slices.IndexFunc(b.choices, func(steps []step) bool { return len(steps) < 2 })
		if i < 0 && b.applyRules() {
			continue
		}
		if len(b.choices) == 0 {
			return false
		}
		i = max(i, 0)
		steps := b.choices[i]
		b.choices = slices.Delete(b.choices, i, i+1)
		if len(steps) != 1 {
			return !slices.ContainsFunc(steps, func(s step) bool {
				c := b.clone()
				return s(c) && !c.closes()
			})
		}
		if !steps[0](b) {
			return true
		}
	}
}

// propagate applies keys and disequalities until nothing changes, and checks the negations.
func (b *branch) propagate() bool {
	for changed := true; changed; {
		changed = false
		for i, t := range b.present {
			key := b.key(t.relation)
			for _, u := range b.present[:i] {
				if key == nil || u.relation != t.relation || u.at != t.at || b.matches(t, u) ||
					slices.ContainsFunc(key, func(c int) bool { return !b.values.Equal(t.args[c], u.args[c]) }) {
					continue
				}
				changed = true
				if !b.unify(t.args, u.args) {
					return false
				}
			}
		}
		for _, pair := range b.distinct {
			for _, p := range [][2]symbol{pair, {pair[1], pair[0]}} {
				if b.values.AtMost(p[0], p[1]) && !b.values.Less(p[0], p[1]) {
					changed = true
					if !b.values.RequireLess(p[0], p[1]) {
						return false
					}
				}
			}
			// Offsets can make the bounds grow for a long time.
			b.steps++
			if b.steps > maxTableauSteps {
				return true
			}
		}
	}
	return !slices.ContainsFunc(b.absent, b.holds)
}

func (t *tableau) key(r RelID) []int {
	switch {
	case r < 0:
		return []int{0, 1} // the operands
	case int(r) < len(t.keys):
		return t.keys[r]
	}
	return t.groups[int(r)-len(t.keys)]
}

// matches reports whether a tuple necessarily matches a pattern.
func (b *branch) matches(pattern, t tuple) bool {
	return pattern.relation == t.relation && pattern.at == t.at &&
		slices.EqualFunc(pattern.args, t.args, func(p, v symbol) bool { return p == anySymbol || b.values.Equal(p, v) })
}

func (b *branch) holds(pattern tuple) bool {
	return slices.ContainsFunc(b.present, func(t tuple) bool { return b.matches(pattern, t) })
}

// instantiate returns a tuple that matches a pattern, and whether it had to add one.
func (b *branch) instantiate(pattern tuple) (t tuple, added bool) {
	if i := slices.IndexFunc(b.present, func(t tuple) bool { return b.matches(pattern, t) }); i >= 0 {
		return b.present[i], false
	}
	t = tuple{pattern.relation, pattern.at, slices.Clone(pattern.args)}
	for i, v := range t.args {
		if v == anySymbol {
			t.args[i] = b.fresh()
		}
	}
	b.present = append(b.present, t)
	return t, true
}

// fresh returns an unconstrained symbol. If there are too many, the refutation fails.
func (b *branch) fresh() symbol {
	if b.values.Variables() >= maxTableauVariables {
		b.steps = maxTableauSteps + 1
		return symbol{}
	}
	return b.values.Fresh()
}

func (b *branch) unify(left, right []symbol) bool {
	for i, v := range left {
		if !b.require(v, Equal, right[i]) {
			return false
		}
	}
	return true
}

// require adds a comparison, and returns false if that closes the branch.
func (b *branch) require(left symbol, op CompareOp, right symbol) bool {
	switch op {
	case Equal:
		return b.values.RequireAtMost(left, right) && b.values.RequireAtMost(right, left)
	case NotEqual:
		b.distinct = append(b.distinct, [2]symbol{left, right})
		return !b.values.Equal(left, right)
	case Less:
		return b.values.RequireLess(left, right)
	case LessEqual:
		return b.values.RequireAtMost(left, right)
	case Greater:
		return b.values.RequireLess(right, left)
	}
	return b.values.RequireAtMost(right, left)
}

// implies reports whether a comparison is known to hold.
func (b *branch) implies(left symbol, op CompareOp, right symbol) bool {
	switch op {
	case Equal:
		return b.values.Equal(left, right)
	case NotEqual:
		return b.values.Less(left, right) || b.values.Less(right, left) ||
			slices.Contains(b.distinct, [2]symbol{left, right}) || slices.Contains(b.distinct, [2]symbol{right, left})
	case Less:
		return b.values.Less(left, right)
	case LessEqual:
		return b.values.AtMost(left, right)
	case Greater:
		return b.values.Less(right, left)
	}
	return b.values.AtMost(right, left)
}

var negatedOps = [...]CompareOp{
	Equal: NotEqual, NotEqual: Equal, Less: GreaterEqual, LessEqual: Greater, Greater: LessEqual, GreaterEqual: Less,
}

// bindings holds the symbols of a rule's variables.
type bindings []symbol

func unbound(r *Rule) bindings { return slices.Repeat([]symbol{anySymbol}, len(r.Vars)) }

// evaluate returns the symbol of a term, and binds its unbound variables to fresh symbols.
func (b *branch) evaluate(t Term, vars bindings) symbol {
	switch t.Kind {
	case Wildcard:
		return anySymbol
	case Variable:
		if vars[t.Var] == anySymbol {
			vars[t.Var] = b.fresh()
		}
		return vars[t.Var]
	case Constant:
		return b.offset(symbol{}, b.number(t.Value))
	}
	left, right := b.evaluate(*t.Left, vars), b.evaluate(*t.Right, vars)
	switch {
	case t.Op == Add && left.Variable == 0:
		return b.offset(right, left.Offset)
	case t.Op == Add && right.Variable == 0:
		return b.offset(left, right.Offset)
	case t.Op == Sub && right.Variable == 0:
		return b.offset(left, -right.Offset)
	}
	result, _ := b.instantiate(tuple{-RelID(t.Op), currentInstant, []symbol{left, right, anySymbol}})
	return result.args[2]
}

// offset returns v + n, or an unknown value if n is out of range.
func (b *branch) offset(v symbol, n int64) symbol {
	const limit = difference.MaxOffset
	v.Offset += n
	if n < -limit || n > limit || v.Offset < -limit || v.Offset > limit {
		return b.fresh()
	}
	return v
}

// sides evaluates a comparison. It rewrites X − Y < c to X < Y + c, which is a difference.
func (b *branch) sides(l *Literal, vars bindings) (left, right symbol) {
	if l.Left.Kind == Expression && l.Left.Op == Sub && l.Right.Kind == Constant {
		return b.evaluate(*l.Left.Left, vars), b.offset(b.evaluate(*l.Left.Right, vars), b.number(l.Right.Value))
	}
	return b.evaluate(l.Left, vars), b.evaluate(l.Right, vars)
}

// pattern evaluates a premise of a rule that fires at an instant.
func (b *branch) pattern(a Atom, at instant, vars bindings) tuple {
	t := tuple{a.Relation, b.instantOf(a, at), make([]symbol, len(a.Args))}
	for i, arg := range a.Args {
		t.args[i] = b.evaluate(arg, vars)
	}
	return t
}

func (t *tableau) instantOf(a Atom, at instant) instant {
	if a.At == 0 {
		return at
	}
	key := [2]int{int(at), a.At}
	if _, known := t.absolute[key]; !known {
		t.absolute[key] = t.newInstant()
	}
	return t.absolute[key]
}

func (t *tableau) newInstant() instant {
	t.instants++
	return instant(t.instants - 1)
}
