package datalog

import "slices"

// This file builds the probes for timers that do not count what their rules seem to say.

// WithRestarts returns a program whose only invariant is violated if a timer begins anew only because a
// variable takes the next value of some state, such as a retry counter. The old and the new instance of its
// body are the first premises of the violation. It also returns the columns of those variables. The program is
// nil if there are none.
func (p *Program) WithRestarts(t Timer) (_ *Program, changing []int) {
	source := p.WithoutFaults()
	armed := &source.Rules[slices.IndexFunc(source.Rules, func(r Rule) bool { return r.Head.Relation == t.Armed })]
	var steady []int
	for column := range p.Relations[t.Timeout].Arity() {
		if column > 0 && source.readsValue(armed, armed.Head.Args[column].Term) {
			changing = append(changing, column)
		} else {
			steady = append(steady, column)
		}
	}
	if changing == nil {
		return nil, nil
	}
	w := p.probing(t.Armed)
	replaced := w.replacement(t.Armed, steady)
	w.add(Deductive, holds(w.Never, replaced[0].Atom.Args[0]), replaced...)
	return w.finish(), changing
}

// WithUnrestartedExpiry returns a program whose only invariant is violated if a timer would expire without the
// restarts by its changing columns: see [Program.WithRestarts].
func (p *Program) WithUnrestartedExpiry(t Timer, changing []int) *Program {
	w := p.probing(t.Armed)
	tuple := w.tuple(t.Armed)
	var steady []Term
	var types []Type
	for column, columnType := range p.Relations[t.Timeout].Types {
		if !slices.Contains(changing, column) {
			steady, types = append(steady, tuple[column]), append(types, columnType)
		}
	}
	running := w.observer(t.Armed, SeenHelper, types...)
	w.add(Deductive, holds(running, steady...), holds(t.Armed, tuple...))

	// Each step of the chain has the instances that have run for one more round.
	x, oldest := w.tuple(running), running
	for range t.After {
		before, older := w.observer(running, LastedHelper), w.observer(running, SeenHelper)
		w.add(Inductive, holds(before, x...), holds(oldest, x...))
		w.add(Deductive, holds(older, x...), holds(running, x...), holds(before, x...))
		oldest = older
	}
	w.add(Deductive, holds(w.Never, x[0]), holds(oldest, x...))
	return w.finish()
}

// readsValue reports whether a term of a rule is a variable for the current value of some state.
func (p *Program) readsValue(r *Rule, t Term) bool {
	return t.Kind == Variable && slices.ContainsFunc(r.Body, func(l Literal) bool {
		id, column := l.Atom.Relation, slices.Index(l.Atom.Args, t)
		if l.Kind != Positive || column < 0 || p.BuiltIn(id) || p.Relations[id].For != "" {
			return false
		}
		key := p.Relations[id].Key
		return (key != nil && !slices.Contains(key, column)) || p.changes(id, column, map[[2]int]bool{})
	})
}

// WithExpiry returns a program whose only invariant is violated if a timer expires.
func (p *Program) WithExpiry(t Timer) *Program { return p.forbidding(t.Timeout) }

// WithStart returns a program whose only invariant is violated if the body of a timer holds.
func (p *Program) WithStart(e TimedEvent) *Program { return p.forbidding(e.Armed) }

func (p *Program) forbidding(id RelID) *Program {
	w := p.probing(id)
	key := w.tuple(id)
	w.add(Deductive, holds(w.Never, key[0]), holds(id, key...))
	return w.finish()
}

// WithLastingBody returns a program whose only invariant is violated if the body of a timer holds in two
// rounds in a row.
func (p *Program) WithLastingBody(e TimedEvent) *Program {
	w := p.probing(e.Armed)
	key, before := w.tuple(e.Armed), w.observer(e.Armed, LastedHelper)
	w.add(Inductive, holds(before, key...), holds(e.Armed, key...))
	w.add(Deductive, holds(w.Never, key[0]), holds(e.Armed, key...), holds(before, key...))
	return w.finish()
}

// WithStoppedTimer returns a program whose only invariant is violated if a pause stops a timer. It is nil
// unless p has pauses.
func (p *Program) WithStoppedTimer(t Timer) *Program {
	if !p.rewritten.pauses || p.rewritten.legacy {
		return nil
	}
	w := p.probing(t.Armed)
	key := w.tuple(t.Armed)
	w.add(Deductive, holds(w.Never, key[0]), holds(t.Armed, key...), holds(p.rewritten.paused, key[0]))
	return w.finish()
}

// OnlyInvariantsRead returns a test of whether a timer runs at a node although no message or state depends on it, and
// its expiry leads to a violation. A timer that invariants read under a negation models what the node believes.
// It analyzes the whole program, so call it once for all timers.
func (p *Program) OnlyInvariantsRead() func(Timer) bool {
	source := p.WithoutFaults()
	var effects []RelID
	for i := range source.Rules {
		if r := &source.Rules[i]; (r.Timing != Deductive || source.IsMayRule(r)) && !source.GhostRule(r) {
			effects = append(effects, r.Head.Relation)
		}
	}
	accuses := source.Cone([]RelID{source.Never, source.Pre}, func(_ *Rule, l *Literal) bool { return l.Kind == Positive })
	hasEffect := source.Cone(effects, nil)
	return func(t Timer) bool {
		return !p.Relations[t.Timeout].Ghost && accuses[t.Timeout] && !hasEffect[t.Timeout]
	}
}
