package linearizable

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// The monitor has a slot for each open operation, and each slot multiplies its states. This file estimates how
// many it needs. The verdict does not depend on the estimate: a run that needs more ends with an error.
// The estimate is generous, because it must suit every failure model. A proof tries smaller numbers first.

const (
	maxOpen     = 8  // operations of one client on one key
	maxSlots    = 24 // of all clients
	defaultOpen = 3  // for a client that does not wait for its operations
)

func (d declaration) allotSlots() {
	held := columnStrings(d.u)
	d.Clients = slices.Sorted(maps.Keys(held[column{d.Call.Name, 0}]))
	d.Keys = slices.Sorted(maps.Keys(held[column{d.Call.Name, fixedColumns}]))
	d.Slots = max(1, min(d.estimateOpen(), maxOpen, maxSlots/max(1, len(d.Clients))))
	if d.Open != nil {
		n, ok := d.Open.Number()
		if !ok || n < 1 || n > maxOpen {
			d.u.Fail(d.Open.Span, code, fmt.Sprintf("a client can have 1 to %d open operations", maxOpen), "")
			return
		}
		d.Slots = int(n)
	}
	if total := len(d.Clients) * d.Slots; total > maxSlots {
		d.u.Fail(d.Span, code, fmt.Sprintf("%d clients can have %d open operations; the limit is %d", len(d.Clients), total, maxSlots),
			"use fewer clients: two or three find most bugs")
	}
}

func (d declaration) estimateOpen() int {
	open := 1
	fixed := map[string]int{} // by client, or "" for any: the calls with a constant ID that do not wait
	w := waiting{d, map[*ast.Clause]bool{}}
	for _, c := range d.u.Clauses {
		switch {
		case c.Name != d.Call.Name || c.Deletes || switchedOff(c):
		case !c.Fact && w.waits(c) && !d.outlivesRestart():
		case c.Cols[1].Kind == datalog.Constant:
			fixed[c.Cols[0].Value.Text()]++
		default:
			open = defaultOpen
		}
	}
	for _, client := range d.Clients {
		open = max(open, fixed[client]+fixed[""])
	}
	return open
}

// switchedOff reports whether a rule compares constants and so never fires.
func switchedOff(c *ast.Clause) bool {
	return slices.ContainsFunc(c.Body, func(l *ast.Literal) bool {
		return l.Atom == nil && l.Left.Kind == datalog.Constant && l.Right.Kind == datalog.Constant &&
			!l.Op.Holds(l.Left.Value.Compare(l.Right.Value))
	})
}

// outlivesRestart reports whether calls depend on stable state, with which a restarted client can go on.
func (d declaration) outlivesRestart() bool {
	sources := map[string]bool{d.Call.Name: true}
	d.u.Dependencies(sources, func(c *ast.Clause) bool { return c.Timing == datalog.Deductive })
	return slices.ContainsFunc(d.u.Stable, func(s ast.Named) bool { return sources[s.Name] })
}

// waiting decides whether a rule seems to fire again only after an operation has returned.
type waiting struct {
	declaration
	known map[*ast.Clause]bool
}

func (w waiting) waits(c *ast.Clause) bool {
	if _, seen := w.known[c]; !seen {
		w.known[c] = false // for a cycle
		w.known[c] = c.Timing != datalog.Asynchronous && (w.firesWith(c, w.Done.Name, 0) || slices.ContainsFunc(c.Body, w.enabledByReturn))
	}
	return w.known[c]
}

// enabledByReturn reports whether a premise, once it is used up, is restored only by rules that wait.
func (w waiting) enabledByReturn(l *ast.Literal) bool {
	if l.Atom == nil {
		return false
	}
	declared := w.u.Declared[l.Atom.Name]
	byDeletion := l.Kind == datalog.Negative && declared != nil && declared.Deleted
	enabled := false
	for _, c := range w.u.Clauses {
		if c.Name == l.Atom.Name && c.Deletes == byDeletion && !c.Fact && !switchedOff(c) && compatible(c.Args(), l.Atom.Args) {
			if !w.waits(c) {
				return false
			}
			enabled = true
		}
	}
	return enabled
}

// firesWith reports whether a rule has the positive premises of a rule for a relation, directly or through views.
func (w waiting) firesWith(c *ast.Clause, relation string, depth int) bool {
	const maxDepth = 3
	missing := func(need *ast.Literal) bool {
		return need.Kind == datalog.Positive && !slices.ContainsFunc(c.Body, func(l *ast.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.Name == need.Atom.Name && compatible(l.Atom.Args, need.Atom.Args)
		}) && (w.u.Declared[need.Atom.Name] != nil || depth == maxDepth || !w.firesWith(c, need.Atom.Name, depth+1))
	}
	return slices.ContainsFunc(w.u.Clauses, func(other *ast.Clause) bool {
		return other.Name == relation && !other.Fact && other.Timing == datalog.Deductive && !switchedOff(other) &&
			!slices.ContainsFunc(other.Body, missing)
	})
}

// compatible reports whether two lists of arguments have no different constants.
func compatible(a, b []*ast.Expr) bool {
	return slices.EqualFunc(a, b, func(x, y *ast.Expr) bool {
		return x.Kind != datalog.Constant || y.Kind != datalog.Constant || x.Value == y.Value
	})
}
