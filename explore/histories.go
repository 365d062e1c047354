package explore

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/history"
	"molly/node"
)

// report is an entry of a client history: an invocation, a completion or a client restart.
type report struct {
	client  int
	restart bool
	history.Event
}

// histories interns client histories. Linearizability depends only on which completions precede
// which invocations, so histories that differ in the order of adjacent invocations, or of adjacent
// completions, get the same number.
type histories struct {
	system  *node.System
	lists   [][]report
	numbers map[string]int32
	next    map[extension]int32
}

type extension struct {
	from  int32
	event *node.Event
}

func newHistories(s *node.System, prefix []*node.Event) histories {
	var first []report
	for _, e := range prefix {
		first = appendReports(first, e)
	}
	return histories{s, [][]report{first}, map[string]int32{keyOf(first): 0}, map[extension]int32{}}
}

func appendReports(list []report, e *node.Event) []report {
	// A restart matters only if the node is a client, whose operation IDs it frees for reuse.
	if e.Kind == node.Restart && slices.ContainsFunc(list, func(r report) bool { return r.client == e.Node }) {
		list = append(list, report{client: e.Node, restart: true})
	}
	for _, op := range e.Ops {
		list = append(list, report{e.Node, false, op})
	}
	return list
}

func keyOf(list []report) string {
	var key strings.Builder
	for len(list) > 0 {
		n := 1
		for n < len(list) && (list[n].Type == history.Invoke) == (list[0].Type == history.Invoke) {
			n++
		}
		byClient := func(a, b report) int { return a.client - b.client }
		for _, r := range slices.SortedStableFunc(slices.Values(list[:n]), byClient) {
			fmt.Fprintf(&key, "%d%t%q%q%q%q%q", r.client, r.restart, r.Type, r.ID, r.F, r.Key, r.Value)
		}
		list = list[n:]
	}
	return key.String()
}

// extend returns the history after an event, or an error if it is invalid or not linearizable.
func (h *histories) extend(from int32, e *node.Event, coverage *node.Coverage) (int32, error) {
	if n, known := h.next[extension{from, e}]; known {
		return n, nil
	}
	list := appendReports(slices.Clip(h.lists[from]), e)
	key := keyOf(list)
	n, known := h.numbers[key]
	if !known {
		if err := h.check(list, len(h.lists[from]), coverage); err != nil {
			return 0, err
		}
		n, h.lists = int32(len(h.lists)), append(h.lists, list)
		h.numbers[key] = n
	}
	h.next[extension{from, e}] = n
	return n, nil
}

// check validates the reports from an index on, and checks linearizability.
func (h *histories) check(list []report, from int, coverage *node.Coverage) error {
	var all history.History
	model := cmp.Or(h.system.Model, history.Register())
	for i, r := range list {
		client := h.system.Nodes[r.client]
		if r.restart {
			all.Restart(client)
			continue
		}
		op, err := all.Add(client, r.Event)
		linearizable := true
		switch {
		case err != nil || i < from:
		case r.Type == history.Invoke && model.Validate != nil:
			err = model.Validate(op)
		case op.Outcome != history.Unknown:
			linearizable, err = model.Linearizable(all.Operations(), op.Key)
		}
		if err != nil || !linearizable {
			return cmp.Or(err, errors.New("a history is not linearizable"))
		}
	}
	coverage.AddOperations(all.Operations())
	return nil
}
