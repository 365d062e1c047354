package clause

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
)

// This file over-approximates all runs of any length, by the constants that each column can hold. It ignores
// negation, arithmetic and the correlation between columns. It tells the first round from the later ones,
// because only a restart lets boot meet stored state.

// The phases of a run.
const (
	first = iota
	later
	phases
)

// maxValues is the size beyond which a column can hold anything.
const maxValues = 32

// ruleWork is the work of applying a rule in each phase.
const ruleWork = 40

// values is the set of values of a column or a variable.
type values struct {
	all  bool
	list []datalog.Value
}

var anything = values{all: true}

func only(v datalog.Value) values { return values{list: []datalog.Value{v}} }

func (a values) empty() bool { return !a.all && len(a.list) == 0 }

// where keeps the values v for which `v op w` holds for some w in b.
func (a values) where(op datalog.CompareOp, b values) values {
	switch {
	case b.empty(), a.all && op == datalog.Equal:
		return b
	case a.all || b.all:
		return a
	}
	return values{list: slices.DeleteFunc(slices.Clone(a.list), func(v datalog.Value) bool {
		return !slices.ContainsFunc(b.list, func(w datalog.Value) bool { return op.Holds(v.Compare(w)) })
	})}
}

// add widens a set, and reports whether it has grown.
func (a *values) add(b values) (grew bool) {
	if a.all {
		return false
	}
	for _, v := range b.list {
		if !slices.Contains(a.list, v) {
			a.list = append(slices.Clip(a.list), v)
			grew = true
		}
	}
	if b.all || len(a.list) > maxValues {
		*a = anything
		return true
	}
	return grew
}

// analysis has the values of each column, by phase and relation. They are nil if the relation is empty.
type analysis struct {
	columns [phases][][]values
	grew    bool
}

// analyze reports for each rule whether it may fire in some run.
func analyze(ctx context.Context, p *datalog.Program, spec failure.Spec) (*analysis, []bool, error) {
	x := &analysis{}
	for phase := range x.columns {
		x.columns[phase] = make([][]values, len(p.Relations))
	}
	x.addGiven(p, spec)
	fires := make([]bool, len(p.Rules))
	for x.grew = true; x.grew && ctx.Err() == nil; {
		x.grew = false
		meter.Charge(ctx, ruleWork*meter.Work(len(p.Rules)))
		for i := range p.Rules {
			for phase := range phases {
				fires[i] = x.apply(&p.Rules[i], phase) || fires[i]
			}
		}
	}
	return x, fires, context.Cause(ctx)
}

// addGiven adds the tuples that no rule derives.
func (x *analysis) addGiven(p *datalog.Program, spec failure.Spec) {
	state := func(id datalog.RelID, args []datalog.Value, during ...int) {
		tuple := make([]values, len(args))
		for i, v := range args {
			tuple[i] = only(v)
		}
		for _, phase := range during {
			x.add(phase, id, tuple)
		}
	}
	for _, f := range p.Facts {
		if f.Time == 1 {
			state(f.Relation, f.Args, first)
		} else {
			state(f.Relation, f.Args, first, later) // a pause can make it meet the facts of time 1
		}
	}
	for _, f := range p.Lasting {
		state(f.Relation, f.Args, first, later)
	}
	for _, in := range p.Inputs {
		state(in.Relation, in.Args, first, later)
	}
	for id := range datalog.RelID(len(p.Relations)) {
		r := &p.Relations[id]
		unconstrained := p.BuiltIn(id) || r.Choice != nil || r.Name == p.LocalTime
		if !unconstrained || isExcluded(p, id, spec) {
			continue
		}
		tuple := slices.Repeat([]values{anything}, r.Arity())
		x.add(first, id, tuple)
		if id != p.Boot || spec.Restarts > 0 {
			x.add(later, id, tuple)
		}
	}
}

// isExcluded reports whether a built-in relation records a kind of fault that the failure model lacks.
func isExcluded(p *datalog.Program, id datalog.RelID, spec failure.Spec) bool {
	switch {
	case id == p.Crash:
		return spec.Crashes == 0
	case id == p.Outage:
		return spec.Restarts == 0
	}
	return p.Relations[id].Name == p.Paused && spec.Pauses == 0
}

func (x *analysis) add(phase int, id datalog.RelID, tuple []values) {
	columns := &x.columns[phase][id]
	if *columns == nil {
		*columns = make([]values, len(tuple))
		x.grew = true
	}
	for i, v := range tuple {
		x.grew = (*columns)[i].add(v) || x.grew
	}
}

// apply adds the head of a rule if its premises can hold in a phase, and reports whether they can.
func (x *analysis) apply(r *datalog.Rule, phase int) bool {
	b := binding(slices.Repeat([]values{anything}, len(r.Vars)))
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && !b.match(l.Atom, x.read(l.Atom, phase)) {
			return false
		}
	}
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison && !b.restrict(l.Left, l.Op, b.of(l.Right)) {
			return false
		}
	}
	head := make([]values, len(r.Head.Args))
	for i, a := range r.Head.Args {
		head[i] = b.of(a.Term)
		if a.Aggregate == datalog.Count || a.Aggregate == datalog.Sum {
			head[i] = anything
		}
	}
	if r.Timing != datalog.Deductive {
		phase = later
	}
	x.add(phase, r.Head.Relation, head)
	return true
}

// supplies reports whether each positive premise of a rule can match by itself, after its tests for equality with a constant.
func (x *analysis) supplies(r *datalog.Rule) bool {
	matches := func(a datalog.Atom, phase int) bool {
		b := binding(slices.Repeat([]values{anything}, len(r.Vars)))
		return b.match(a, x.read(a, phase)) && !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			selects := l.Kind == datalog.Comparison && (l.Op == datalog.Equal || l.Op == datalog.NotEqual)
			return selects && l.Right.Kind == datalog.Constant && !b.restrict(l.Left, l.Op, b.of(l.Right))
		})
	}
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !matches(l.Atom, first) && !matches(l.Atom, later)
	})
}

// read returns the columns that an atom sees in a phase.
func (x *analysis) read(a datalog.Atom, phase int) []values {
	if a.At > 0 {
		phase = min(a.At-1, later)
	}
	return x.columns[phase][a.Relation]
}

// binding has the values of a rule's variables.
type binding []values

func (b binding) of(t datalog.Term) values {
	switch t.Kind {
	case datalog.Variable:
		return b[t.Var]
	case datalog.Constant:
		return only(t.Value)
	}
	return anything
}

// restrict narrows a term to the values that satisfy a comparison, and reports whether any are left.
func (b binding) restrict(t datalog.Term, op datalog.CompareOp, to values) bool {
	left := b.of(t).where(op, to)
	if t.Kind == datalog.Variable {
		b[t.Var] = left
	}
	return !left.empty()
}

func (b binding) match(a datalog.Atom, columns []values) bool {
	for i, column := range columns {
		if !b.restrict(a.Args[i], datalog.Equal, column) {
			return false
		}
	}
	return columns != nil
}
