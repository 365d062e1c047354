package wording

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/facts/linear"
)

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
		times, timeWidth, clientWidth = append(times, text), max(timeWidth, len(text)),
			max(clientWidth, len(o.Client))
	}
	var b strings.Builder
	b.WriteString("These operations have no valid order:\n")
	for i, o := range p.Order.Operations {
		fmt.Fprintf(&b, "  %-*s  %-*s  %s %s\n", timeWidth, times[i], clientWidth, o.Client, o.Label, o.Outcome())
	}
	return b.String() + p.Order.Reason + ".\n"
}

// Call writes the beginning of an operation.
func (w Labeler) Call(o *linear.Operation) string {
	return w.Name(o.Name) + "(" + w.Values(o.Arguments) + ")"
}

// Return writes the end of an operation.
func (w Labeler) Return(o *linear.Operation, done datalog.Fact) string {
	if o.Unchecked && o.Second == nil {
		return w.Name(o.Name) + w.Word(" returns", " →")
	}
	return w.Name(o.Name) + " → " + w.value(done.Args[len(done.Args)-1])
}
