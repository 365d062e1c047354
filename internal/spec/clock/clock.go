// Package clock finds how rules depend on the current time.
package clock

import "molly/dedalus/datalog"

// Variable returns the variable that a premise binds to the current time, if it is now(N, T).
func Variable(p *datalog.Program, l datalog.Literal) (_ datalog.VarID, found bool) {
	time, found := read(p, l)
	return time.Var, found && time.Kind == datalog.Variable
}

// read returns the second argument of a premise now(N, T).
func read(p *datalog.Program, l datalog.Literal) (time datalog.Term, found bool) {
	if l.Kind != datalog.Positive || l.Atom.Relation != p.Now || l.Atom.At > 0 {
		return time, false
	}
	return l.Atom.Args[1], true
}

// LastRound returns the last round in which a rule can fire, if a premise such as now(N, 4) or T <= 4
// limits it. Otherwise it returns 0.
func LastRound(p *datalog.Program, r *datalog.Rule) int {
	for _, l := range r.Body {
		time, found := read(p, l)
		if !found {
			continue
		}
		if time.Kind == datalog.Constant {
			return int(time.Value.Number())
		}
		for _, test := range r.Body {
			if test.Kind != datalog.Comparison || test.Left != time || test.Right.Kind != datalog.Constant {
				continue
			}
			switch limit := int(test.Right.Value.Number()); test.Op {
			case datalog.Equal, datalog.LessEqual:
				return limit
			case datalog.Less:
				return limit - 1
			}
		}
	}
	return 0
}
