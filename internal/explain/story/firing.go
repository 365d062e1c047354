package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// firing is a rule of the source program with the bindings by which it derives a tuple. Only an
// aggregate has several.
type firing struct {
	tuple    datalog.Fact
	bindings []binding
	causes   []Cause
}

// Firing describes the rule behind a step, or behind a view that the step reads.
type Firing struct {
	Rule  *datalog.Rule // nil if no rule of the source program takes the step
	Node  string
	Tuple datalog.Fact
	// Premises have values for their variables. If the step has a Guard, it is the only one.
	Premises []string
	Causes   []Cause
}

// noteFiring records the rule that derives a fact, after the rules that it reads through.
func (t *teller) noteFiring(r *reads, fact datalog.Fact, bindings []binding) {
	rule := bindings[0].rule
	tuple, ok := t.source(fact)
	i := t.copied(rule)
	forwards := i >= 0 && rule.Timing == datalog.Asynchronous && t.isSource(rule.Body[i].Atom.Relation)
	passesOn := i >= 0 && !forwards && !t.deletes(rule)
	if ok && !passesOn && rule.Pos.IsValid() && !rule.Generated() {
		r.firings = append(r.firings, firing{tuple, bindings, slices.Clone(r.causes)})
	}
}

func (s *schema) deletes(r *datalog.Rule) bool {
	return s.purpose(r.Head.Relation) == datalog.DeleteHelper
}

// deletedOn reports whether a delete rule causes a Loss, and returns its first other premise, if any.
func (t *teller) deletedOn(loss *Step) (premise datalog.Fact, deleted bool) {
	if loss.Kind != Loss {
		return premise, false
	}
	for _, f := range t.readsOf(loss).firings {
		if !t.deletes(f.bindings[0].rule) || !covers(loss.Tuple, f.tuple) {
			continue
		}
		deleted = true
		for _, p := range f.bindings[0].premises {
			if other := t.run.Fact(p); t.isSource(other.Relation) && !covers(loss.Tuple, other) {
				return other, true
			}
		}
	}
	return premise, deleted
}

// Firings returns the rule that takes a step or fails to, and the views that the step reads,
// premises first.
func (s *Story) Firings(step *Step) (own Firing, views []Firing) {
	t := s.teller
	for _, f := range t.readsOf(step).firings {
		described := Firing{Rule: f.bindings[0].rule, Node: t.nodeOf(f.tuple), Tuple: f.tuple, Causes: f.causes}
		for _, b := range f.bindings {
			described.Premises = t.addPremises(described.Premises, b)
		}
		if covers(step.Tuple, f.tuple) && step.Kind != Refusal &&
			(step.Kind == Loss && !step.Discarded) == t.deletes(described.Rule) {
			own = described
		} else if t.isView(f.tuple.Relation) && t.has(f.tuple) {
			views = append(views, described)
		}
	}
	if g := step.Guard; g != nil {
		own = Firing{Rule: g.attempt.rule, Premises: []string{t.premise(g.attempt, g.literal)}}
	}
	return own, views
}

// addPremises adds the premises of a binding that the author wrote, except trivial comparisons.
func (t *teller) addPremises(list []string, b binding) []string {
	for _, p := range b.premises {
		if t.purpose(t.run.Relation(p)) == datalog.BranchHelper {
			list = t.addPremises(list, t.derive(p).winners[0])
		}
	}
	for i, l := range b.rule.Body {
		if l.Kind == datalog.Comparison && t.isTrivial(b, i) ||
			l.Kind != datalog.Comparison && (t.purpose(l.Atom.Relation) != "" || l.Atom.Relation == t.paused) {
			continue
		}
		if text := t.premise(b, i); !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

// premise writes a literal with values for its variables.
func (t *teller) premise(b binding, literal int) string {
	l := b.rule.Body[literal]
	switch {
	case l.Kind == datalog.Comparison:
		p := t.predicateOf(b.rule, l)
		values := eval.ShownVars(p.rule, p.vars(b))
		return formatSide(p.left, values) + " " + p.op.String() + " " + formatSide(p.right, values)
	case l.Atom.At > 0:
		return t.program.FormatLiteral(eval.Shown(b.rule, b.vars), l)
	}
	tuple := b.atom(literal)
	for _, p := range b.premises {
		if fact := t.run.Fact(p); l.Kind == datalog.Positive && covers(tuple, fact) {
			tuple = fact // it has the values of the wildcards
			break
		}
	}
	text := datalog.FormatTuple(t.program.SourceName(tuple.Relation), tuple.Args)
	if l.Kind == datalog.Negative {
		return "notin " + text
	}
	return text
}

// isTrivial reports whether a comparison that holds only binds a variable, distinguishes two values
// or tests a sign. A threshold or a tie is never trivial, because it may be the bug.
func (t *teller) isTrivial(b binding, literal int) bool {
	l := b.rule.Body[literal]
	g := t.guard(b, literal)
	switch {
	case g == nil:
		return true
	case g.Counted != datalog.NoRelation, len(g.Values[0]) > 1:
		return false
	}
	return l.Op == datalog.Equal || l.Op == datalog.NotEqual ||
		l.Op == datalog.Less && l.Left.Value == datalog.Int(0) ||
		l.Op == datalog.Greater && l.Right.Value == datalog.Int(0)
}

// KeptBy returns the rule or declaration that carries the tuple of a Gain into a later
// round, or nil.
func (s *Story) KeptBy(step *Step) *datalog.Rule {
	t := s.teller
	for time := step.Tuple.Time + 1; t.has(at(step.Tuple, time)); time++ {
		b, ok := t.writing(t.find(at(step.Tuple, time))[0])
		if ok && b.rule.Timing == datalog.Inductive && t.copied(b.rule) >= 0 && b.rule.Pos.IsValid() {
			return b.rule
		}
	}
	return nil
}

// IsDetail reports whether a step only stores a message of the same relation.
func (s *Step) IsDetail() bool { return s.received && !s.Conflict && s.Old == nil }

// Votes returns the messages that a step counts. A nil step has none.
func (s *Story) Votes(step *Step) (list []*Step) {
	if step == nil || step.reads == nil || len(step.reads.counts) == 0 {
		return nil
	}
	for _, l := range Links(step.Causes, func(c *Step) bool { return !c.received && !c.ballot }) {
		direct := slices.ContainsFunc(step.Causes, func(c Cause) bool { return c.Step == l.Step })
		counted := s.teller.isCounted(l.Tuple.Relation) || !direct
		if l.Kind == Message && l.To == step.Node && !l.Absence && counted {
			list = append(list, l.Step)
		}
	}
	return list
}

// Blocks reports whether the guard of a Refusal keeps its tuple from being derived.
func (s *Story) Blocks(step *Step) bool {
	g := step.Guard
	return step.Kind == Refusal && g != nil && !g.Keeps && !s.teller.deletes(g.attempt.rule) &&
		!s.teller.inVain(g, step.Tuple)
}
