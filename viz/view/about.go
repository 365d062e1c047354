package view

import (
	"slices"

	"molly/dedalus/datalog"
)

// About returns the node that a tuple belongs to, if any: its first column, or else the only node
// among its columns. It also returns the other columns as text.
func About(nodes []string, tuple []datalog.Value) (node, rest string, ok bool) {
	return words{}.about(nodes, tuple)
}

func (w words) about(nodes []string, tuple []datalog.Value) (node, rest string, ok bool) {
	at := locationOf(nodes, tuple)
	if at == noColumn {
		return "", w.arguments(tuple), false
	}
	return tuple[at].Text(), w.arguments(slices.Delete(slices.Clone(tuple), at, at+1)), true
}

// locationOf returns the column with the node of [About], or noColumn.
func locationOf(nodes []string, tuple []datalog.Value) int {
	isLocation := func(v datalog.Value) bool { return isNode(nodes, v) }
	at := slices.IndexFunc(tuple, isLocation)
	if at < 0 || (at > 0 && slices.ContainsFunc(tuple[at+1:], isLocation)) {
		return noColumn
	}
	return at
}

func isNode(nodes []string, v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(nodes, v.Text())
}
