package naive

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
)

// A rule instance is evaluated in three steps.
//
//  1. Each positive atom takes a tuple that matches its variables, constants and wildcards.
//  2. Equalities bind the remaining variables.
//  3. The other literals must hold: comparisons, negated atoms, and the computed columns of
//     positive atoms. One that uses an overflowed value is undecided. If none is false but some
//     value overflowed, the instance is an [Overflow] and derives nothing.
//
// A division by zero counts as an overflow.

// Instance is a rule instance, identified by the tuples of its positive atoms.
type Instance struct {
	Rule     *datalog.Rule
	Premises []Tuple // in the order of the body
	binding  binding
}

// Work measures and limits the cost of finding instances.
type Work struct {
	Looked, Held          int // tuples read; peak number of instances
	MaxLooked, MaxHolding int
	Context               context.Context // cancels the work; may be nil
}

// TooLarge reports whether a limit was exceeded or the context has ended, leaving results
// incomplete.
func (w *Work) TooLarge() bool {
	if w.Looked > w.MaxLooked || w.Held > w.MaxHolding {
		return true
	}
	return w.Context != nil && w.Context.Err() != nil
}

// Instances returns the instances of a rule by steps 1 and 2: every choice of tuples
// for its positive atoms, where read gives the tuples that an atom sees. It returns nil at a
// limit, so the caller must check [Work.TooLarge].
func Instances(rule *datalog.Rule, read func(datalog.Atom) []Tuple, w *Work) []Instance {
	for i := range rule.Body {
		if l := &rule.Body[i]; l.Kind == datalog.Positive && len(read(l.Atom)) == 0 {
			return nil
		}
	}
	// choices holds every consistent choice of tuples for the positive atoms so far.
	choices := []Instance{{Rule: rule, binding: make(binding, len(rule.Vars))}}
	for _, l := range rule.Body {
		if l.Kind != datalog.Positive {
			continue
		}
		var longer []Instance
		tuples := read(l.Atom)
		for _, c := range choices {
			for _, t := range tuples {
				w.Looked++
				if b, ok := match(l.Atom, t, c.binding); ok {
					premises := append(slices.Clip(c.Premises), t)
					longer = append(longer, Instance{rule, premises, b})
				}
			}
			w.Held = max(w.Held, len(longer))
			if w.TooLarge() {
				return nil
			}
		}
		choices = longer
	}
	for i := range choices {
		choices[i].binding = bindEqualities(rule, choices[i].binding)
	}
	return choices
}

// Head returns the columns of the rule's head; an aggregate's column holds the
// value to be aggregated.
func (i Instance) Head() []datalog.Value {
	args := make([]datalog.Value, len(i.Rule.Head.Args))
	for column, a := range i.Rule.Head.Args {
		args[column], _ = i.binding.eval(a.Term)
	}
	return args
}

// Place returns the rule's location, which is the sender of its message.
func (i Instance) Place() datalog.Value {
	v, _ := i.binding.eval(*i.Rule.Location)
	return v
}

// match extends a binding so that the atom's variables, constants and wildcards
// agree with a tuple. Expressions come later.
func match(a datalog.Atom, t Tuple, b binding) (binding, bool) {
	for i, arg := range a.Args { // reject most tuples before copying the binding
		if arg.Kind == datalog.Constant && arg.Value != t.Args[i] {
			return nil, false
		}
		bound := arg.Kind == datalog.Variable && b[arg.Var].status != unbound
		if bound && b[arg.Var].value != t.Args[i] {
			return nil, false
		}
	}
	b = slices.Clone(b)
	for i, arg := range a.Args {
		if arg.Kind != datalog.Variable {
			continue
		}
		if b[arg.Var].status == unbound {
			b[arg.Var] = assigned{t.Args[i], known}
		} else if b[arg.Var].value != t.Args[i] { // the atom repeats the variable
			return nil, false
		}
	}
	return b, true
}

// bindEqualities binds the remaining variables through chains of equalities. A variable is poison
// only if no equality gives it a value, so values propagate to a fixpoint before poison does.
func bindEqualities(rule *datalog.Rule, b binding) binding {
	for _, wanted := range []status{known, poison} {
		for changed := true; changed; {
			changed = false
			for i := range rule.Body {
				l := &rule.Body[i]
				if l.Kind != datalog.Comparison || l.Op != datalog.Equal {
					continue
				}
				for _, side := range [][2]datalog.Term{{l.Left, l.Right}, {l.Right, l.Left}} {
					x := side[0]
					if x.Kind != datalog.Variable || b[x.Var].status != unbound {
						continue
					}
					if v, s := b.eval(side[1]); s == wanted {
						b[x.Var] = assigned{v, s}
						changed = true
					}
				}
			}
		}
	}
	return b
}

// Judgement is the result of evaluating a rule body under a binding.
type Judgement uint8

// The judgements: some literal fails; all hold; the decided ones hold, but some value
// overflowed or the rule aborts.
const (
	Fails Judgement = iota
	Holds
	Overflowed
)

// A Pattern holds the columns of a negated atom. The zero Value matches anything.
type Pattern []datalog.Value

// Matches reports whether a tuple matches the pattern.
func (p Pattern) Matches(t Tuple) bool {
	for i, v := range p {
		if v != (datalog.Value{}) && v != t.Args[i] {
			return false
		}
	}
	return true
}

// Judge performs step 3, evaluating the literals that the choice of premises left open. For
// a negated atom it calls present, which reports whether some tuple certainly matches.
func (i Instance) Judge(present func(datalog.Atom, Pattern) bool) Judgement {
	poisoned := false
	// value evaluates a term, and returns false if it has no value.
	value := func(t datalog.Term) (datalog.Value, bool) {
		v, s := i.binding.eval(t)
		poisoned = poisoned || s == poison
		return v, s == known
	}
	for _, a := range i.Rule.Head.Args {
		value(a.Term) // only to detect an overflow
	}
	positive := 0
	for _, l := range i.Rule.Body {
		switch l.Kind {
		case datalog.Positive:
			premise := i.Premises[positive]
			positive++
			for column, arg := range l.Atom.Args {
				if arg.Kind != datalog.Expression {
					continue
				}
				if v, ok := value(arg); ok && v != premise.Args[column] {
					return Fails
				}
			}
		case datalog.Negative:
			if p, ok := pattern(l.Atom, value); ok && present(l.Atom, p) {
				return Fails
			}
		case datalog.Comparison:
			left, ok1 := value(l.Left)
			right, ok2 := value(l.Right)
			if ok1 && ok2 && !l.Op.Holds(left.Compare(right)) {
				return Fails
			}
		}
	}
	// An overflow counts only if no literal is false, so a guard works anywhere in the body.
	if poisoned || i.Rule.Aborts {
		return Overflowed
	}
	return Holds
}

// pattern evaluates the columns of a negated atom. It returns false if one has no value.
func pattern(a datalog.Atom, value func(datalog.Term) (datalog.Value, bool)) (Pattern, bool) {
	p := make(Pattern, len(a.Args))
	for i, arg := range a.Args {
		if arg.Kind == datalog.Wildcard {
			continue
		}
		v, ok := value(arg)
		if !ok {
			return nil, false
		}
		p[i] = v
	}
	return p, true
}
