package clock

import (
	"slices"

	"molly/dedalus/datalog"
)

// Timeouts returns the numbers of rounds for which the rules of a program wait, in increasing order. They come
// from after and every, from conditions on the clock, such as a deadline now + 12, and from counters of rounds.
// Like [LastMilestone], it gives estimates, and ignores the values that only a run can compute.
func Timeouts(p *datalog.Program) (list []int) {
	p = p.WithoutFaults()
	counters := roundCounters(p)
	durations := slices.Clone(counters) // the columns whose greatest value is a timeout
	for _, t := range p.Timers() {
		list = append(list, t.After, t.Every)
		// Variable durations are the columns that only the armed helper has.
		for i := p.Relations[t.Timeout].Arity(); i < p.Relations[t.Armed].Arity(); i++ {
			durations = append(durations, Column{t.Armed, i})
		}
	}
	if len(durations) == 0 && !readsClock(p) {
		return plausible(list)
	}
	columns := newFlow(p)
	for _, c := range durations {
		list = append(list, columns.columns[c].greatest())
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		if disabled(r) || r.Everywhere {
			continue
		}
		for _, c := range columns.conditions(r) {
			list = append(list, c.lastChange(false)-1) // the earliest deadline is set at time 1
		}
		for _, c := range counters {
			list = append(list, thresholds(r, c)...)
		}
	}
	return plausible(list)
}

// plausible sorts some timeouts, and deletes those that are no wait or stand for infinity.
func plausible(list []int) []int {
	list = slices.DeleteFunc(list, func(rounds int) bool { return rounds < 2 || rounds > longestWait })
	slices.Sort(list)
	return slices.Compact(list)
}

// roundCounters returns the columns that a rule counts up or down in each round, as in
//
//	left(N, K - 1)@next :- left(N, K), K > 0;
//
// Terms and log indexes are not among them, because their rules need an event or relate them to other state.
func roundCounters(p *datalog.Program) (list []Column) {
	lasting := lastingRelations(p)
	for i := range p.Rules {
		r := &p.Rules[i]
		if r.Timing != datalog.Inductive || p.Relations[r.Head.Relation].Purpose.OfTimer() || !readsOnly(r, lasting) {
			continue
		}
		for _, l := range r.Body {
			if l.Kind != datalog.Positive || p.SourceName(l.Atom.Relation) != p.SourceName(r.Head.Relation) {
				continue
			}
			for index, t := range l.Atom.Args {
				if t.Kind == datalog.Variable && onlyCounts(r, t) {
					list = append(list, Column{l.Atom.Relation, index})
				}
			}
		}
	}
	return list
}

// onlyCounts reports whether the head of a rule adds a constant to a variable or subtracts one, and the body
// binds that variable once and compares it only with constants.
func onlyCounts(r *datalog.Rule, variable datalog.Term) bool {
	steps := slices.ContainsFunc(r.Head.Args, func(h datalog.HeadTerm) bool {
		t := h.Term
		adds := t.Kind == datalog.Expression && (t.Op == datalog.Add || t.Op == datalog.Sub)
		return adds && *t.Left == variable && t.Right.Kind == datalog.Constant
	})
	uses := 0
	for _, l := range r.Body {
		if _, found := comparedWith(l, variable); found {
			continue
		}
		for _, t := range append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...) {
			t.Variables(func(v datalog.VarID) {
				if v == variable.Var {
					uses++
				}
			})
		}
	}
	return steps && uses == 1
}

// comparedWith returns the constant with which a premise compares a term.
func comparedWith(l datalog.Literal, t datalog.Term) (_ int, found bool) {
	other := l.Right
	if other == t {
		other = l.Left
	}
	compares := l.Kind == datalog.Comparison && (l.Left == t || l.Right == t)
	return int(min(other.Value.Number(), Forever)), compares && other.Kind == datalog.Constant
}

// thresholds returns the constants with which a rule compares or matches a column.
func thresholds(r *datalog.Rule, c Column) (list []int) {
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison || l.Atom.Relation != c.Relation {
			continue
		}
		t := l.Atom.Args[c.Index]
		if t.Kind == datalog.Constant {
			list = append(list, valuesOf(t.Value).greatest())
		}
		for _, test := range r.Body {
			if n, found := comparedWith(test, t); found {
				list = append(list, n)
			}
		}
	}
	return list
}

// lastingRelations marks the relations that can hold in round after round without a message or an input.
func lastingRelations(p *datalog.Program) []bool {
	lasting := make([]bool, len(p.Relations))
	for id := range datalog.RelID(len(lasting)) {
		lasting[id] = p.BuiltIn(id) && id != p.Boot
	}
	for _, f := range p.Lasting {
		lasting[f.Relation] = true
	}
	for grew := true; grew; {
		grew = false
		for i := range p.Rules {
			r := &p.Rules[i]
			head := r.Head.Relation
			readsHead := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
				return l.Kind == datalog.Positive && l.Atom.Relation == head
			})
			stored := r.Timing == datalog.Inductive && readsHead && p.Delivered(head) == head
			derived := r.Timing != datalog.Asynchronous && readsOnly(r, lasting)
			if !lasting[head] && (stored || derived) {
				lasting[head] = true
				grew = true
			}
		}
	}
	return lasting
}

// readsOnly reports whether the relations of all positive premises of a rule are marked.
func readsOnly(r *datalog.Rule, marked []bool) bool {
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !marked[l.Atom.Relation]
	})
}
