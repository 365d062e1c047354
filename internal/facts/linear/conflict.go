package linear

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/numeral"
)

// Conflict is a set of operations that have no valid order, whatever the others do.
type Conflict struct {
	// Operations has those whose returns conflict, and the updates that explain their results, by call time.
	Operations []*Operation
	Wrong      *Operation // the last of the conflicting ones to return
	Reason     string     // a sentence in the clients' terms, without its period
}

// maxExact is the number of returns up to which a conflict has the fewest. A longer history gets a 1-minimal one.
const maxExact = 12

// Explain returns the conflict behind a tuple of never. It is nil if the tuple has another origin, or if the
// history is too concurrent to search.
func Explain(run *eval.Run, violation datalog.Fact) *Conflict {
	l := run.Program().LinearizableOf(violation)
	if l == nil {
		return nil
	}
	all, x := History(run, l, violation.Time), object{l, map[string][]effect{}}
	searched := map[datalog.Value]bool{}
	for _, o := range all {
		if o.Second != nil {
			reason := fmt.Sprintf("%s returns %v at time %d, but %v at time %d",
				o.subject(), o.Result(), o.Return.Time, o.Second.Args[identity], o.Second.Time)
			if o.Second.Time == o.Return.Time {
				reason = fmt.Sprintf("%s returns both %v and %v; to take one of several replies, use a queue or choose",
					o.subject(), o.Result(), o.Second.Args[identity])
			}
			return &Conflict{[]*Operation{o}, o, reason}
		}
		if searched[o.key] {
			continue
		}
		searched[o.key] = true
		operations := filter(all, func(other *Operation) bool { return other.key == o.key })
		if returned := filter(operations, func(o *Operation) bool { return o.Return != nil }); !x.valid(operations, returned) {
			return x.describe(operations, x.fewest(operations, returned))
		}
	}
	return x.acrossKeys(all)
}

// Evidence returns the last event of each operation of a conflict, beginning with the wrong one. Without a
// conflict, it returns those of all operations up to some time.
func Evidence(run *eval.Run, l *datalog.Linearizable, c *Conflict, until int) (list []datalog.Fact) {
	operations := History(run, l, until)
	if c != nil {
		operations = append([]*Operation{c.Wrong}, without(c.Operations, c.Wrong)...)
	}
	for _, o := range operations {
		list = append(list, *cmp.Or(o.Return, &o.Call))
		if o.Second != nil {
			list = append(list, *o.Second)
		}
	}
	return list
}

func filter(list []*Operation, keep func(*Operation) bool) []*Operation {
	return slices.DeleteFunc(slices.Clone(list), func(o *Operation) bool { return !keep(o) })
}

func without(list []*Operation, o *Operation) []*Operation {
	return filter(list, func(other *Operation) bool { return other != o })
}

func (x object) valid(operations, required []*Operation) bool {
	return (&search{object: x, operations: operations, required: required}).run()
}

// fewest shrinks a set of returns that have no valid order. Dropping a return only allows more orders,
// unlike dropping its operation.
func (x object) fewest(operations, returned []*Operation) []*Operation {
	core := returned
	for _, o := range returned {
		if rest := without(core, o); !x.valid(operations, rest) {
			core = rest
		}
	}
	for set := uint(1); len(returned) <= maxExact && set < 1<<len(returned); set++ {
		if bits.OnesCount(set) >= len(core) {
			continue
		}
		subset := filter(returned, func(o *Operation) bool { return set>>slices.Index(returned, o)&1 == 1 })
		if !x.valid(operations, subset) {
			core = subset
		}
	}
	return core
}

func (x object) describe(operations, core []*Operation) *Conflict {
	c := &Conflict{Operations: operations, Wrong: core[0]}
	for _, o := range core {
		if later := o.Return.Time - c.Wrong.Return.Time; later > 0 || (later == 0 && !o.Unchecked) {
			c.Wrong = o
		}
	}
	others, alone := without(core, c.Wrong), []*Operation{c.Wrong}
	for _, o := range slices.Backward(operations) {
		rest := without(c.Operations, o)
		if !slices.Contains(core, o) && len(core) > 1 && x.valid(rest, others) && x.valid(rest, alone) {
			c.Operations = rest
		}
	}
	if len(core) == 1 {
		c.Operations = filter(operations, func(o *Operation) bool { return o == c.Wrong || x.updates(o) })
	}
	s := &search{object: x, operations: operations, required: core, open: c.Wrong}
	s.run()
	c.Reason = c.Wrong.subject() + " " + c.Wrong.Outcome() + ", but " + circumstances(c.Wrong, others) + s.alternatives()
	return c
}

// updates reports whether some rule for an operation changes the state.
func (x object) updates(o *Operation) bool {
	return slices.ContainsFunc(x.Steps, func(r datalog.Rule) bool {
		columns, width := r.Head.Args, len(x.Initial)
		return columns[width].Term.Value == o.input[0] && !slices.Equal(columns[:width], columns[len(columns)-width:])
	})
}

// circumstances describes the returns that restrict the result of an operation.
func circumstances(wrong *Operation, others []*Operation) string {
	var before, during, clauses []string
	for _, o := range others {
		text := o.subject() + " " + o.Outcome()
		if o.subject() == wrong.subject() {
			text = "another " + o.Label + " " + o.Outcome()
		}
		if o.precedes(wrong) {
			before = append(before, text)
		} else {
			during = append(during, text)
		}
	}
	if before != nil {
		clauses = append(clauses, "it begins after "+numeral.And(before))
	}
	if during != nil {
		clauses = append(clauses, "meanwhile "+numeral.And(during))
	}
	if clauses == nil {
		return "after the calls so far "
	}
	return strings.Join(clauses, ", and ") + ", so "
}

// alternatives describes the valid results of s.open.
func (s *search) alternatives() string {
	switch {
	case s.exhausted():
		return "no order allows that"
	case !s.found:
		return "it cannot take effect"
	}
	slices.SortFunc(s.results, datalog.Value.Compare)
	var texts []string
	for _, v := range slices.Compact(s.results) {
		texts = append(texts, v.String())
	}
	return "it must return " + strings.Join(texts, " or ")
}

func (o *Operation) subject() string { return o.Client + "'s " + o.Label }

// Outcome returns a phrase such as "returns 2".
func (o *Operation) Outcome() string {
	switch {
	case o.Return == nil:
		return "has not returned"
	case o.Unchecked:
		return "returns"
	}
	return "returns " + o.Result().String()
}
