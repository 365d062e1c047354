package provenance

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// cite formats a fact's source position in brackets.
func cite(f datalog.Fact) string {
	if f.Pos.IsValid() {
		return " [" + f.Pos.Short() + "]"
	}
	return ""
}

// show formats a value, without quotes if it is a string.
func show(v datalog.Value) string {
	if v.Type() == datalog.Text {
		return v.Text()
	}
	return v.String()
}

// describeFault describes a fault as a noun phrase.
func describeFault(f failure.Fault) string {
	if f.Kind == failure.Crash {
		return fmt.Sprintf("the crash of %s at %d", f.Node, f.Time)
	} else if f.Kind == failure.Outage {
		return fmt.Sprintf("the outage of %s, which restarts at %d", f.Node, f.Until)
	}
	return fmt.Sprintf("the %s %v", f.Kind.Description().Name, f)
}

// describeFaults describes one fault, or several omissions on one link.
func describeFaults(list []failure.Fault) string {
	if len(list) == 1 {
		return describeFault(list[0])
	}
	const maxListed = 3 // beyond this, omissions are summarized instead of listed
	if len(list) <= maxListed {
		return "the omissions " + failure.Names(list)
	}
	times := make([]int, len(list))
	for i, f := range list {
		times[i] = f.Time
	}
	first := list[0].String()
	return "the omissions " + strings.TrimSuffix(first, fmt.Sprintf(",%d)", times[0])) + "," + numeral.Ranges(times) + ")"
}

// timeRanges is [numeral.Ranges] with a custom separator between the ends of a range.
func timeRanges(list []int, to string) string {
	return strings.ReplaceAll(numeral.Ranges(list), "…", to)
}
