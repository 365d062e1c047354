package datalog

import "slices"

// maxDomain is the size beyond which a domain is widened to all values, so that analyses terminate.
const maxDomain = 512

// domain is an immutable set of values.
type domain struct {
	all    bool
	values []Value // sorted; nil if all is set
}

var anyValue = domain{all: true}

// domainOf takes ownership of values.
func domainOf(values ...Value) domain {
	slices.SortFunc(values, Value.Compare)
	values = slices.Compact(values)
	if len(values) > maxDomain {
		return anyValue
	}
	return domain{values: values}
}

// interval returns the integers from low to high.
func interval(low, high int64) domain {
	if low > high {
		return domain{}
	}
	if uint64(high-low) >= maxDomain {
		return anyValue
	}
	var d domain
	for i := range high - low + 1 {
		d.values = append(d.values, Int(low+i))
	}
	return d
}

func (d domain) empty() bool { return !d.all && len(d.values) == 0 }

// size is larger than maxDomain for the set of all values.
func (d domain) size() int {
	if d.all {
		return maxDomain + 1
	}
	return len(d.values)
}

func (d domain) has(v Value) bool {
	_, found := slices.BinarySearchFunc(d.values, v, Value.Compare)
	return found || d.all
}

func (d domain) union(e domain) domain {
	switch {
	case d.all || e.all:
		return anyValue
	case d.empty() || slices.Equal(d.values, e.values):
		return e
	case len(e.values) <= len(d.values) && !slices.ContainsFunc(e.values, func(v Value) bool { return !d.has(v) }):
		return d
	}
	return domainOf(slices.Concat(d.values, e.values)...)
}

// where keeps the values v for which `v op w` holds for some w in e.
func (d domain) where(op CompareOp, e domain) domain {
	switch {
	case e.empty(), d.all && op == Equal:
		return e
	case d.all || e.all:
		return d
	}
	low, high := e.values[0], e.values[len(e.values)-1]
	fails := func(v Value) bool {
		if op == Equal {
			return !e.has(v)
		}
		return !op.Holds(v.Compare(low)) && !op.Holds(v.Compare(high))
	}
	if slices.ContainsFunc(d.values, fails) {
		d.values = slices.DeleteFunc(slices.Clone(d.values), fails)
	}
	return d
}

// apply returns the results of an operator. Overflow wraps, which only adds impossible values.
func (d domain) apply(op Operator, e domain) domain {
	if d.all || e.all || d.size()*e.size() > 16*maxDomain {
		if op != Rem || e.all || e.empty() || e.values[0].Number() < 0 {
			return anyValue
		}
		largest := e.values[len(e.values)-1].Number() - 1
		return interval(-largest, largest)
	}
	var results []Value
	for _, v := range d.values {
		for _, w := range e.values {
			if n, defined := op.Apply(v.Number(), w.Number()); defined {
				results = append(results, Int(n))
			}
		}
	}
	return domainOf(results...)
}

// box is a set of tuples: the product of one domain per column.
type box []domain

// table is a set of tuples, with one box per location. The zero Value stands for any location.
type table map[Value]box

// add widens the table to include a box, and reports whether it grew.
func (t table) add(b box) (grew bool) {
	if slices.ContainsFunc(b, domain.empty) {
		return false
	}
	merge := func(location Value, first domain) {
		if t[location] == nil {
			t[location], grew = append(box{first}, b[1:]...), true
			return
		}
		for i, old := range t[location][1:] {
			if wider := old.union(b[i+1]); wider.size() > old.size() {
				t[location][i+1], grew = wider, true
			}
		}
	}
	if b[0].all || len(t) > maxDomain {
		merge(Value{}, anyValue)
		return grew
	}
	for _, location := range b[0].values {
		merge(location, domainOf(location))
	}
	return grew
}
