package counter

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// Stop is the constant at which the guards of a program stop a [Sequence].
type Stop struct {
	Store    string // as in [Sequence]
	Constant string // "" if a guard has a literal number
	Limit    int64

	comparisons []datalog.Position // those with the constant
}

// Stops returns those of a program, in the order of its sequences.
func Stops(p *datalog.Program) (list []Stop) {
	p = p.WithoutFaults()
	for _, s := range Sequences(p) {
		stop := Stop{Store: s.Store, Constant: s.Constant, Limit: s.Limit}
		for position, definitions := range p.ComparedConstants {
			if slices.Contains(definitions, fmt.Sprint(s.Constant, "=", s.Limit)) {
				stop.comparisons = append(stop.comparisons, position)
			}
		}
		for _, c := range s.Counters {
			if l := c.Limit(); l != nil && stop.comparisons == nil {
				_, upper, _ := sides(*l)
				stop.Limit, stop.comparisons = upper.Value.Number(), []datalog.Position{l.Pos}
			}
		}
		if stop.comparisons != nil {
			list = append(list, stop)
		}
	}
	return list
}

// IsGuard reports whether a literal requires a value to stay below the limit.
func (s Stop) IsGuard(l datalog.Literal) bool {
	_, upper, ordered := sides(l)
	return ordered && upper == number(s.Limit) && slices.Contains(s.comparisons, l.Pos)
}

// Format writes a guard with the name of its constant, as in T < MaxTerm.
func (s Stop) Format(p *datalog.Program, r datalog.Rule, guard datalog.Literal) string {
	if s.Constant != "" {
		guard = s.replace(guard, datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(len(r.Vars))})
		r.Vars = append(slices.Clip(r.Vars), s.Constant)
	}
	return p.FormatLiteral(&r, guard)
}

// Move returns a program whose comparisons have another limit.
func (s Stop) Move(p *datalog.Program, limit int64) *datalog.Program {
	q := *p
	q.Rules = slices.Clone(p.Rules)
	for i, r := range p.Rules {
		q.Rules[i].Body = slices.Clone(r.Body)
		for k, l := range r.Body {
			if l.Kind == datalog.Comparison && slices.Contains(s.comparisons, l.Pos) {
				q.Rules[i].Body[k] = s.replace(l, number(limit))
			}
		}
	}
	return &q
}

// replace returns a comparison with a term instead of the limit.
func (s Stop) replace(l datalog.Literal, term datalog.Term) datalog.Literal {
	if l.Right == number(s.Limit) {
		l.Right = term
	} else if l.Left == number(s.Limit) {
		l.Left = term
	}
	return l
}

func number(n int64) datalog.Term { return datalog.Term{Kind: datalog.Constant, Value: datalog.Int(n)} }
