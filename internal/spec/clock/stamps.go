package clock

import (
	"slices"

	"molly/dedalus/datalog"
)

// Column is a column of a relation.
type Column struct {
	Relation datalog.RelID
	Index    int
}

// Stamps are the columns that hold times, in a program whose rules only copy and compare them, as
// those of a FIFO queue do. Two states then have the same future if their times have the same order.
type Stamps struct {
	Columns map[Column]bool
	// Fixed is the last time that the program names. Up to it, the values matter too.
	Fixed int
}

// StampsOf examines the rules of some relations. The result is zero if one calculates with a time.
func StampsOf(p *datalog.Program, relevant []bool) Stamps {
	s := Stamps{Columns: map[Column]bool{{p.Now, 1}: true}}
	for known := 0; known < len(s.Columns); {
		known = len(s.Columns)
		for i, r := range p.Rules {
			if relevant[r.Head.Relation] && !s.addRule(&p.Rules[i]) {
				return Stamps{}
			}
		}
	}
	given := slices.Concat(p.Facts, p.Lasting)
	for _, in := range p.Inputs {
		given = append(given, datalog.Fact{Relation: in.Relation, Args: in.Args})
	}
	for _, f := range given {
		for i, v := range f.Args {
			if s.Columns[Column{f.Relation, i}] {
				s.fix(v.Number())
			}
		}
	}
	return s
}

func (s *Stamps) fix(time int64) { s.Fixed = max(s.Fixed, int(min(time, Forever))) }

// addRule adds the columns that a rule connects with the known ones. It reports false if the rule
// uses more than their order.
func (s *Stamps) addRule(r *datalog.Rule) (ordinal bool) {
	f := &stampFlow{stamps: s, variables: map[datalog.VarID]bool{}}
	for known := -1; known < len(f.variables); {
		known = len(f.variables)
		for _, l := range r.Body {
			f.premise(l)
		}
		for i, a := range r.Head.Args {
			f.result(Column{r.Head.Relation, i}, a.Term, a.Aggregate)
		}
	}
	return !f.calculates
}

// stampFlow finds the variables of a rule that hold times.
type stampFlow struct {
	stamps     *Stamps
	variables  map[datalog.VarID]bool
	calculates bool
}

func (f *stampFlow) premise(l datalog.Literal) {
	if l.Kind != datalog.Comparison {
		f.stamps.fix(int64(l.Atom.At))
		for i, t := range l.Atom.Args {
			f.argument(Column{l.Atom.Relation, i}, t)
		}
	} else if f.hasTime(l.Left) || f.hasTime(l.Right) {
		f.mark(l.Left)
		f.mark(l.Right)
	}
}

func (f *stampFlow) result(c Column, t datalog.Term, aggregate datalog.Aggregate) {
	f.argument(c, t)
	copies := aggregate == datalog.NoAggregate || aggregate == datalog.Min || aggregate == datalog.Max
	if f.stamps.Columns[c] && !copies {
		f.calculates = true
	}
}

func (f *stampFlow) argument(c Column, t datalog.Term) {
	if f.stamps.Columns[c] || f.hasTime(t) {
		f.stamps.Columns[c] = true
		f.mark(t)
	}
}

func (f *stampFlow) hasTime(t datalog.Term) (found bool) {
	t.Variables(func(v datalog.VarID) { found = found || f.variables[v] })
	return found
}

func (f *stampFlow) mark(t datalog.Term) {
	switch t.Kind {
	case datalog.Variable:
		f.variables[t.Var] = true
	case datalog.Constant:
		f.stamps.fix(t.Value.Number())
	case datalog.Expression:
		f.calculates = true
	}
}
