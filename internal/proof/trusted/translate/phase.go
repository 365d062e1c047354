package translate

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/clock"
	"molly/internal/spec/linear"
)

// A phase stands in for the time from now inside remainders such as T % 3, which only need the time
// modulo their divisor. It counts from 1 like the time, and goes back by period after last.
type Phase struct {
	relation     datalog.RelID // has the tuple (0, value)
	Last, period int64
}

// withPhases rewrites each (T + C) % K, in which T comes from now, to read a phase instead. The time
// itself can then saturate, or be relative.
func withPhases(p *datalog.Program) (*datalog.Program, []Phase) {
	w := &phaseRewriter{program: *p}
	w.program.Relations, w.program.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	for i := range w.program.Rules {
		r := &w.program.Rules[i]
		r.Head.Args, r.Body = slices.Clone(r.Head.Args), slices.Clone(r.Body)
		for j, head := range r.Head.Args {
			r.Head.Args[j].Term = w.rewrite(r, head.Term)
		}
		for j, l := range r.Body {
			l.Left, l.Right, l.Atom.Args = w.rewrite(r, l.Left), w.rewrite(r, l.Right), slices.Clone(l.Atom.Args)
			for k, arg := range l.Atom.Args {
				l.Atom.Args[k] = w.rewrite(r, arg)
			}
			r.Body[j] = l
		}
	}
	if w.phases == nil {
		return p, nil
	}
	w.program.Strata, _ = datalog.Stratify(len(w.program.Relations), w.program.Dependencies()) // no rule derives a phase
	return &w.program, w.phases
}

type phaseRewriter struct {
	program datalog.Program
	phases  []Phase
}

// rewrite returns a term of r with phases, and appends the premises that bind them.
func (w *phaseRewriter) rewrite(r *datalog.Rule, term datalog.Term) datalog.Term {
	if term.Kind != datalog.Expression {
		return term
	}
	term.Left, term.Right = new(w.rewrite(r, *term.Left)), new(w.rewrite(r, *term.Right))
	period, fixed := linear.Constant(r, *term.Right)
	if term.Op != datalog.Rem || !fixed || period < 1 || period >= MaxTime {
		return term
	}
	sum := linearForm(r, *term.Left)
	if sum == nil || len(sum.Factors) != 1 || !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		time, reads := clock.Variable(&w.program, l)
		return reads && sum.Factors[time] == 1
	}) {
		return term
	}
	// The remainder of a negative number is negative, so the cycle begins once the sum is positive.
	relation := w.phase(max(-sum.Constant, 0)+period, period)
	value := datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(len(r.Vars))}
	r.Vars = append(slices.Clip(r.Vars), fmt.Sprint("Phase", len(r.Vars)))
	atom := datalog.Atom{Relation: relation, Args: []datalog.Term{integer(0), value}}
	r.Body = append(r.Body, datalog.Literal{Kind: datalog.Positive, Atom: atom})
	term.Left = &datalog.Term{Kind: datalog.Expression, Op: datalog.Add, Left: &value, Right: new(integer(sum.Constant))}
	return term
}

func integer(n int64) datalog.Term {
	return datalog.Term{Kind: datalog.Constant, Value: datalog.Int(n)}
}

// phase returns the relation of a phase, which it adds if necessary.
func (w *phaseRewriter) phase(last, period int64) datalog.RelID {
	name := fmt.Sprintf("now.phase.%d.%d", last, period)
	id, known := w.program.Lookup(name)
	if !known {
		id = datalog.RelID(len(w.program.Relations))
		types := []datalog.Type{datalog.Integer, datalog.Integer}
		w.program.Relations = append(w.program.Relations, datalog.Relation{Name: name, For: "now", Types: types})
		w.phases = append(w.phases, Phase{id, last, period})
	}
	return id
}

// phaseInputs returns the tuples of the phases in this round, and advances them.
func (s *System) phaseInputs() (list []eval.Conditional) {
	for _, p := range s.Phases {
		first := p.Last - p.period + 1 // of the cycle
		name := func(value int64) string {
			if value < first {
				return fmt.Sprintf("[time = %d]", value)
			}
			return fmt.Sprintf("[time %% %d = %d, time >= %d]", p.period, value%p.period, max(value, 2))
		}
		has := func(value int64) circuit.Lit {
			if value == 1 { // latches are initially false
				return s.Circuit.Or(s.at(1), s.Get(name(1)))
			}
			return s.Get(name(value))
		}
		for value := int64(1); value <= p.Last; value++ {
			next := has(value - 1)
			if value == first {
				next = s.Circuit.Or(next, has(p.Last))
			}
			s.set(name(value), next)
			list = append(list, eval.Conditional{Relation: p.relation, Args: []datalog.Value{datalog.Int(0), datalog.Int(value)}, Lit: has(value)})
		}
	}
	return list
}
