package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// reaction is what the rules of a node make of one event.
type reaction struct {
	failed []binding // the attempts that read the event, or a tuple that it derives in its round
	fired  []binding
	// seen has the event and those tuples. Its value is false for one that is stored, or follows from such a one.
	seen map[eval.FactID]bool
}

// react follows a fact through the rules that read it in its round.
func (t *teller) react(f eval.FactID) (r reaction) {
	r.seen = map[eval.FactID]bool{f: true}
	for work := []eval.FactID{f}; len(work) > 0 && t.ctx.Err() == nil; work = work[1:] {
		for _, b := range t.readers(t.readersOf[t.run.Relation(work[0])], work[0], maxFailures) {
			if b.failed != nil {
				r.failed = append(r.failed, b)
				continue
			}
			r.fired = append(r.fired, b)
			head := b.group()
			if b.rule.Timing != datalog.Deductive || t.stored[head.Relation] && t.has(at(head, b.time-1)) {
				continue
			}
			for _, derived := range t.find(head) {
				if _, known := r.seen[derived]; !known {
					served := t.served[head.Relation]
					r.seen[derived] = r.seen[work[0]] && (served == datalog.NoRelation || !t.stored[served])
					work = append(work, derived)
				}
			}
		}
	}
	slices.SortStableFunc(r.failed, closerFirst)
	return r
}

// isHandler reports whether a rule is one that the author wrote for a node, other than to keep a tuple.
func (s *schema) isHandler(r *datalog.Rule) bool {
	served := s.served[r.Head.Relation]
	if served == datalog.NoRelation || !r.Pos.IsValid() || r.Generated() || s.program.Relations[served].Ghost {
		return false
	}
	return (s.copied(r) < 0 || s.deletes(r) || r.Timing == datalog.Asynchronous) && !s.observes(r)
}

// acts reports whether a rule is a handler that stores, deletes or sends.
func (s *schema) acts(r *datalog.Rule) bool {
	served := s.served[r.Head.Relation]
	return s.isHandler(r) && (s.stored[served] || s.sent[served])
}

// observes reports whether a rule only serves an invariant: it derives a property, or reads other nodes.
func (s *schema) observes(r *datalog.Rule) bool {
	p, head := s.program, r.Head.Relation
	if head == p.Pre || head == p.Post || head == p.Never || p.Relations[head].Claims {
		return true
	}
	return s.observer[head] && !s.stored[head] && r.Timing == datalog.Deductive && s.readsRemote(r)
}

// remarksOn returns the guards that refuse an event, and the tuples that a rule keeps because of it.
func (l *listing) remarksOn(e event, f eval.FactID) (list []*Step) {
	r, relation := l.teller.react(f), l.teller.run.Relation(f)
	refusals := l.teller.refusalsIn(r, e)
	observed := l.teller.observer[relation]
	for _, b := range r.fired {
		head := b.head()
		id := head.Relation
		observed = observed || l.teller.isSource(id) && !l.teller.stored[id] && l.teller.observer[id]
		if e.step == nil || e.time == l.last || !l.teller.keeps(b) || l.teller.nodeOf(head) != e.node {
			continue
		}
		if _, isNew := r.seen[l.teller.find(at(head, b.time))[0]]; !isNew {
			list = append(list, l.teller.keeping(b, e.step))
		}
	}
	// A message that is counted, or that an invariant reads, is not ignored. In the last round, its
	// effects are unknown.
	counts := slices.ContainsFunc(refusals, func(s *Step) bool { return s.Guard.Counted != datalog.NoRelation })
	counts = counts || slices.ContainsFunc(l.teller.rules[relation], func(r *datalog.Rule) bool {
		return r.Timing == datalog.Asynchronous && r.Aggregates()
	})
	message := e.step != nil && (e.step.Kind == Message || e.step.Kind == Handle)
	if message && !counts && (!observed || refusals != nil) && e.time < l.last &&
		!l.teller.hasEffect(f, map[eval.FactID]bool{}) {
		return append(list, l.teller.ignoring(e, refusals))
	}
	for _, s := range refusals {
		if len(s.Guard.attempt.failed) == 1 && l.teller.refuses(s) && s.Tuple.Time <= l.last {
			list = append(list, s)
		}
	}
	return list
}

// refuses reports whether the guard of a refusal tests state. One that tests configuration, or lacks
// a second event, is only worth a remark if nothing else becomes of a message.
func (t *teller) refuses(s *Step) bool { return t.possible(s.Guard.attempt) && !t.awaitsEvent(s.Guard) }

// refusalsIn returns a step for each tuple that a reaction fails to derive or delete, closest first.
func (t *teller) refusalsIn(r reaction, e event) (list []*Step) {
	// The event acts if a handler fires, or would only store what the node has.
	acts := slices.ContainsFunc(r.fired, func(b binding) bool { return t.acts(b.rule) }) ||
		slices.ContainsFunc(r.failed, func(b binding) bool {
			head, _ := t.source(b.group())
			return t.acts(b.rule) && t.stored[head.Relation] && t.has(at(head, b.time)) && !t.deletes(b.rule)
		})
	for _, b := range r.failed {
		head, _ := t.source(b.group())
		if !t.isHandler(b.rule) || t.location(b) != e.node ||
			slices.ContainsFunc(r.fired, func(other binding) bool { return t.isOtherBranch(other, b) }) {
			continue
		}
		g := t.rootGuard(b, b.failed[0], 0)
		if g == nil || !t.possible(b) && (g.Kind == datalog.Comparison || len(b.failed) > 1) ||
			acts && (t.awaitsEvent(g) || !t.possible(b)) {
			continue
		}
		// The rules that read a stored message mostly wait for more, and are tried again in every round.
		direct := slices.ContainsFunc(b.premises, func(f eval.FactID) bool { return r.seen[f] })
		if !direct && !t.isReplaced(g) {
			continue
		}
		g.Keeps = t.deletes(b.rule)
		if t.inVain(g, head) || slices.ContainsFunc(list, func(s *Step) bool { return s.failsAt(g) }) {
			continue
		}
		i := slices.IndexFunc(list, func(s *Step) bool {
			return s.Tuple.Equal(head) && s.Guard.Keeps == g.Keeps && len(s.Guard.attempt.failed) == 1 && t.refuses(s)
		})
		if s := t.refusal(e.node, head, g, e.step); i >= 0 && len(b.failed) == 1 && t.refuses(s) {
			list[i].Others = append(list[i].Others, g)
		} else {
			list = append(list, s)
		}
	}
	return list
}

// isReplaced reports whether a guard fails because a stored tuple has another value.
func (t *teller) isReplaced(g *Guard) bool {
	if g.Kind != datalog.Positive || !t.stored[g.Tuple.Relation] {
		return false
	}
	_, replaced := t.instead(g.Tuple)
	return replaced
}

// isOtherBranch reports whether a firing makes a failed attempt only a branch that is not taken: it is for
// the same relation, needs the attempt to fail, or tests the same premise for another outcome.
func (t *teller) isOtherBranch(fired, attempt binding) bool {
	if !t.isHandler(fired.rule) {
		return false
	}
	head, failing := attempt.rule.Head.Relation, attempt.rule.Body[attempt.failed[0]]
	if t.served[fired.rule.Head.Relation] == t.served[head] && t.deletes(fired.rule) == t.deletes(attempt.rule) {
		return true
	}
	sides := func(r *datalog.Rule, l datalog.Literal) []string {
		return slices.Sorted(slices.Values([]string{l.Left.Format(r.Vars), l.Right.Format(r.Vars)}))
	}
	for i, l := range fired.rule.Body {
		switch {
		case l.Kind == datalog.Negative && l.Atom.Relation == head && t.acts(fired.rule):
			return true
		case l.Kind == datalog.Comparison && failing.Kind == datalog.Comparison:
			if l.Op != failing.Op && slices.Equal(sides(fired.rule, l), sides(attempt.rule, failing)) {
				return true
			}
		case l.Kind != datalog.Comparison && failing.Kind != datalog.Comparison && l.Atom.Relation == failing.Atom.Relation:
			if l.Kind != failing.Kind && agree(fired.atom(i).Args, attempt.atom(attempt.failed[0]).Args) ||
				l.Kind == datalog.Positive && failing.Kind == datalog.Positive && hasConstant(failing.Atom) &&
					(hasConstant(l.Atom) || t.advances(fired, attempt.atom(attempt.failed[0]))) {
				return true
			}
		}
	}
	return false
}

// advances reports whether a firing gives the key of a missing tuple a new value, as a counter does. The
// line of that change has the old value already.
func (t *teller) advances(fired binding, missing datalog.Fact) bool {
	head, _ := t.source(fired.group())
	return t.program.Relations[missing.Relation].Key != nil && covers(t.keyPattern(missing), head) && t.changes(fired)
}

func hasConstant(a datalog.Atom) bool {
	return slices.ContainsFunc(a.Args[1:], func(t datalog.Term) bool { return t.Kind == datalog.Constant })
}

// ignoring returns the step for a message without effect, with the guards of its closest attempts.
func (t *teller) ignoring(e event, refusals []*Step) *Step {
	if slices.ContainsFunc(refusals, t.refuses) {
		refusals = slices.DeleteFunc(refusals, func(s *Step) bool { return !t.refuses(s) })
	}
	s := t.refusal(e.node, at(e.step.Tuple, e.time), nil, e.step)
	s.Time, s.Ignored = e.time, true
	for _, other := range refusals {
		if s.Guard == nil {
			s.Tuple, s.Guard, s.Others = other.Tuple, other.Guard, other.Others
		} else if len(other.Guard.attempt.failed) == 1 && !s.failsAt(other.Guard) {
			s.Others = append(s.Others, other.Guard)
		}
	}
	return s
}

// refusal returns a step for a guard that keeps a node from deriving a tuple. The trigger may be nil.
func (t *teller) refusal(node string, head datalog.Fact, g *Guard, trigger *Step) *Step {
	s := &Step{Kind: Refusal, Node: node, Tuple: head, Guard: g}
	if g != nil {
		s.Time = g.attempt.time
	}
	if trigger != nil && trigger.Kind != Timeout {
		s.Trigger = trigger
	}
	s.basis = func() *reads {
		r := &reads{}
		r.add(Cause{Step: trigger})
		for _, g := range s.guards() {
			r.merge(t.guardReads(g), Cause{})
		}
		return r
	}
	return s
}

func (s *Step) guards() []*Guard {
	if s.Guard == nil {
		return nil
	}
	return append([]*Guard{s.Guard}, s.Others...)
}

// failsAt reports whether a step has a guard already, possibly from another rule.
func (s *Step) failsAt(g *Guard) bool {
	return slices.ContainsFunc(s.guards(), func(known *Guard) bool {
		if g.Kind == datalog.Comparison {
			return known.source() == g.source() && slices.Equal(known.variables, g.variables)
		}
		return known.Kind == g.Kind && known.Tuple.Equal(g.Tuple)
	})
}

// sameRefusal reports whether another step of the same moment already has the guard of a refusal.
func (s *Step) sameRefusal(other *Step) bool {
	return s.Kind == Refusal && other.Kind == Refusal && other.failsAt(s.Guard)
}

// keeps reports whether a firing is that of a rule which the author wrote to carry a tuple on, possibly
// through views.
func (t *teller) keeps(b binding) bool {
	r, head := b.rule, b.head()
	if r.Timing != datalog.Inductive || !t.isSource(head.Relation) || !r.Pos.IsValid() || r.Generated() || !t.has(head) ||
		t.copied(r) < 0 && t.carries(head.Relation) {
		return false
	}
	held := t.find(at(head, b.time))
	return held != nil && slices.Contains(t.withPremises(b.premises), held[0])
}

// keeping returns the remark that a node keeps a tuple on an event.
func (t *teller) keeping(b binding, trigger *Step) *Step {
	s, fresh := t.step(Still, at(b.head(), b.time))
	if fresh {
		s.Trigger = trigger
		s.basis = func() *reads {
			r := &reads{}
			t.readBinding(r, b)
			return r
		}
	}
	return s
}
