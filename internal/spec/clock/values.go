package clock

import (
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
)

// value is an integer that depends at most on the time at which the clock was read.
type value struct {
	at       func(time int) int64
	formula  string // identifies the function; it is empty for a constant
	periodic bool   // the formula has a remainder
	stored   bool   // the clock was read in an earlier round
	via      []int  // the earlier rules that have calculated it
	fresh    bool   // the current rule has calculated it
}

var currentTime = value{at: func(time int) int64 { return int64(time) }, formula: "now"}

func constant(n int64) value { return value{at: func(int) int64 { return n }} }

func (v value) isConstant() bool { return v.formula == "" }

func (v value) String() string {
	if v.isConstant() {
		return fmt.Sprint(v.at(1))
	}
	return v.formula
}

// calculate returns a op b.
func calculate(a value, op datalog.Operator, b value) value {
	result := value{at: func(time int) int64 { return saturated(a.at(time), op, b.at(time)) }}
	if a.isConstant() && b.isConstant() {
		result = constant(result.at(1))
	} else {
		result.formula = fmt.Sprintf("(%v%c%v)", a, op, b)
		result.periodic = op == datalog.Rem || a.periodic || b.periodic
		result.stored = a.stored || b.stored
	}
	result.via, result.fresh = slices.Concat(a.via, b.via), true
	return result
}

// saturated returns x op y, or the nearest integer if that overflows. A division by zero gives 0.
func saturated(x int64, op datalog.Operator, y int64) int64 {
	if !op.Overflows(x, y) {
		n, _ := op.Apply(x, y)
		return n
	}
	negative := x < 0
	if op == datalog.Mul || op == datalog.Div {
		negative = (x < 0) != (y < 0)
	}
	if negative {
		return math.MinInt64
	}
	return math.MaxInt64
}

// maxFormulas limits the functions of the time in one set, because each calculation multiplies their number.
const maxFormulas = 16

// values are samples of the integers that a column or a variable can hold.
type values struct {
	extremes []value // the least and the greatest known constant, or nil
	times    []value // the functions of the time
	open     bool    // there are unknown values too, such as those of a counter
}

func only(v value) (s values) {
	s.add(v)
	return s
}

func (s values) all() []value { return slices.Concat(s.extremes, s.times) }

// greatest returns the greatest known constant, at most [Forever], or 0 if there is none.
func (s values) greatest() int {
	if s.extremes == nil {
		return 0
	}
	return int(min(s.extremes[1].at(1), Forever))
}

func (s values) hasStoredTime() bool {
	return slices.ContainsFunc(s.times, func(v value) bool { return v.stored })
}

// add reports whether the set has grown. It does not change the copies of the set.
func (s *values) add(v value) (grew bool) {
	same := func(w value) bool { return w.formula == v.formula && w.stored == v.stored }
	switch {
	case !v.isConstant():
		if len(s.times) == maxFormulas || slices.ContainsFunc(s.times, same) {
			return false
		}
		s.times = append(slices.Clip(s.times), v)
	case s.extremes == nil:
		s.extremes = []value{v, v}
	case v.at(1) < s.extremes[0].at(1):
		s.extremes = []value{v, s.extremes[1]}
	case v.at(1) > s.extremes[1].at(1):
		s.extremes = []value{s.extremes[0], v}
	default:
		return false
	}
	return true
}

func (s *values) addAll(other values) (grew bool) {
	grew = other.open && !s.open
	s.open = s.open || other.open
	for _, v := range other.all() {
		grew = s.add(v) || grew
	}
	return grew
}

// derivedBy returns the values as they leave the head of a rule.
func (s values) derivedBy(rule int) values {
	result := values{open: s.open}
	for _, v := range s.all() {
		if v.fresh {
			v.via = slices.Compact(slices.Sorted(slices.Values(slices.Concat(v.via, []int{rule}))))
			v.fresh = false
		}
		result.add(v)
	}
	return result
}

// later returns the values as a later round reads them. A stored time lies between time 1 and the current
// time, so the deadline T + 10 can first be reached at time 11.
func (s values) later() values {
	result := values{extremes: s.extremes, open: s.open}
	for _, v := range s.times {
		earliest := constant(v.at(1))
		earliest.via = v.via
		result.add(earliest)
		v.stored = true
		result.add(v)
	}
	return result
}

// below returns the values that are less than some limit, or with orEqual at most that. A counter is
// assumed to reach its limit.
func (s values) below(limit values, orEqual bool) values {
	if limit.open || limit.times != nil || limit.extremes == nil {
		return s
	}
	greatest := limit.extremes[1]
	if !orEqual {
		greatest = calculate(greatest, datalog.Sub, constant(1))
	}
	result := values{times: s.times}
	for _, v := range s.extremes {
		if v.at(1) > greatest.at(1) {
			v = greatest
		}
		result.add(v)
	}
	if s.open {
		result.add(greatest)
	}
	return result
}
