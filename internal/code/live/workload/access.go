package workload

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/history"
	"molly/internal/code/live/check"
)

// Access describes the part of the state that an operation uses.
type Access struct {
	F        string
	Keys     []string // a workload without keys has the single key ""
	ReadOnly bool
}

// Access interprets an operation that Request has completed and Op.String has formatted.
func (w *Workload) Access(text string) Access {
	f, arguments, _ := strings.Cut(text, " ")
	a, value := Access{F: f, ReadOnly: f == history.Read}, history.Value(arguments)
	switch call := w.calls[f]; {
	case w.Final.Key != nil || call.argument == "msg":
		key, _, _ := strings.Cut(arguments, " ")
		a.Keys = []string{key}
	case call.argument == "offsets":
		a.Keys = slices.Sorted(maps.Keys(check.Decode[check.Offsets](value)))
		a.ReadOnly = f == "poll"
	case call.argument == "keys":
		a.Keys, a.ReadOnly = check.Decode[[]string](value), true
	case call.argument == "txn":
		a.ReadOnly = true
		for _, step := range check.Decode[[]check.Micro](value) {
			a.Keys = append(a.Keys, strconv.Itoa(step.Key))
			a.ReadOnly = a.ReadOnly && step.F == "r"
		}
	default:
		a.Keys = []string{""}
	}
	return a
}
