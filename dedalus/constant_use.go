package dedalus

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// ConstantUse is the purpose that the rules of a protocol suggest for a constant. It only guides searches and advice.
type ConstantUse int

// The uses. A constant that has several gets the last of them.
const (
	OtherUse    ConstantUse = iota // it selects a variant, or is an ordinary value
	SizeUse                        // it limits a variable or is added to one, like a window
	DurationUse                    // it is the length of a timer, or is combined with the clock, like a lease
)

// timeout is a constant that the rule of a relation uses as a duration, other than the period of `every`.
type timeout struct{ constant, relation string }

// TimesSafety reports whether a constant is a timeout or a lease on which a never invariant depends.
func (p *Program) TimesSafety(k Constant) bool {
	d := p.Datalog()
	if d.Never == datalog.NoRelation {
		return false
	}
	cone := d.Cone([]datalog.RelID{d.Never}, func(*datalog.Rule, *datalog.Literal) bool { return true })
	return slices.ContainsFunc(p.timeouts, func(t timeout) bool {
		id, _ := d.Lookup(t.relation)
		return t.constant == k.Name && id != datalog.NoRelation && cone[id]
	})
}

// noteUses records the uses of the constants in a clause, before they lose their names.
func (ld *loading) noteUses(c *ast.Clause, byName map[string]*ast.Constant) {
	if len(byName) == 0 || ld.OnlyObserves(c) {
		return
	}
	var times []string
	c.Atoms(func(a *ast.Atom, _ bool) {
		if (a.Name == ast.NowName || a.Name == ast.LocalTimeName) && len(a.Args) == 2 {
			times = append(times, a.Args[1].Name)
		}
	})
	note := func(isTimer, isPeriod bool, terms ...*ast.Expr) {
		var constants []*ast.Constant
		use := OtherUse
		for _, term := range terms {
			term.Variables(func(v *ast.Expr) {
				switch k := byName[v.Name]; {
				case k != nil && ld.Sees(v.Span, k):
					constants = append(constants, k)
				case slices.Contains(times, v.Name):
					use = DurationUse
				default:
					use = max(use, SizeUse)
				}
			})
		}
		if isTimer {
			use = DurationUse
		}
		for _, k := range constants {
			if ld.uses == nil {
				ld.uses = map[string]ConstantUse{}
			}
			ld.uses[k.Name] = max(ld.uses[k.Name], use)
			if use == DurationUse && !isPeriod {
				ld.timeouts = append(ld.timeouts, timeout{k.Name, c.Name})
			}
		}
	}
	if c.Timer != nil {
		note(true, false, c.Timer.After)
		note(true, true, c.Timer.Every)
	}
	for _, column := range c.Cols {
		note(false, false, column.Expr)
	}
	for _, l := range c.Body {
		switch {
		case l.Kind != datalog.Comparison:
		case l.Op == datalog.Equal, l.Op == datalog.NotEqual: // these compare a variable with an ordinary value
			note(false, false, l.Left)
			note(false, false, l.Right)
		default:
			note(false, false, l.Left, l.Right)
		}
	}
}
