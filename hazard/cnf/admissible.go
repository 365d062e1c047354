package cnf

import (
	"slices"

	"molly/failure"
	"molly/hazard/solver"
)

// faults are the admissible faults that the solver knows, and the inputs. The others do not
// happen.
type faults struct {
	literal map[failure.Fault]solver.Literal // of the variables that circuits have
	list    []Variable                       // sorted up to sorted, the rest in order of appearance
	sorted  int

	chains []*chain // in order of appearance

	ladder   map[string]*ladder
	ladders  []*ladder // in order of appearance
	choice   []*rungs  // by clause of inputs; nil where none of it is known
	inputs   []Variable
	declared []Variable // the faults for which failure.Kind.IsDeclared holds
	repeats  []bound    // by failure.Inputs.Budget, except for inputs that occur at most once

	ending, returning bound // nodes that crash or go down, and nodes that come back
	most              solver.Literal
}

// A Variable is a fault, or an input, that the clauses know.
type Variable struct {
	failure.Fault
	// Happens is true exactly where a scenario has it. That of what is late, or comes twice, is
	// not the variable of circuits, which says "so many rounds or more".
	Happens solver.Literal
}

func (f *faults) init() {
	f.ladder = map[string]*ladder{}
}

// admits reports whether the fault is in some admissible scenario, and looked for.
func (q *Question) admits(f failure.Fault) bool {
	switch {
	case f.Kind.OfLink() && f.Time >= q.spec.EFF,
		f.Kind.OfNode() && (q.spec.Crashes == 0 || f.Time > q.spec.EOT || q.spared[f.Node]):
		return false // most of those that are not admitted, and the quick ones
	}
	return q.spec.Allows(f, q.nodes) == nil
}

// variable returns the variable that circuits have for an admissible fault.
func (q *Question) variable(f failure.Fault) solver.Literal {
	if n := q.fold.faults; q.faults.list == nil { // the first query brings most of the faults
		q.faults.literal, q.faults.list = make(map[failure.Fault]solver.Literal, n), make([]Variable, 0, n)
		q.uncounted = slices.Grow(q.uncounted, n)
	}
	l, known := q.faults.literal[f]
	switch {
	case known:
		return l
	case f.Kind.OfLink():
		q.suffer(f)
		return q.faults.literal[f]
	}
	l = q.NewVar()
	q.faults.literal[f] = l
	happens := Variable{f, l}
	q.faults.list = append(q.faults.list, happens)
	if f.Kind.OfInput() {
		q.choose(happens)
	} else {
		q.end(happens)
	}
	return l
}

// choose limits how often an input or a declared fault occurs.
func (q *Question) choose(v Variable) {
	f := &q.faults
	if v.Kind.IsFault() {
		f.declared, q.uncounted = append(f.declared, v), append(q.uncounted, v)
	} else {
		f.inputs = append(f.inputs, v)
	}
	clauses := q.spec.Inputs.List()
	budget, limit := q.spec.Inputs.Budget(v.Fault)
	if limit > failure.Unlimited || !v.Kind.IsFault() && len(clauses[budget].Times) <= limit {
		return
	} else if limit > 1 || v.Kind.IsFault() {
		if f.repeats == nil {
			f.repeats = make([]bound, len(clauses))
		}
		f.repeats[budget].waiting = append(f.repeats[budget].waiting, v.Happens)
		return
	}
	if f.choice == nil {
		f.choice = make([]*rungs, len(clauses))
	}
	if f.choice[v.D-1] == nil {
		f.choice[v.D-1] = q.newRungs(q.spec.EOT)
	}
	q.first(v, *f.choice[v.D-1], v.Time)
}

// bound keeps a counter of what may happen a few times at most.
type bound struct {
	counter counter
	waiting []solver.Literal // what the counter does not know yet
}

// demand demands that at most k of the literals so far are true.
func (b *bound) demand(q *Question, k int) {
	if b.waiting == nil {
		return
	}
	b.counter.insert(b.waiting)
	b.waiting = nil
	if over, ok := b.counter.atLeast(q, k+1); ok {
		q.Add(-over)
	}
}

// limit brings the bounds on how much may happen up to date.
func (q *Question) limit() {
	for i := range q.faults.repeats {
		q.faults.repeats[i].demand(q, q.spec.Inputs.List()[i].Repeats+1)
	}
	q.faults.ending.demand(q, q.spec.Crashes)
	if q.spec.Restarts < q.spec.Crashes {
		q.faults.returning.demand(q, q.spec.Restarts)
	}
	if q.spec.MaxFaults == 0 {
		return
	}
	if few, ok := q.AtMost(q.spec.MaxFaults); ok && few != q.faults.most {
		q.faults.most = few
		q.Add(few)
	}
}

// Variables returns the faults and inputs that the clauses know, in order. The caller must not
// change the slice.
func (q *Question) Variables() []Variable {
	f := &q.faults
	if f.sorted < len(f.list) {
		q.tellApart()
		slices.SortFunc(f.list, func(a, b Variable) int { return a.Compare(b.Fault) })
		f.sorted = len(f.list)
	}
	return f.list
}

// Scenario reads the model of the last question that had an answer.
func (q *Question) Scenario() failure.Scenario {
	var happened []failure.Fault
	for _, f := range q.faults.list {
		if q.solver.Holds(q.faults.literal[f.Fault]) {
			happened = append(happened, f.Fault)
		}
	}
	return failure.NewScenario(happened...)
}
