package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
)

const (
	// MaxTime limits the times and timer values that get a latch of their own.
	MaxTime = linear.Limit
	// Saturation hides the overflow of a timer. Within these limits, a timer needs more than
	// 2^40 increments to overflow.
	maxIncrement, maxSaturated = 1 << 20, 1 << 40
)

// Timer is a set of columns in which all values of at least bound are equivalent, so that the state
// saturates at bound. Rules may copy the values, add constants, take minima and maxima, and compare
// them with constants below bound.
//
// Rules may also compare or join two columns. That is exact unless both hold a value of at least
// bound in the same round, which the proof must then rule out.
type Timer struct {
	Columns  []Column
	Bound    int64
	Least    int64 // one more than the largest constant compared
	Compared [][2]Column
	ofClock  bool       // it has built-in times, which unlike other values cannot be enumerated instead
	Relative *Deadlines // if set, times are relative to the clock, which stops at bound
}

// newTimer returns the timer of all columns to which the sources' values flow. If a rule uses such
// a value in a way that saturation would change, it returns that rule instead.
func newTimer(p *datalog.Program, sources []Column) (*Timer, *datalog.Rule) {
	t := &Timer{Columns: slices.Clone(sources), Least: 1}
	t.ofClock = slices.ContainsFunc(sources, func(c Column) bool { return p.BuiltIn(c.Relation) })
	for known := 0; known < len(t.Columns); {
		known = len(t.Columns)
		for i := range p.Rules {
			if r := &p.Rules[i]; !t.admitRule(r) {
				return nil, r
			}
		}
	}
	t.Bound = t.Least
	return t, nil
}

// Has reports whether a column holds values of the timer.
func (t *Timer) Has(c Column) bool { return slices.Contains(t.Columns, c) }

func (t *Timer) compare(a, b Column) {
	if pair := [2]Column{a, b}; (t.Has(a) || t.Has(b)) && !slices.Contains(t.Compared, pair) {
		t.Compared = append(t.Compared, pair)
	}
}

// admitConstant reports whether a term is a small constant, and if so raises t.Least above it.
func (t *Timer) admitConstant(r *datalog.Rule, term datalog.Term) bool {
	n, ok := linear.Constant(r, term)
	ok = ok && n < MaxTime
	if ok {
		t.Least = max(t.Least, n+1)
	}
	return ok
}

func (t *Timer) admitRule(r *datalog.Rule) bool {
	sums := aggregates(r, datalog.Sum)
	for _, l := range r.Body {
		for i, term := range l.Atom.Args {
			c := Column{l.Atom.Relation, i}
			if !t.Has(c) {
				continue
			}
			positive := l.Kind == datalog.Positive
			if positive && sums {
				return false // saturation merges bindings that a sum adds separately
			}
			switch term.Kind {
			case datalog.Wildcard:
			case datalog.Variable:
				sources := occurrences(r, term.Var, datalog.Positive)
				if len(sources) == 0 || (positive && !t.admitVariable(r, term.Var, c)) {
					return false
				}
				if !positive {
					t.compare(c, sources[0])
				}
			default:
				if !t.admitConstant(r, term) {
					return false
				}
			}
		}
	}
	return true
}

// admitVariable reports whether saturation leaves a rule's uses of a timer value unchanged. Any use of a time is
// exact if the rule itself requires a time below the bound.
func (t *Timer) admitVariable(r *datalog.Rule, v datalog.VarID, source Column) bool {
	if t.admitBody(r, v, source) && t.admitHead(r, v) {
		return true
	}
	limit, limited := upperLimits(r)[v]
	if limited && t.ofClock {
		t.Least = max(t.Least, limit+1)
	}
	return limited && t.ofClock
}

// admitBody reports whether a rule's body uses v, which holds a timer value, only in supported ways.
func (t *Timer) admitBody(r *datalog.Rule, v datalog.VarID, source Column) bool {
	joined := append(occurrences(r, v, datalog.Positive), occurrences(r, v, datalog.Negative)...)
	for i, other := range joined {
		if i != slices.Index(joined, source) {
			t.compare(source, other)
		}
	}
	computes := func(term datalog.Term) bool { return term.Kind == datalog.Expression && Mentions(term, v) }
	for _, l := range r.Body {
		if slices.ContainsFunc(l.Atom.Args, computes) || computes(l.Left) || computes(l.Right) {
			return false
		}
		if l.Kind != datalog.Comparison || (!Mentions(l.Left, v) && !Mentions(l.Right, v)) {
			continue
		}
		other := l.Left
		if Mentions(other, v) {
			other = l.Right
		}
		if sources := occurrences(r, other.Var, datalog.Positive); other.Kind == datalog.Variable && len(sources) > 0 {
			t.compare(source, sources[0])
		} else if !t.admitConstant(r, other) {
			return false
		}
	}
	return true
}

// admitHead adds the head columns that receive v to the timer. It reports false if unsupported.
func (t *Timer) admitHead(r *datalog.Rule, v datalog.VarID) bool {
	for i, head := range r.Head.Args {
		if !Mentions(head.Term, v) {
			continue
		}
		extreme := head.Aggregate == datalog.Min || head.Aggregate == datalog.Max
		if (r.Aggregates() && !extreme) || (head.Term.Kind == datalog.Expression && !increments(r, head.Term)) {
			return false
		}
		if c := (Column{r.Head.Relation, i}); !t.Has(c) {
			t.Columns = append(t.Columns, c)
		}
	}
	return true
}

// increments reports whether an expression adds a small non-negative constant to a variable.
func increments(r *datalog.Rule, term datalog.Term) bool {
	variable, step := term.Left, term.Right
	if variable.Kind != datalog.Variable {
		variable, step = step, variable
	}
	n, ok := linear.Constant(r, *step)
	return term.Op == datalog.Add && variable.Kind == datalog.Variable && ok && 0 <= n && n <= maxIncrement
}
