package story

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/explain/linear"
)

// findOrderConflict makes the operations without a valid order the conflict, beginning with the wrong result.
func (t *teller) findOrderConflict(l *datalog.Linearizable) {
	s := t.story
	s.Invariant = t.derive(t.find(s.Violated.Fact)[0]).rule
	s.Order = linear.Explain(t.run, s.Violated.Fact)
	for _, f := range linear.Evidence(t.run, l, s.Order, s.Violated.Time) {
		t.claim(f, true)
	}
}

// Operations returns the clients' operations up to the violation, or the end of the run.
func (s *Story) Operations() (list []*linear.Operation) {
	for _, l := range s.Run.Program().Linearizables {
		list = append(list, linear.History(s.Run, &l, s.Violated.Time)...)
	}
	return list
}

// InConflict reports whether an operation is among those without a valid order.
func (s *Story) InConflict(o *linear.Operation) bool {
	return s.Order != nil && slices.ContainsFunc(s.Order.Operations, func(c *linear.Operation) bool { return c.Call.Equal(o.Call) })
}

// Unordered lists the operations without a valid order, and the reason, or returns "".
func (p Prose) Unordered() string {
	if p.Order == nil {
		return ""
	}
	var times []string
	timeWidth, clientWidth := 0, 0
	for _, o := range p.Order.Operations {
		text := fmt.Sprint("from time ", o.Call.Time)
		if o.Return != nil {
			text += fmt.Sprint(" to ", o.Return.Time)
		}
		times, timeWidth, clientWidth = append(times, text), max(timeWidth, len(text)), max(clientWidth, len(o.Client))
	}
	var b strings.Builder
	b.WriteString("These operations have no valid order:\n")
	for i, o := range p.Order.Operations {
		fmt.Fprintf(&b, "  %-*s  %-*s  %s %s\n", timeWidth, times[i], clientWidth, o.Client, o.Label, o.Outcome())
	}
	return b.String() + p.Order.Reason + ".\n"
}

// Call writes the beginning of an operation.
func (w Wording) Call(o *linear.Operation) string {
	return w.Name(o.Name) + "(" + w.Values(o.Arguments) + ")"
}

// Return writes the end of an operation.
func (w Wording) Return(o *linear.Operation, done datalog.Fact) string {
	if o.Unchecked && o.Second == nil {
		return w.Name(o.Name) + w.Word(" returns", " →")
	}
	return w.Name(o.Name) + " → " + w.value(done.Args[len(done.Args)-1])
}
