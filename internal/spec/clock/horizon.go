package clock

import "molly/dedalus/datalog"

// Forever is later than the end of any run.
const Forever = 1 << 30

// Horizon returns the time from which all rounds are alike to a rule. It is 0 if the rule does not read
// now, and above [Forever] if there is no such time.
func Horizon(p *datalog.Program, r *datalog.Rule) (horizon int) {
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison && l.Atom.Relation == p.Now {
			horizon = max(horizon, lastCompared(r, l.Atom.Args[1])+1)
		}
	}
	return horizon
}

// lastCompared returns the largest constant with which a rule compares the time t. If it uses t in
// another way, every round is different.
func lastCompared(r *datalog.Rule, t datalog.Term) int {
	if t.Kind == datalog.Expression {
		return Forever
	} else if t.Kind != datalog.Variable {
		return int(min(t.Value.Number(), Forever))
	}
	uses, last := 0, int64(0)
	r.EachVariable(func(v datalog.VarID) {
		if v == t.Var {
			uses++
		}
	})
	for _, l := range r.Body {
		constant := (l.Left == t && l.Right.Kind == datalog.Constant) || (l.Right == t && l.Left.Kind == datalog.Constant)
		if l.Kind == datalog.Comparison && constant {
			uses, last = uses-1, max(last, l.Left.Value.Number(), l.Right.Value.Number())
		}
	}
	if uses > 1 {
		return Forever
	}
	return int(min(last, Forever))
}
