package mapping

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
)

// Usage records what applications of a rule have found.
type Usage struct {
	Yielded bool
	found   uint64 // the first Names that the code had
	missed  uint64 // the fields that an object lacked
	// Lacking is the position of a missing or null value that has cost a message a tuple, or nil.
	Lacking *datalog.Position
}

// Add merges the usage of other applications.
func (u *Usage) Add(other Usage) {
	u.Yielded, u.found, u.missed = u.Yielded || other.Yielded, u.found|other.found, u.missed|other.missed
}

// Found reports whether the code had the i-th of the rule's Names.
func (u Usage) Found(i int) bool { return i >= 64 || u.found&(1<<i) != 0 }

// Missed reports whether the i-th of the rule's Names is a field that the rule looked for in vain, and
// never found.
func (u Usage) Missed(i int) bool { return !u.Found(i) && u.missed&(1<<i) != 0 }

// MissedAny reports whether some object lacked a field.
func (u Usage) MissedAny() bool { return u.missed != 0 }

// Mapper applies rules, and reuses memory. The zero Mapper is ready to use.
type Mapper struct {
	// Facts has the results since the last call of Reset.
	Facts []datalog.Fact

	env      []Value
	computed []Value // a stack of the results of arithmetic
	values   []datalog.Value
}

// Reset discards the facts.
func (m *Mapper) Reset() { m.Facts, m.values = m.Facts[:0], m.values[:0] }

// application is one use of a rule.
type application struct {
	*Rule
	*Mapper
	usage Usage
	err   error
	// lacking, if set, receives the fields of each object that lacks one, with its index in Names.
	lacking func(name int, fields []Value)
}

// Apply adds the facts for one state, message, timer or command. args are the columns of the rule's
// source. The error reports a value that does not fit the spec.
func (m *Mapper) Apply(r *Rule, args []Value) (Usage, error) {
	a := application{Rule: r, Mapper: m}
	a.start(args)
	return a.usage, a.err
}

// Siblings returns the fields that exist where the i-th of the rule's Names is missing.
func (r *Rule) Siblings(args []Value, i int) (names []string) {
	a := application{Rule: r, Mapper: &Mapper{}}
	a.lacking = func(name int, fields []Value) {
		for _, item := range fields {
			if name == i {
				names = append(names, item.name)
			}
		}
	}
	a.start(args)
	return names
}

func (a *application) start(args []Value) {
	if a.Type != "" && args[len(args)-2].text != a.Type {
		return
	}
	a.env = append(a.env[:0], make([]Value, a.variables)...)
	a.computed = a.computed[:0]
	for i, e := range a.pattern {
		switch {
		case e.op == variable && a.env[e.slot].kind == null:
			a.env[e.slot] = args[i]
		case !a.compare(a.evaluate(e), datalog.Equal, &args[i], e):
			return
		}
	}
	if a.Type != "" {
		a.usage.found |= 1 << a.pattern[len(args)-2].slot
	}
	a.run(a.steps)
}

func (a *application) fail(e *expr, format string, args ...any) {
	if a.err == nil {
		a.err = fmt.Errorf("%s: %s", e.pos, fmt.Sprintf(format, args...))
	}
}

func (a *application) run(steps []step) {
	height := len(a.computed)
	if len(steps) == 0 {
		a.emit()
	} else {
		a.runStep(&steps[0], steps[1:])
	}
	a.computed = a.computed[:height]
}

func (a *application) runStep(s *step, rest []step) {
	left := a.evaluate(s.left)
	switch s.kind {
	case eachIndex:
		a.exists(left, s.left)
		for i := range left.items {
			a.env[s.slot] = Value{kind: integer, number: int64(i)}
			if left.kind == object {
				a.env[s.slot] = Value{kind: key, text: left.items[i].name}
			}
			a.run(rest)
		}
	case eachNode:
		for _, name := range s.nodes {
			a.env[s.slot] = String(name)
			a.run(rest)
		}
	case assign:
		a.env[s.slot] = *left
		if a.exists(left, s.left) {
			a.run(rest)
		}
	case inRole, notInRole:
		if a.exists(left, s.left) && slices.Contains(s.nodes, left.text) == (s.kind == inRole) {
			a.run(rest)
		}
	case test:
		right := a.evaluate(s.right)
		if isNull(s.left) || isNull(s.right) {
			if (left.kind == right.kind) == (s.op == datalog.Equal) {
				a.run(rest)
			}
		} else if a.exists(left, s.left) && a.exists(right, s.right) && a.compare(left, s.op, right, s.left) {
			a.run(rest)
		}
	}
}

// exists reports whether the value of an expression is not null, and otherwise records its position.
func (a *application) exists(v *Value, e *expr) bool {
	if v.kind == null && a.usage.Lacking == nil && a.Source == Message {
		a.usage.Lacking = &cmp.Or(e.find(true, func(part *expr) bool { return a.evaluate(part).kind == null }), e).pos
	}
	return v.kind != null
}

func isNull(e *expr) bool { return e.op == constant && e.constant.kind == null }

// compare is false if a value is missing. Values of different types are only unequal.
func (a *application) compare(x *Value, op datalog.CompareOp, y *Value, at *expr) bool {
	m, integerX := x.asInteger()
	n, integerY := y.asInteger()
	isText := func(v *Value) bool { return v.kind == text || v.kind == key }
	switch {
	case x.kind == null || y.kind == null:
		return false
	case integerX && integerY:
		return op.Holds(cmp.Compare(m, n))
	case isText(x) && isText(y):
		return op.Holds(cmp.Compare(x.text, y.text))
	case op > datalog.NotEqual || (x.kind == y.kind && x.kind != boolean):
		a.fail(at, "cannot compare %v with %v", x.kind, y.kind)
		return false
	}
	return (x.kind == y.kind && x.number == y.number) == (op == datalog.Equal)
}

func (a *application) emit() {
	var buffer [10]*Value
	columns := buffer[:0]
	for _, e := range a.head {
		columns = append(columns, a.evaluate(e))
	}
	for i, v := range columns {
		if !a.exists(v, a.head[i]) {
			return
		}
	}
	a.values = append(a.values, make([]datalog.Value, len(columns))...)
	tuple := a.values[len(a.values)-len(columns):]
	for i, v := range columns {
		n, isInteger := v.asInteger()
		switch want := a.types[i]; {
		case (v.kind == text || v.kind == key) && want != datalog.Integer:
			tuple[i] = datalog.String(v.text)
		case isInteger && want != datalog.Text:
			tuple[i] = datalog.Int(n)
		default:
			wanted := []string{"an integer or a string", "an integer", "a string"}[want]
			a.fail(a.head[i], "column %d of %s must be %s, but the code has %v%s", i+1, a.name, wanted, v.kind, v.advice())
			return
		}
	}
	a.usage.Yielded = true
	a.Facts = append(a.Facts, datalog.Fact{Relation: a.Relation, Args: tuple})
}

func (v *Value) advice() string {
	switch v.kind {
	case boolean:
		return "; test it in a premise, with == true"
	case fraction:
		return "; if it comes from now_ms, which can have a fraction, round it down in the code"
	case list, object:
		return "; select a field or an element, as in S.log[I].term"
	case text:
		return ", " + strconv.Quote(v.text)
	case integer:
		return ", " + strconv.FormatInt(v.number, 10)
	}
	return ""
}

// missing is the value of a path that does not exist.
var missing Value

// integer stores a computed value until the current step of the rule ends.
func (a *application) integer(n int64) *Value {
	a.computed = append(a.computed, Value{kind: integer, number: n})
	return &a.computed[len(a.computed)-1]
}

// evaluate returns the value of an expression, which the caller must not modify.
func (a *application) evaluate(e *expr) *Value {
	switch e.op {
	case constant:
		return &e.constant
	case variable:
		return &a.env[e.slot]
	}
	left := a.evaluate(e.left)
	switch e.op {
	case field:
		return a.field(left, e.slot)
	case index:
		return element(left, a.evaluate(e.right))
	case otherwise:
		if left.kind == null {
			return a.evaluate(e.right)
		}
		return left
	}
	return a.calculate(left, e, a.evaluate(e.right))
}

func (a *application) field(v *Value, i int) *Value {
	name := a.Names[i].Text
	if item := v.field(name); item != nil {
		a.usage.found |= 1 << i
		return item
	}
	if name == "length" && v.kind >= list {
		a.usage.found |= 1 << i
		return a.integer(int64(len(v.items)))
	}
	if v.kind == object {
		a.usage.missed |= 1 << i
		if a.lacking != nil {
			a.lacking(i, v.items)
		}
	}
	return &missing
}

func element(v, at *Value) *Value {
	n, isInteger := at.asInteger()
	if v.kind == list && isInteger && 0 <= n && n < int64(len(v.items)) {
		return &v.items[n]
	}
	name := at.text
	if at.kind == integer {
		name = strconv.FormatInt(n, 10)
	}
	if item := v.field(name); item != nil && at.kind != null {
		return item
	}
	return &missing
}

func (a *application) calculate(left *Value, e *expr, right *Value) *Value {
	x, integerX := left.asInteger()
	y, integerY := right.asInteger()
	if left.kind == null || right.kind == null {
		return &missing
	}
	if !integerX || !integerY {
		a.fail(e, "%c needs two integers, but the code has %v and %v", e.op, left.kind, right.kind)
		return &missing
	}
	op := datalog.Operator(e.op)
	n, defined := op.Apply(x, y)
	if !defined {
		return &missing
	}
	if op.Overflows(x, y) {
		a.fail(e, "64-bit integer overflow in %d %c %d", x, e.op, y)
	}
	return a.integer(n)
}
