package datalog

// ClockVariable returns the variable that a premise binds to the current time, if it is now(N, T).
func (p *Program) ClockVariable(l Literal) (time VarID, found bool) {
	if l.Kind != Positive || l.Atom.Relation != p.Now || l.Atom.At > 0 || l.Atom.Args[1].Kind != Variable {
		return 0, false
	}
	return l.Atom.Args[1].Var, true
}

// LastRound returns the last round in which a rule can fire, if a premise such as now(N, 4) or T <= 4
// limits it. Otherwise it returns 0.
func (p *Program) LastRound(r *Rule) int {
	for _, l := range r.Body {
		if l.Kind == Positive && l.Atom.Relation == p.Now && l.Atom.At == 0 && l.Atom.Args[1].Kind == Constant {
			return int(l.Atom.Args[1].Value.Number())
		}
		time, reads := p.ClockVariable(l)
		for _, test := range r.Body {
			if !reads || test.Kind != Comparison || test.Left.Kind != Variable || test.Left.Var != time || test.Right.Kind != Constant {
				continue
			}
			switch limit := int(test.Right.Value.Number()); test.Op {
			case Equal, LessEqual:
				return limit
			case Less:
				return limit - 1
			}
		}
	}
	return 0
}
