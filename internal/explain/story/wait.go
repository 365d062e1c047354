package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
)

// wait is a question about the lasting state of a stuck run: why a stored tuple keeps holding, or why
// nothing comes to match a pattern.
type wait struct {
	datalog.Fact
	holds bool

	blocks   []*block
	underway *Step // a message that would end the wait
	remote   bool  // only remote blocks raise the question
}

// block is an attempt to end a wait, with the guard at which it fails and the questions that this raises.
type block struct {
	attempt facts.Binding
	guard   *facts.Guard
	known   *Step // the refusal in the loop that has the guard, or nil
	next    []*wait
	// remote is set if the block is only worth a line as a part of an open chain.
	remote bool
}

// inquiry collects the waits of a run.
type inquiry struct {
	teller *teller
	waits  []*wait
}

// findWaits explains what a run without progress waits for. It follows each missing tuple to the rules
// that come closest to deriving it, until a comparison or a tuple that holds blocks them, or the loop shows
// how they refuse a message.
//
// A chain of waits is open if it ends at an option that is not taken or at a message that is underway.
// An open chain also continues through the state behind a guard, and displaces the chains without a reason.
func (t *teller) findWaits() {
	if !t.progress() {
		return
	}
	q := &inquiry{teller: t}
	for _, c := range t.story.Conflict {
		if !c.Holds || t.story.Transient != nil && t.Stored[c.Relation] {
			q.ask(c.Fact, c.Holds, false)
		}
	}
	if g := t.story.Shortfall; g != nil {
		q.ask(g.CountedTuples, false, false)
	}
	roots := slices.Clone(q.waits)
	q.answer()
	open := q.leadingTo(func(b *block) bool { return b.guard.Option != nil || b.underway() != nil })
	reasoned := q.leadingTo(func(b *block) bool { return !b.remote && t.isReason(b) })
	anyOpen := slices.ContainsFunc(roots, func(w *wait) bool { return w.hasAny(open) })
	for _, w := range q.waits {
		if !w.remote {
			t.linkRefusals(w.Fact, &t.story.Violated.Causes)
		}
		for _, b := range w.blocks {
			if open[b] || !b.remote && (reasoned[b] || !anyOpen) {
				t.addWait(b)
			}
		}
	}
}

// asked returns the wait among some for the relation and node of a tuple, or nil. One question for each
// relation and node ends the search, even if a rule counts down.
func asked(waits []*wait, f datalog.Fact, holds bool) *wait {
	for _, w := range waits {
		if w.holds == holds && w.Relation == f.Relation && facts.Agree(w.Args[:1], f.Args[:1]) {
			return w
		}
	}
	return nil
}

// ask returns the wait for a tuple, which it adds if necessary. There is none for configuration.
func (q *inquiry) ask(f datalog.Fact, holds, remote bool) []*wait {
	t := q.teller
	if t.Constant[f.Relation] || t.Program.BuiltIn(f.Relation) || !t.IsSource(f.Relation) {
		return nil
	}
	w := asked(q.waits, f, holds)
	if w == nil {
		w = &wait{Fact: f, holds: holds, remote: remote}
		q.waits = append(q.waits, w)
	}
	return []*wait{w}
}

// answer finds the blocks of each wait. The remote waits come last, so that they take the place of no other.
func (q *inquiry) answer() {
	t := q.teller
	var postponed []*block
	for i := 0; i < len(q.waits) && t.ctx.Err() == nil; i++ {
		w := q.waits[i]
		if !w.holds {
			w.underway = t.underway(w.Fact)
		}
		closest, remote := t.closestAttempts(w)
		for k, attempt := range slices.Concat(closest, remote) {
			if w.underway != nil && w.underway.Node == t.Location(attempt) { // this node has done its part
				continue
			}
			g := t.lastingGuard(attempt)
			if g == nil || g.IsMissing() && asked(q.waits[:i], g.Tuple, false) != nil { // a circle explains nothing
				continue
			}
			g.Keeps = t.Deletes(attempt.Rule)
			b := &block{attempt: attempt, guard: g, known: t.refusalInLoop(t.Location(attempt), g)}
			b.remote = w.remote || k >= len(closest)
			w.blocks = append(w.blocks, b)
			if b.known == nil && g.IsMissing() && !b.remote {
				b.next = q.ask(g.Tuple, false, false)
			} else if b.known == nil {
				postponed = append(postponed, b)
			}
		}
		for ; i == len(q.waits)-1 && len(postponed) > 0; postponed = postponed[1:] {
			q.askRemote(postponed[0])
		}
	}
}

// askRemote raises the remote questions of a block: why its tuple is missing, or why the state does not
// change by which its comparison or negated premise fails.
func (q *inquiry) askRemote(b *block) {
	t, g, facts := q.teller, b.guard, b.guard.Operands
	switch {
	case g.IsMissing():
		b.next = q.ask(g.Tuple, false, true)
		return
	case g.Counted != datalog.NoRelation:
		if g.NeedsMore(t.Program.SourceName(g.Counted)) {
			b.next = q.ask(g.CountedTuples, false, true)
		}
		return
	case g.Kind == datalog.Negative:
		facts = t.Find(g.Tuple)
	}
	for _, f := range t.WithPremises(facts) {
		if t.Stored[t.Run.Relation(f)] {
			b.next = append(b.next, q.ask(t.Run.Fact(f), true, true)...)
		}
	}
}

// leadingTo returns the blocks from which a chain of waits leads to one that passes a test.
func (q *inquiry) leadingTo(test func(*block) bool) map[*block]bool {
	leads := map[*block]bool{}
	continues := func(next *wait) bool { return next.hasAny(leads) }
	for known := -1; known < len(leads); {
		known = len(leads)
		for _, w := range q.waits {
			for _, b := range w.blocks {
				if test(b) || slices.ContainsFunc(b.next, continues) {
					leads[b] = true
				}
			}
		}
	}
	return leads
}

func (w *wait) hasAny(blocks map[*block]bool) bool {
	return slices.ContainsFunc(w.blocks, func(b *block) bool { return blocks[b] })
}

// underway returns a message that would get a block past its guard, or nil.
func (b *block) underway() *Step {
	for _, w := range b.next {
		if m := w.underway; m != nil && (facts.Covers(b.guard.Tuple, m.Tuple) || facts.Covers(b.guard.CountedTuples, m.Tuple)) {
			return m
		}
	}
	return nil
}

// isReason reports whether a block needs no further question: state refuses the attempt, or it lacks a
// tuple that was lost or has expired.
func (t *teller) isReason(b *block) bool {
	g := b.guard
	return b.known != nil || !g.IsMissing() || t.IsFleeting(g.Tuple) || t.IsReplaced(g) ||
		slices.ContainsFunc(t.Messages, func(m *Step) bool { return m.Delivery.Lost && facts.Covers(g.Tuple, m.Tuple) })
}

// lastingGuard returns the guard of an attempt to end a wait. Unlike that of a refusal, it can be a message
// that a view lacks.
func (t *teller) lastingGuard(b facts.Binding) *facts.Guard {
	if g := t.PassedOver(b, 0); g != nil {
		return g
	}
	return t.DeepGuard(b, b.Failed[0], 0, func(g *facts.Guard) bool { return !t.AwaitsEvent(g) || t.Sent[g.Tuple.Relation] })
}

// refusalInLoop returns the step of the loop in which a node fails at a guard, or nil.
func (t *teller) refusalInLoop(node string, g *facts.Guard) *Step {
	for _, m := range t.story.Lines {
		if loop := t.story.Loop; loop != nil && m.Time >= loop.Start {
			if s := refusalAt(m.Steps, node, g); s != nil {
				return s
			}
		}
	}
	return nil
}

func refusalAt(steps []*Step, node string, g *facts.Guard) *Step {
	for _, s := range steps {
		if s.Kind == Refusal && s.Node == node && s.Guard.Key() == g.Key() {
			return s
		}
	}
	return nil
}

// addWait records the guard of a block, unless the loop or an earlier wait has it.
func (t *teller) addWait(b *block) {
	head, ok := t.Source(b.attempt.Group())
	node := t.Location(b.attempt)
	if !ok || node == "" || !t.IsHandler(b.attempt.Rule) || t.inVain(b.guard, head) {
		return
	}
	s := cmp.Or(b.known, refusalAt(t.story.Waits, node, b.guard))
	if s == nil {
		s = t.refusal(node, head, b.guard, nil)
		s.Lasting, s.inRun, s.Underway = true, true, b.underway()
		t.story.Waits = append(t.story.Waits, s)
	}
	s.essential = true
	t.link(&t.story.Violated.Causes, Cause{Step: s, Absence: true})
}
