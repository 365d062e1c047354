package dedalus

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/datalog"
)

const codeNoEffect = "no-effect"

// ineffectiveRules warns about rules that cannot do what they appear to do. Each such rule removes
// behavior from the protocol, so a pass may not cover the executions that its author has in mind.
func (ch *checker) ineffectiveRules(p *datalog.Program) {
	for _, c := range p.DeadRules() {
		if !slices.ContainsFunc(c.Premises, ch.testsConstant) {
			ch.warn(ch.headSpan(c.Pos), codeNoEffect, "this rule never fires: "+c.Text, c.Hint())
		}
	}
	ch.cancelledKeeps(p)
	ch.overwrittenChanges(p)
}

// testsConstant reports whether a comparison may use a named constant, which can switch a rule off.
func (ch *checker) testsConstant(l datalog.Literal) bool {
	var uses func(t datalog.Term) bool
	uses = func(t datalog.Term) bool {
		if t.Kind == datalog.Expression {
			return uses(*t.Left) || uses(*t.Right)
		}
		return t.Kind == datalog.Constant && slices.ContainsFunc(ch.consts, func(k *constant) bool { return k.Value == t.Value })
	}
	return l.Kind == datalog.Comparison && (uses(l.Left) || uses(l.Right))
}

// headSpan returns the name at the start of a clause.
func (ch *checker) headSpan(at datalog.Position) span {
	for _, c := range ch.clauses {
		if c.pos == at {
			return span{at, utf8.RuneCountInString(c.name)}
		}
	}
	return span{at, 1}
}

// cancelledKeeps warns about conditional persistence rules for a relation that always persists.
func (ch *checker) cancelledKeeps(p *datalog.Program) {
	kept := func(id datalog.RelID) bool {
		return ch.declared[p.Relations[id].Name] != nil || slices.Contains(p.Persistent, id)
	}
	reported := map[datalog.Position]bool{}
	restating := p.RestatingRules(kept)
	for _, r := range restating {
		at, _ := p.Blame(r, func(other *datalog.Rule) bool { return slices.Contains(restating, other) })
		if r.Generated() || persists(r) || reported[r.Pos] || at != r.Pos {
			continue
		}
		reported[r.Pos] = true
		name := p.SourceName(r.Head.Relation)
		message := fmt.Sprintf("this rule has no effect: %s keeps its tuples even if the condition fails", name)
		if d := ch.declared[name]; d != nil {
			hint := fmt.Sprintf("to let the rule decide which tuples stay, remove %s from the declaration", name)
			if d.deleted || d.key != nil || d.ghost { // other clauses need the declaration
				hint = "remove the rule; to remove tuples, write a `delete` rule"
			}
			// Beside a delete rule, a rule that does not read the relation is a redundant insertion.
			if !d.deleted || findPremise(r, func(id datalog.RelID) bool { return p.Relations[id].Name == name }) != nil {
				ch.warn(ch.headSpan(r.Pos), codeNoEffect, message, hint, ch.note(d.span, "declared "+d.word()+" here"))
			}
		}
		for _, keep := range p.Rules {
			if ch.declared[name] == nil && keep.Head.Relation == r.Head.Relation && persists(&keep) {
				ch.warn(ch.headSpan(r.Pos), codeNoEffect, message, "remove one of the two rules",
					ch.note(ch.headSpan(keep.Pos), "this rule keeps all tuples"))
				break
			}
		}
	}
}

// A steadyWriter derives the same tuples in every round: it is a fact with a time range, or a rule
// that reads only configuration.
type steadyWriter struct {
	pos      datalog.Position
	relation datalog.RelID
	rule     *datalog.Rule // for a fact, an equivalent rule without a body
	until    int           // the last time of the fact's range, or 0 if there is no end
}

// An overwrite is a pending warning that a fact with a time range undoes every update of its
// relation. It applies only if the range lasts until EOT.
type overwrite struct {
	Diagnostic
	until int
}

// overwrittenChanges warns about facts and rules that derive a tuple in every round, and so undo
// the updates or removals of other rules. They are usually meant as initial values.
func (ch *checker) overwrittenChanges(p *datalog.Program) {
	changes := map[datalog.RelID][]*datalog.Rule{}
	steady := steadyRules(p)
	for i := range p.Rules {
		r := &p.Rules[i]
		switch h := p.Relations[r.Head.Relation]; {
		case h.Purpose == datalog.UpdateHelper, h.Purpose == datalog.WriteHelper && !steady[i]:
			id, _ := p.Lookup(h.For)
			changes[id] = append(changes[id], r)
		case h.For == "" && h.Key == nil && r.Keeps() && !slices.Contains(p.Persistent, r.Head.Relation):
			changes[r.Head.Relation] = append(changes[r.Head.Relation], r)
		}
	}
	reported := map[datalog.RelID]bool{}
	negated := func(l datalog.Literal) bool { return l.Kind == datalog.Negative } // the rule may never fire
	for _, w := range steadyWriters(p, steady, func(id datalog.RelID) bool { return changes[id] != nil }) {
		if reported[w.relation] || slices.ContainsFunc(w.rule.Body, negated) || ch.canceled() {
			continue
		}
		i := slices.IndexFunc(changes[w.relation], func(r *datalog.Rule) bool { return ch.mayChange(p, r, w) })
		if i < 0 {
			continue
		}
		reported[w.relation] = w.until == 0
		relation, subject, hint := p.Relations[w.relation], "fact holds", "for an initial value, write `@1`"
		if w.rule.Body != nil && !w.rule.Generated() { // facts with * and ghost facts become rules
			subject, hint = "rule fires", "for an initial value, add the premise `boot(N)`"
		}
		effect, victim := "overwrites each update of its key in "+relation.Name, "this update is lost"
		if relation.Key == nil {
			effect, victim = "undoes each removal of its tuple from "+relation.Name, "the condition for keeping the tuple has no effect"
		}
		ch.warn(ch.headSpan(w.pos), codeNoEffect, fmt.Sprintf("this %s in every round, so it %s", subject, effect), hint,
			ch.note(ch.headSpan(changes[w.relation][i].Pos), victim))
		if last := len(ch.list) - 1; w.until > 0 {
			ch.overwrites, ch.list = append(ch.overwrites, overwrite{ch.list[last], w.until}), ch.list[:last]
		}
	}
}

// mayChange reports whether r may derive a tuple with the key that w writes in every round.
func (ch *checker) mayChange(p *datalog.Program, r *datalog.Rule, w steadyWriter) bool {
	key := p.Relations[w.relation].Key
	for i, h := range r.Head.Args {
		if key != nil && !slices.Contains(key, i) {
			continue
		}
		written := w.rule.Head.Args[i].Term
		if !ch.mayEqual(p, r, h.Term, w.rule, written) || !ch.mayEqual(p, w.rule, written, r, h.Term) {
			return false
		}
	}
	return true
}

// mayEqual reports whether term t of rule r may equal term u of another rule. It returns true
// unless u is a constant that t provably differs from.
func (ch *checker) mayEqual(p *datalog.Program, r *datalog.Rule, t datalog.Term, other *datalog.Rule, u datalog.Term) bool {
	value, fixed := other.Fixed(u)
	if own, alsoFixed := r.Fixed(t); !fixed || alsoFixed {
		return !fixed || own == value
	}
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		if l.Kind == datalog.Comparison {
			constant := datalog.Term{Kind: datalog.Constant, Value: value}
			return l.Op == datalog.NotEqual && l.Left == t && l.Right == constant
		}
		column := slices.Index(l.Atom.Args, t)
		if l.Kind != datalog.Positive || column < 0 {
			return false
		}
		strings := p.Strings(l.Atom.Relation, column, ch.nodeNames())
		return strings != nil && !strings[value.Text()]
	})
}

// steadyWriters lists the clauses that derive the same tuples in every round, for the relations that
// accept selects: facts with a time range, and each rule i for which steady[i] is true.
func steadyWriters(p *datalog.Program, steady []bool, accept func(datalog.RelID) bool) (list []steadyWriter) {
	const firstUpdate = 2 // a range that begins later leaves time for an update to take effect
	fact := func(f datalog.Fact, until int) {
		r := &datalog.Rule{}
		for _, v := range f.Args {
			r.Head.Args = append(r.Head.Args, datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Constant, Value: v}})
		}
		list = append(list, steadyWriter{f.Pos, f.Relation, r, until})
	}
	for _, f := range p.Lasting {
		if accept(f.Relation) && f.Time <= firstUpdate {
			fact(f, 0)
		}
	}
	continues := func(i int) bool { // lowering expands a time range to consecutive facts with one position
		return i > 0 && i < len(p.Facts) && p.Facts[i].Pos == p.Facts[i-1].Pos && p.Facts[i].Time == p.Facts[i-1].Time+1
	}
	from := 0
	for i, f := range p.Facts {
		if !continues(i) {
			from = f.Time
		} else if !continues(i+1) && accept(f.Relation) && from <= firstUpdate {
			fact(f, f.Time)
		}
	}
	for i := range p.Rules {
		if r := &p.Rules[i]; steady[i] && accept(r.Head.Relation) {
			list = append(list, steadyWriter{r.Pos, r.Head.Relation, r, 0})
		}
	}
	return list
}

// steadyRules marks the deductive rules that derive the same tuples in every round, because they
// read only permanent facts, the built-in member, and relations that such rules derive.
func steadyRules(p *datalog.Program) []bool {
	varies := make([]bool, len(p.Relations))
	for _, f := range p.Facts {
		varies[f.Relation] = varies[f.Relation] || f.Time > 1 || !slices.Contains(p.Persistent, f.Relation)
	}
	for _, f := range p.Lasting {
		varies[f.Relation] = varies[f.Relation] || f.Time > 1
	}
	for _, in := range p.Inputs {
		varies[in.Relation] = true
	}
	for id, r := range p.Relations {
		varies[id] = varies[id] || r.Choice != nil || p.BuiltIn(datalog.RelID(id)) && datalog.RelID(id) != p.Member
	}
	readsVarying := func(l datalog.Literal) bool {
		everyRound := l.Atom.Relation == p.Now && l.Kind == datalog.Positive && l.Atom.Args[1].Kind == datalog.Wildcard
		return l.Kind != datalog.Comparison && (varies[l.Atom.Relation] || l.Atom.At > 1) && !everyRound
	}
	steady := make([]bool, len(p.Rules))
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			steady[i] = r.Timing == datalog.Deductive && len(r.Body) > 0 && !slices.ContainsFunc(r.Body, readsVarying)
			if !steady[i] && !persists(r) && !varies[r.Head.Relation] {
				varies[r.Head.Relation], changed = true, true
			}
		}
	}
	return steady
}

// NoEffect describes the first warning about a rule without effect or with a misspelled string, or returns "".
func (ds Diagnostics) NoEffect() string {
	return ds.filter(func(d Diagnostic) bool { return d.Code == codeNoEffect || d.Code == codeMisspelled }).Doubt()
}

// trivialInvariants warns about invariants that no state can violate. Verification skips this check,
// because its verdict already reports such invariants.
func (p *Program) trivialInvariants() (list Diagnostics) {
	trivial, _ := p.program.TrivialInvariants()
	for _, q := range trivial {
		list = append(list, p.warning(q.Reason.Pos, p.program.Relations[q.Relation].Name, "vacuous", q.String(), q.Reason.Hint()))
	}
	return list
}
