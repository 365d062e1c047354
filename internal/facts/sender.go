package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// NamesSender reports whether every rule that sends a relation puts the sender in a column.
func (h *History) NamesSender(relation datalog.RelID, column int) bool {
	arity, sends := h.Program.Relations[relation].Arity(), false
	for _, r := range h.Writers(relation) {
		if r.Timing == datalog.Asynchronous {
			sends = true
			if !h.isLocation(r, h.headColumns(r, arity)[column].Term) {
				return false
			}
		}
	}
	return sends
}

// isLocation reports whether a term is the location of a rule, literally or through configuration
// such as self(N, N).
func (h *History) isLocation(r *datalog.Rule, term datalog.Term) bool {
	same := func(a, b datalog.Term) bool { return a.Format(r.Vars) == b.Format(r.Vars) }
	return same(term, *r.Location) || slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		if l.Kind != datalog.Positive || !h.Constant[l.Atom.Relation] {
			return false
		}
		i := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return same(t, term) })
		return i > 0 && same(l.Atom.Args[0], *r.Location) && h.repeatsLocation(columnOf{l.Atom.Relation, i})
	})
}

type columnOf struct {
	relation datalog.RelID
	index    int
}

// repeatsLocation reports whether a column equals the first one throughout the run.
func (h *History) repeatsLocation(c columnOf) bool {
	repeats, known := h.identities[c]
	if known {
		return repeats
	}
	repeats = true
	for time := 1; time <= h.Run.EOT() && repeats; time++ {
		for _, f := range h.Run.At(c.relation, time) {
			args := h.Run.Args(f)
			repeats = repeats && args[c.index] == args[0]
		}
	}
	h.identities[c] = repeats
	return repeats
}
