package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Reaction is what the rules of a node make of one event.
type Reaction struct {
	Failed []Binding // the attempts that read the event, or a tuple that it derives in its round
	Fired  []Binding
	// Seen has the event and those tuples. Its value is false for one that is stored, or follows from such a one.
	Seen map[eval.FactID]bool
}

// React follows a fact through the rules that read it in its round.
func (h *History) React(f eval.FactID) (r Reaction) {
	r.Seen = map[eval.FactID]bool{f: true}
	for work := []eval.FactID{f}; len(work) > 0 && h.ctx.Err() == nil; work = work[1:] {
		for _, b := range h.readers(h.readersOf[h.Run.Relation(work[0])], work[0], MaxFailures) {
			if b.Failed != nil {
				r.Failed = append(r.Failed, b)
				continue
			}
			r.Fired = append(r.Fired, b)
			head := b.Group()
			if b.Rule.Timing != datalog.Deductive || (h.Stored[head.Relation] && h.Has(At(head, b.Time-1))) {
				continue
			}
			for _, derived := range h.Find(head) {
				if _, known := r.Seen[derived]; !known {
					served := h.Served[head.Relation]
					r.Seen[derived] = r.Seen[work[0]] && (served == datalog.NoRelation || !h.Stored[served])
					work = append(work, derived)
				}
			}
		}
	}
	slices.SortStableFunc(r.Failed, CloserFirst)
	return r
}

// IsReplaced reports whether a guard fails because a stored tuple has another value.
func (h *History) IsReplaced(g *Guard) bool {
	if g.Kind != datalog.Positive || !h.Stored[g.Tuple.Relation] {
		return false
	}
	_, replaced := h.Instead(g.Tuple)
	return replaced
}

// IsOtherBranch reports whether a firing makes a failed attempt only a branch that is not taken: it is for
// the same relation, needs the attempt to fail, or tests the same premise for another outcome.
func (h *History) IsOtherBranch(fired, attempt Binding) bool {
	if !h.IsHandler(fired.Rule) {
		return false
	}
	head, failing := attempt.Rule.Head.Relation, attempt.Rule.Body[attempt.Failed[0]]
	if h.Served[fired.Rule.Head.Relation] == h.Served[head] && h.Deletes(fired.Rule) == h.Deletes(attempt.Rule) {
		return true
	}
	sides := func(r *datalog.Rule, l datalog.Literal) []string {
		return slices.Sorted(slices.Values([]string{l.Left.Format(r.Vars), l.Right.Format(r.Vars)}))
	}
	for i, l := range fired.Rule.Body {
		switch {
		case l.Kind == datalog.Negative && l.Atom.Relation == head && h.Acts(fired.Rule):
			return true
		case l.Kind == datalog.Comparison && failing.Kind == datalog.Comparison:
			if l.Op != failing.Op && slices.Equal(sides(fired.Rule, l), sides(attempt.Rule, failing)) {
				return true
			}
		case l.Kind != datalog.Comparison && failing.Kind != datalog.Comparison &&
			l.Atom.Relation == failing.Atom.Relation:
			if (l.Kind != failing.Kind && Agree(fired.Atom(i).Args, attempt.Atom(attempt.Failed[0]).Args)) ||
				(l.Kind == datalog.Positive && failing.Kind == datalog.Positive && hasConstant(failing.Atom) &&
					(hasConstant(l.Atom) || h.advances(fired, attempt.Atom(attempt.Failed[0])))) {
				return true
			}
		}
	}
	return false
}

// advances reports whether a firing gives the key of a missing tuple a new value, as a counter does. The
// line of that change has the old value already.
func (h *History) advances(fired Binding, missing datalog.Fact) bool {
	head, _ := h.Source(fired.Group())
	return h.Program.Relations[missing.Relation].Key != nil &&
		Covers(h.KeyPattern(missing), head) && h.changes(fired)
}

func hasConstant(a datalog.Atom) bool {
	return slices.ContainsFunc(a.Args[1:], func(t datalog.Term) bool { return t.Kind == datalog.Constant })
}

// Keeps reports whether a firing is that of a rule which the author wrote to carry a tuple on, possibly
// through views.
func (h *History) Keeps(b Binding) bool {
	r, head := b.Rule, b.Head()
	if r.Timing != datalog.Inductive || !h.IsSource(head.Relation) ||
		!r.Pos.IsValid() || r.Generated() || !h.Has(head) ||
		(h.Copied(r) < 0 && h.carries(head.Relation)) {
		return false
	}
	held := h.Find(At(head, b.Time))
	return held != nil && slices.Contains(h.WithPremises(b.Premises), held[0])
}
