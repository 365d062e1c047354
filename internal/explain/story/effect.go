package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

func agree(a, b []datalog.Value) bool {
	return slices.EqualFunc(a, b, func(v, w datalog.Value) bool { return isAny(v) || isAny(w) || v == w })
}

// readers returns the attempts of some rules that read a fact.
func (t *teller) readers(rules []*datalog.Rule, f eval.FactID, failures int) (list []binding) {
	for _, rule := range rules {
		if t.purpose(rule.Head.Relation) == datalog.RejectedHelper {
			continue // it only ranks the options of a choice, pair by pair
		}
		for _, l := range rule.Body {
			if l.Kind != datalog.Positive || l.Atom.Relation != t.run.Relation(f) || l.Atom.At > 0 {
				continue
			}
			start := newBinding(rule, t.run.Time(f))
			if bind(l.Atom.Args, t.run.Args(f), start.vars) {
				list = append(list, t.attempts(start, failures)...)
			}
		}
	}
	return list
}

// changes reports whether a firing sends a message or changes what is stored.
func (t *teller) changes(b binding) bool {
	head, ok := t.source(b.group())
	switch {
	case !ok || !t.stored[head.Relation] || b.rule.Timing == datalog.Asynchronous:
		return true
	case b.time == t.run.EOT() && !t.deletes(b.rule) && !t.has(at(head, b.time)):
		return true // the write would take effect after the run
	case t.purpose(b.rule.Head.Relation) == datalog.DeleteHelper:
		return t.has(head) && !t.has(at(head, b.time+1))
	case t.has(head) && t.wouldEnd(head):
		return true
	case b.rule.Timing == datalog.Inductive:
		return t.has(head) && (b.rule.Aggregates() || !t.has(at(head, b.time)) || !t.carries(head.Relation))
	}
	return t.has(head) && !t.has(at(head, b.time-1)) || t.has(at(head, b.time+1)) && !t.has(head)
}

// wouldEnd reports whether a stored tuple holds only because it is written again.
func (t *teller) wouldEnd(tuple datalog.Fact) bool {
	if tuple.Time == 1 {
		return false
	}
	if t.program.Relations[tuple.Relation].Key != nil { // any write takes the place of the old value
		_, deleted := t.deletion(at(tuple, tuple.Time-1))
		return deleted
	}
	b, written := t.writing(t.find(tuple)[0])
	return !written || b.rule.Timing != datalog.Inductive || t.copied(b.rule) < 0
}

// carries reports whether a relation keeps its tuples by itself. Otherwise even a write of an old tuple
// has an effect.
func (t *teller) carries(id datalog.RelID) bool {
	return t.program.Relations[id].Key != nil || slices.ContainsFunc(t.rules[id], func(r *datalog.Rule) bool {
		return r.Timing == datalog.Inductive && t.copied(r) >= 0
	})
}

// competes reports whether a firing writes an old value while another one writes the same key, or has
// written it for this round.
func (t *teller) competes(b binding) bool {
	head, ok := t.source(b.group())
	if !ok || t.program.Relations[head.Relation].Key == nil {
		return false
	}
	key := t.keyPattern(head)
	for id := range datalog.RelID(len(t.program.Relations)) {
		if t.served[id] == head.Relation && t.purpose(id) == datalog.StoredHelper {
			before := datalog.Fact{Relation: id, Args: key.Args, Time: b.time}
			overridden := func(f eval.FactID) bool { return !agree(t.run.Args(f), head.Args) }
			if slices.ContainsFunc(t.find(before), overridden) {
				return true
			}
		}
	}
	return len(t.find(key)) > 1
}

// hasEffect reports whether a fact contributes to a message or to a change of any stored relation.
// It errs toward true, because "ignores" must never be printed for a message that has an effect.
func (t *teller) hasEffect(f eval.FactID, seen map[eval.FactID]bool) bool {
	seen[f] = true
	relation := t.run.Relation(f)
	for i := range t.program.Rules {
		rule := &t.program.Rules[i]
		for _, b := range t.readers([]*datalog.Rule{rule}, f, 0) {
			served := t.served[rule.Head.Relation]
			if rule.Timing != datalog.Deductive || served != datalog.NoRelation && t.stored[served] {
				if t.changes(b) || t.competes(b) {
					return true
				}
				continue
			}
			for _, view := range t.find(b.group()) {
				if !seen[view] && t.hasEffect(view, seen) {
					return true
				}
			}
		}
		if t.observer[rule.Head.Relation] && !t.stored[rule.Head.Relation] && rule.Timing == datalog.Deductive {
			continue // such a view matters only if it leads to a ghost
		}
		for j, l := range rule.Body { // the fact can also keep a rule from firing, or be read in a later round
			if l.Kind == datalog.Comparison || l.Atom.Relation != relation {
				continue
			}
			if l.Atom.At == t.run.Time(f) {
				return true
			}
			if l.Kind != datalog.Negative {
				continue
			}
			start := newBinding(rule, t.run.Time(f))
			if bind(l.Atom.Args, t.run.Args(f), start.vars) &&
				slices.ContainsFunc(t.attempts(start, 1), func(b binding) bool { return slices.Contains(b.failed, j) }) {
				return true
			}
		}
	}
	return t.stored[relation] && !t.has(at(t.run.Fact(f), t.run.Time(f)-1))
}

// inVain reports whether the write or deletion that a guard prevents happens anyway.
func (t *teller) inVain(g *Guard, head datalog.Fact) bool {
	if g.Keeps {
		time := g.attempt.time
		return !t.has(at(head, time)) || time < t.run.EOT() && !t.has(at(head, time+1))
	}
	return t.derives(head, g.attempt)
}

// derives reports whether the node of a failed attempt derives or sends a pattern in another way.
func (t *teller) derives(head datalog.Fact, attempt binding) bool {
	if t.sent[head.Relation] && t.sentAt(t.location(attempt), at(head, attempt.time)) != nil {
		return true
	}
	return t.has(head)
}
