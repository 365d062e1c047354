package translate

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/linear"
	"molly/internal/spec/obstacle"
)

// If rules only copy some integers, add constants to them and compare them, then only their order and their
// small differences matter. Deadlines (deadline.go) and ranks (ranks.go) both rely on that. This file checks it,
// and finds the columns that hold such values.

// shift records that a rule adds a constant to the values of one column. The result goes to
// another column, or is only compared.
type shift struct {
	from      Column
	by        int64
	to        *Column
	deductive bool // the result can be shifted again in the same round
	pos       datalog.Position
}

// shiftAnalysis has the columns that exchange values with one column, and the uses of those values.
type shiftAnalysis struct {
	program  *datalog.Program
	columns  []Column // the given one is first
	shifts   []shift
	floor    int64 // at least the largest constant that a value meets
	lowest   int64 // at most the smallest value of a fact
	ordered  bool  // rules can distinguish two stored values, other than by comparing them with now
	obstacle error // why the exact values matter, or nil

	// The state of the current rule.
	inexact bool                    // it uses a value in an unsupported way
	limits  map[datalog.VarID]int64 // the variables that count as plain integers; see [upperLimits]
}

func analyzeShifts(p *datalog.Program, first Column) *shiftAnalysis {
	a := &shiftAnalysis{program: p, columns: []Column{first}}
	for known := 0; known < len(a.columns); {
		known, a.shifts = len(a.columns), nil
		for i := range p.Rules {
			a.rule(&p.Rules[i])
		}
	}
	for _, c := range a.columns[1:] {
		a.checkColumn(c)
	}
	stated := slices.Concat(p.Facts, p.Lasting)
	for _, in := range p.Inputs {
		stated = append(stated, datalog.Fact{Relation: in.Relation, Args: in.Args})
	}
	for _, f := range stated {
		for i, v := range f.Args {
			if a.has(Column{f.Relation, i}) {
				a.floor = max(a.floor, min(v.Number(), MaxTime))
				a.lowest = min(a.lowest, v.Number())
			}
		}
	}
	return a
}

func (a *shiftAnalysis) has(c Column) bool { return slices.Contains(a.columns, c) }

func (a *shiftAnalysis) refuse(err error) {
	if a.obstacle == nil {
		a.obstacle = err
	}
}

// checkColumn refuses the uses of a column that no rule shows.
func (a *shiftAnalysis) checkColumn(c Column) {
	p := a.program
	isProperty := c.Relation == p.Pre || c.Relation == p.Post
	switch {
	case p.BuiltIn(c.Relation):
		a.refuse(obstacle.MeetTimes.In(p.SourceName(c.Relation)))
	case limitsEachTuple(p.Relations[c.Relation].Choice):
		a.refuse(obstacle.LimitedUses.In(p.SourceName(c.Relation)))
	case isProperty && !(a.has(Column{p.Pre, c.Index}) && a.has(Column{p.Post, c.Index})):
		a.refuse(obstacle.PreOrPostOnly.New())
	}
}

// limitsEachTuple reports whether a may rule counts the uses of each tuple. The count would need a
// name for the tuple that lasts longer than a round, and relative times do not provide one.
func limitsEachTuple(c *datalog.ChoicePoint) bool {
	return c != nil && c.Optional && !c.Fault.IsDeclared() && c.Repeats < failure.Unlimited
}

// rule records how a rule uses the values. It may compute freely with those that it limits to the floor,
// because they stay exact.
func (a *shiftAnalysis) rule(r *datalog.Rule) {
	before := *a
	a.scan(r)
	if a.inexact {
		*a = before
		a.limits = upperLimits(r)
		a.scan(r)
	}
	if a.inexact {
		a.refuse(obstacle.InexactRule.At(r.Pos))
	}
	a.inexact, a.limits = false, nil
}

// upperLimits returns the largest values that comparisons with small constants leave to a rule's variables.
func upperLimits(r *datalog.Rule) map[datalog.VarID]int64 {
	limits := map[datalog.VarID]int64{}
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			continue
		}
		// The sign is the outcome of the comparison if the variable exceeds the constant.
		for sign, sides := range map[int][2]datalog.Term{1: {l.Left, l.Right}, -1: {l.Right, l.Left}} {
			n, isConstant := linear.Constant(r, sides[1])
			if sides[0].Kind == datalog.Variable && isConstant && n < MaxTime && !l.Op.Holds(sign) {
				limits[sides[0].Var] = n
			}
		}
	}
	return limits
}

// scan adds the columns that r joins with or fills with a value, and records its shifts.
func (a *shiftAnalysis) scan(r *datalog.Rule) {
	meet := func(c Column, term datalog.Term) (linear.Form, bool) {
		if term.Kind == datalog.Wildcard || (!a.has(c) && !a.mentionsValue(r, term)) {
			return linear.Form{}, false
		}
		a.add(c)
		return a.shifted(linearForm(r, term)), true
	}
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison && (a.mentionsValue(r, l.Left) || a.mentionsValue(r, l.Right)) {
			a.comparison(r, l)
		}
		for i, term := range l.Atom.Args {
			c := Column{l.Atom.Relation, i}
			form, isValue := meet(c, term)
			a.inexact = a.inexact || (isValue && l.Atom.At > 0 && c.Relation == a.program.Now)
			for v := range form.Factors {
				a.use(r, v, form.Constant, nil)
				binds := l.Kind == datalog.Positive && term.Kind == datalog.Variable && len(a.sources(r, v)) == 1
				a.ordered = a.ordered || (!binds && !a.isNow(r, v) && c.Relation != a.program.Now)
			}
			// A sum has one term per binding, even if the value is bound to a wildcard.
			a.ordered = a.ordered || (a.has(c) && aggregates(r, datalog.Sum))
		}
	}
	for i, head := range r.Head.Args {
		c := Column{r.Head.Relation, i}
		if head.Aggregate == datalog.Count {
			a.inexact = a.inexact || a.has(c)
			a.ordered = a.ordered || a.mentionsValue(r, head.Term)
			continue
		}
		form, isValue := meet(c, head.Term)
		a.inexact = a.inexact || (isValue && head.Aggregate == datalog.Sum)
		a.ordered = a.ordered || (isValue && head.Aggregate == datalog.NoAggregate && r.Aggregates())
		for v := range form.Factors {
			a.use(r, v, form.Constant, &c)
		}
	}
}

func aggregates(r *datalog.Rule, kind datalog.Aggregate) bool {
	return slices.ContainsFunc(r.Head.Args, func(h datalog.HeadTerm) bool { return h.Aggregate == kind })
}

// shifted checks that a term is a constant, or a variable plus a constant.
func (a *shiftAnalysis) shifted(form *linear.Form) linear.Form {
	scales := func(factor int64) bool { return factor != 1 }
	if form == nil || len(form.Factors) > 1 || slices.ContainsFunc(slices.Collect(maps.Values(form.Factors)), scales) {
		a.inexact = true
		return linear.Form{}
	}
	if len(form.Factors) == 0 {
		a.floor = max(a.floor, form.Constant)
	}
	return *form
}

// comparison accepts a comparison of a value with a constant, or of the difference of two values.
func (a *shiftAnalysis) comparison(r *datalog.Rule, l datalog.Literal) {
	form := linearForm(r, datalog.Term{Kind: datalog.Expression, Op: datalog.Sub, Left: &l.Left, Right: &l.Right})
	if form == nil {
		a.inexact = true
		return
	}
	vars := slices.Sorted(maps.Keys(form.Factors))
	if len(vars) == 0 { // the equation only defines a variable
		return
	}
	x, y := vars[0], vars[len(vars)-1]
	sign := form.Factors[x]
	switch {
	case sign*sign != 1, len(vars) > 2, x != y && form.Factors[y] != -sign:
		a.inexact = true
	case x == y:
		a.floor = max(a.floor, -sign*form.Constant)
	default:
		a.use(r, x, sign*form.Constant, nil)
		a.use(r, y, 0, nil)
		a.ordered = a.ordered || (!a.isNow(r, x) && !a.isNow(r, y))
	}
}

// use records that a rule adds a constant to a variable that holds a value.
func (a *shiftAnalysis) use(r *datalog.Rule, v datalog.VarID, by int64, to *Column) {
	for _, c := range a.sources(r, v) {
		a.add(c)
		if c.Relation == a.program.Now || !a.isNow(r, v) {
			a.shifts = append(a.shifts, shift{c, by, to, r.Timing == datalog.Deductive, r.Pos})
		}
	}
}

func (a *shiftAnalysis) add(c Column) {
	if !a.has(c) {
		a.columns = append(a.columns, c)
	}
}

func (a *shiftAnalysis) sources(r *datalog.Rule, v datalog.VarID) []Column {
	return occurrences(r, v, datalog.Positive)
}

func (a *shiftAnalysis) isNow(r *datalog.Rule, v datalog.VarID) bool {
	return slices.Contains(a.sources(r, v), Column{a.program.Now, 1})
}

// mentionsValue reports whether a term depends on a value of the columns.
func (a *shiftAnalysis) mentionsValue(r *datalog.Rule, term datalog.Term) (found bool) {
	seen := map[datalog.VarID]bool{}
	var visit func(datalog.VarID)
	visit = func(v datalog.VarID) {
		if seen[v] {
			return
		}
		seen[v] = true
		holdsValue := slices.ContainsFunc(a.sources(r, v), a.has)
		if limit, limited := a.limits[v]; limited && holdsValue {
			a.floor = max(a.floor, limit)
			return
		}
		found = found || holdsValue
		for _, definition := range linear.Definitions(r, v) {
			definition.Variables(visit)
		}
	}
	term.Variables(visit)
	return found
}

// linearForm returns the form of a term, or nil unless it only adds and subtracts variables and small constants.
func linearForm(r *datalog.Rule, term datalog.Term) *linear.Form {
	if form := linear.Of(r, term); form != nil && form.Others == nil {
		return form
	}
	return nil
}
