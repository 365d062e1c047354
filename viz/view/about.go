package view

import (
	"slices"

	"molly/dedalus/datalog"
)

// About returns the node that a tuple belongs to, if any: its first column, or else the only node
// among its columns. It also returns the other columns as text.
func About(nodes []string, tuple []datalog.Value) (node, rest string, ok bool) {
	at := -1
	for i, v := range tuple {
		if !isNode(nodes, v) {
			continue
		}
		if at >= 0 {
			return "", datalog.FormatArgs(tuple), false
		}
		at = i
		if i == 0 {
			break
		}
	}
	if at < 0 {
		return "", datalog.FormatArgs(tuple), false
	}
	return tuple[at].Text(), datalog.FormatArgs(slices.Delete(slices.Clone(tuple), at, at+1)), true
}

func isNode(nodes []string, v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(nodes, v.Text())
}
