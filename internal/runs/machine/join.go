package machine

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// maxRows limits the tuples that one rule derives in a step, counting repetitions.
const maxRows = 200_000

// errImprecise ends the computation of bounds that would not be sound.
var errImprecise = errors.New("the bounds cannot represent a value")

// database has a set for each relation.
type database []*Set

// mode selects exact evaluation, or a bound on the results in many states.
type mode struct {
	upper bool
	// ceiling is the largest integer that bounds represent exactly, or 0 for exact evaluation.
	ceiling int32
}

// apply returns the tuples that a rule derives, before aggregation. Positive premises read db, and
// negated ones read absent.
func (m *Machine) apply(r *rule, db, absent database, how mode) *Set {
	key := operation{kind: r.id, ceiling: how.ceiling}
	if how.upper {
		key.ceiling = -how.ceiling
	}
	for i, o := range r.operands {
		s := db[o.relation]
		if o.negated {
			s = absent[o.relation]
		} else if s == nil {
			return nil
		}
		if i < len(key.sets) {
			key.sets[i] = s.key()
		}
	}
	latest := &m.latest[r.id]
	if latest.operation == key {
		return latest.result
	}
	slot := m.cache.slot(&key)
	if slot.operation != key {
		result := m.join(r, db, absent, how)
		if m.err != nil || len(r.operands) > len(key.sets) {
			return result
		}
		*slot = cached{key, result}
	}
	*latest = *slot
	return slot.result
}

// join is apply without a cache.
func (m *Machine) join(r *rule, db, absent database, how mode) *Set {
	j := m.newJoin(r, db, absent, how)
	j.run(0)
	m.derived = j.cells
	return m.set(len(r.result), j.cells)
}

// join enumerates the bindings of one rule.
type join struct {
	machine *Machine
	mode
	rule       *rule
	db, absent database
	env        []value
	cells      []value
	// changed, if set, is the premise that reads delta instead of its relation.
	changed *premise
	delta   *Set
	// problem is set if an expression of the current binding has no value. The expression is then unbound, and
	// cannot make a premise false.
	problem string
	// failed, if set, receives the index of each premise that rejects a partial binding.
	failed func(premise int)
}

func (m *Machine) newJoin(r *rule, db, absent database, how mode) join {
	m.env = m.env[:0]
	for range r.slots {
		m.env = append(m.env, unbound)
	}
	return join{machine: m, mode: how, rule: r, db: db, absent: absent, env: m.env, cells: m.derived[:0]}
}

// run evaluates the premises from the i-th on.
func (j *join) run(i int) {
	j.machine.effort++
	if j.machine.effort&(effortChecks-1) == 0 {
		j.machine.checkEffort()
	}
	if i == len(j.rule.body) {
		j.emit()
		return
	}
	held, problem := false, j.problem
	if p := &j.rule.body[i]; p.kind == datalog.Comparison {
		held = j.compare(p, i)
	} else {
		held = j.match(p, i)
	}
	j.problem = problem
	if !held && j.failed != nil {
		j.failed(i)
	}
}

func (j *join) emit() {
	start, problem := len(j.cells), j.problem
	for i := range j.rule.result {
		t := &j.rule.result[i]
		if v, ok := j.plain(t); ok {
			j.cells = append(j.cells, v)
			continue
		}
		v := j.column(t)
		if v == large && !j.upper {
			j.cells, j.problem = j.cells[:start], problem
			return
		}
		j.cells = append(j.cells, v)
	}
	if j.problem != "" {
		j.cells = j.cells[:start]
		j.machine.fail(fmt.Errorf("%s in the rule at %s", j.problem, j.rule.Pos.Short()))
	} else if len(j.cells) > maxRows*len(j.rule.result) {
		j.machine.fail(j.rule.tooManyTuples())
	}
}

func (r *rule) tooManyTuples() error {
	return fmt.Errorf("the rule at %s derives too many tuples in one step", r.Pos.Short())
}

// match joins an atom, or tests a negated one.
func (j *join) match(p *premise, i int) (held bool) {
	var buffer [12]value
	pattern := buffer[:0]
	for k := range p.args {
		v, ok := j.plain(&p.args[k])
		if !ok {
			v = j.column(&p.args[k])
		}
		pattern = append(pattern, v)
	}
	if p.kind == datalog.Negative {
		s := j.absent[p.relation]
		if j.machine.nextMatch(s, 0, pattern) < s.Len() && !j.undecided(p, pattern) {
			return false
		}
		j.run(i + 1)
		return true
	}
	return j.scan(p, pattern, i)
}

// undecided reports whether a column of a negated atom has no value.
func (j *join) undecided(p *premise, pattern []value) bool {
	if j.problem == "" {
		return false
	}
	for k, v := range pattern {
		if v == unbound && p.args[k].kind != datalog.Wildcard {
			return true
		}
	}
	return false
}

// binding is a column of an atom whose variable has no value yet.
type binding struct {
	column, slot int
	repeated     bool // an earlier column has the same variable
}

// scan continues with the variables of an atom bound to each row that matches a pattern.
func (j *join) scan(p *premise, pattern []value, i int) (held bool) {
	s := j.db[p.relation]
	if p == j.changed {
		s = j.delta
	}
	n := j.machine.nextMatch(s, 0, pattern)
	if n == s.Len() {
		return false
	}
	free := make([]binding, 0, 8)
	for k := range p.args {
		if t := &p.args[k]; pattern[k] == unbound && t.kind == datalog.Variable {
			repeated := slices.ContainsFunc(free, func(b binding) bool { return b.slot == t.slot })
			free = append(free, binding{k, t.slot, repeated})
		}
	}
	// Rows that agree in this many columns give the variables the same values.
	width := 0
	if len(free) > 0 {
		width = free[len(free)-1].column + 1
	}
	for n < s.size && j.machine.err == nil {
		if j.bind(free, s.row(n)) {
			held = true
			j.run(i + 1)
		}
		following := s.after(n, width)
		if width > 0 {
			j.machine.setWork += comparedWork * (following - n)
		}
		n = j.machine.nextMatch(s, following, pattern)
	}
	for _, b := range free {
		j.env[b.slot] = unbound
	}
	return held
}

// bind gives variables the values of a row, and reports whether the repeated ones agree.
func (j *join) bind(free []binding, row []value) bool {
	for _, b := range free {
		if b.repeated && j.env[b.slot] != row[b.column] {
			return false
		}
		j.env[b.slot] = row[b.column]
	}
	return true
}

// compare tests a comparison, or binds the unbound side of an equality.
func (j *join) compare(p *premise, i int) bool {
	x, y := j.evaluate(&p.args[0]), j.evaluate(&p.args[1])
	open := &p.args[0]
	if y == unbound {
		open = &p.args[1]
	}
	switch {
	case x != unbound && y != unbound:
		if !j.holds(x, p.op, y) {
			return false
		}
	case p.op == datalog.Equal && open.kind == datalog.Variable:
		j.env[open.slot] = max(x, y)
		j.run(i + 1)
		j.env[open.slot] = unbound
		return true
	}
	j.run(i + 1)
	return true
}

// holds compares two values. Only upper bounds have large values, so it is true if in doubt.
func (j *join) holds(x value, op datalog.CompareOp, y value) bool {
	switch {
	case x != large && y != large:
		return op.Holds(j.machine.values.compare(x, y))
	case j.widen(x) == j.widen(y):
		return true
	case x == large:
		return op.Holds(1)
	}
	return op.Holds(-1)
}

// plain is the common case of column, small enough to inline: a variable in an exact evaluation.
func (j *join) plain(t *term) (v value, ok bool) {
	if t.kind != datalog.Variable || j.ceiling > 0 {
		return 0, false
	}
	return j.env[t.slot], true
}

// column evaluates a term for a column of a tuple.
func (j *join) column(t *term) value {
	v := j.evaluate(t)
	if j.ceiling > 0 && v != unbound {
		v = j.widen(v)
	}
	return v
}

func (j *join) widen(v value) value {
	if v > value(j.ceiling) || (v < 0 && j.machine.get(v).Number() > int64(j.ceiling)) {
		return large
	}
	return v
}

// evaluate returns the value of a term, or unbound if it has none.
func (j *join) evaluate(t *term) value {
	switch t.kind {
	case datalog.Variable:
		return j.env[t.slot]
	case datalog.Constant:
		return t.value
	case datalog.Wildcard:
		return unbound
	}
	x, y := j.evaluate(t.left), j.evaluate(t.right)
	if x == unbound || y == unbound {
		return unbound
	}
	if x == large || y == large {
		other := max(x, y)
		staysLarge := (t.op == datalog.Add && other >= 0) || (t.op == datalog.Mul && other > 0)
		if !staysLarge && (other != large || (t.op != datalog.Add && t.op != datalog.Mul)) {
			j.machine.fail(errImprecise)
		}
		return large
	}
	a, b := j.machine.get(x).Number(), j.machine.get(y).Number()
	n, defined := t.op.Apply(a, b)
	switch {
	case !defined:
		j.problem = "division by zero"
	case t.op.Overflows(a, b):
		j.problem = "64-bit integer overflow"
	default:
		return j.machine.id(datalog.Int(n))
	}
	return unbound
}

// derive returns the exact result of a rule.
func (m *Machine) derive(r *rule, db database) *Set {
	m.effort++
	result := db[r.body[0].relation]
	if result == nil && r.body[0].kind == datalog.Positive {
		return nil
	}
	if !r.copies {
		result = m.apply(r, db, db, mode{})
	}
	return m.fire(r, result)
}

// fire records the use of a rule if it has a result, and aggregates that.
func (m *Machine) fire(r *rule, result *Set) *Set {
	if result == nil {
		return nil
	}
	m.noteUse(r)
	if r.aggregates {
		return m.aggregate(r, result)
	}
	return result
}

func (m *Machine) noteUse(r *rule) {
	m.fired.add(r.clause)
	if !m.used[r.id] {
		m.used[r.id] = true
		m.usedRules++
	}
}
