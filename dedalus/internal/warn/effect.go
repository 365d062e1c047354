package warn

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// IneffectiveRules warns about rules that cannot do what they appear to do. Each such rule removes
// behavior from the protocol, so a pass may not cover the executions that its author has in mind.
func IneffectiveRules(u *unit.Unit, p *datalog.Program) {
	for _, c := range p.DeadRules() {
		if !slices.ContainsFunc(c.Premises, func(l datalog.Literal) bool { return testsConstant(u, l) }) {
			u.Warn(headSpan(u, c.Pos), report.CodeNoEffect, "this rule never fires: "+c.Text, c.Hint())
		}
	}
	cancelledKeeps(u, p)
	overwrittenChanges(u, p)
}

// testsConstant reports whether a comparison may use a named constant, which can switch a rule off.
func testsConstant(u *unit.Unit, l datalog.Literal) bool {
	var uses func(t datalog.Term) bool
	uses = func(t datalog.Term) bool {
		if t.Kind == datalog.Expression {
			return uses(*t.Left) || uses(*t.Right)
		}
		return t.Kind == datalog.Constant && slices.ContainsFunc(u.Consts, func(k *ast.Constant) bool { return k.Value == t.Value })
	}
	return l.Kind == datalog.Comparison && (uses(l.Left) || uses(l.Right))
}

// dependsOnConstant reports whether a named constant can switch off a rule, or a rule for a view that it reads.
func dependsOnConstant(p *datalog.Program, r *datalog.Rule) bool {
	var premises []datalog.RelID
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			premises = append(premises, l.Atom.Relation)
		}
	}
	read := p.Cone(premises, func(view *datalog.Rule, _ *datalog.Literal) bool {
		return view.Timing == datalog.Deductive && !p.CarriesOver(view.Head.Relation)
	})
	return slices.ContainsFunc(p.Rules, func(other datalog.Rule) bool {
		feeds := other.Timing == datalog.Deductive && read[other.Head.Relation] && !p.CarriesOver(other.Head.Relation)
		compares := slices.ContainsFunc(other.Body, func(l datalog.Literal) bool { return p.ComparedConstants[l.Pos] != nil })
		return compares && (feeds || other.Pos == r.Pos)
	})
}

// headSpan returns the name at the start of a clause.
func headSpan(u *unit.Unit, at datalog.Position) ast.Span {
	for _, c := range u.Clauses {
		if c.Pos == at {
			return ast.Span{Pos: at, Width: utf8.RuneCountInString(c.Name)}
		}
	}
	return ast.Span{Pos: at, Width: 1}
}

// cancelledKeeps warns about conditional persistence rules for a relation that always persists.
func cancelledKeeps(u *unit.Unit, p *datalog.Program) {
	kept := func(id datalog.RelID) bool {
		return u.Declared[p.Relations[id].Name] != nil || slices.Contains(p.Persistent, id)
	}
	reported := map[datalog.Position]bool{}
	restating := p.RestatingRules(kept)
	for _, r := range restating {
		at, _ := p.Blame(r, func(other *datalog.Rule) bool { return slices.Contains(restating, other) })
		if r.Generated() || Persists(r) || reported[r.Pos] || at != r.Pos || dependsOnConstant(p, r) {
			continue
		}
		reported[r.Pos] = true
		name := p.SourceName(r.Head.Relation)
		message := fmt.Sprintf("this rule has no effect: %s keeps its tuples even if the condition fails", name)
		if d := u.Declared[name]; d != nil {
			hint := fmt.Sprintf("to let the rule decide which tuples stay, remove %s from the declaration", name)
			if d.Deleted || d.Key != nil || d.Ghost { // other clauses need the declaration
				hint = "remove the rule; to remove tuples, write a `delete` rule"
			}
			// Beside a delete rule, a rule that does not read the relation is a redundant insertion.
			if !d.Deleted || findPremise(r, func(id datalog.RelID) bool { return p.Relations[id].Name == name }) != nil {
				u.Warn(headSpan(u, r.Pos), report.CodeNoEffect, message, hint, u.Note(d.Span, "declared "+d.Word()+" here"))
			}
		}
		for _, keep := range p.Rules {
			if u.Declared[name] == nil && keep.Head.Relation == r.Head.Relation && Persists(&keep) {
				u.Warn(headSpan(u, r.Pos), report.CodeNoEffect, message, "remove one of the two rules",
					u.Note(headSpan(u, keep.Pos), "this rule keeps all tuples"))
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

// overwrittenChanges warns about facts and rules that derive a tuple in every round, and so undo
// the updates or removals of other rules. They are usually meant as initial values.
func overwrittenChanges(u *unit.Unit, p *datalog.Program) {
	changes := map[datalog.RelID][]*datalog.Rule{}
	steady, _ := steadyRules(p)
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
		if reported[w.relation] || slices.ContainsFunc(w.rule.Body, negated) || u.Canceled() {
			continue
		}
		i := slices.IndexFunc(changes[w.relation], func(r *datalog.Rule) bool { return mayChange(u, p, r, w) })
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
		u.Warn(headSpan(u, w.pos), report.CodeNoEffect, fmt.Sprintf("this %s in every round, so it %s", subject, effect), hint,
			u.Note(headSpan(u, changes[w.relation][i].Pos), victim))
		if last := len(u.List) - 1; w.until > 0 {
			u.Overwrites, u.List = append(u.Overwrites, unit.Overwrite{Finding: u.List[last], Until: w.until}), u.List[:last]
		}
	}
}

// mayChange reports whether r may derive a tuple with the key that w writes in every round.
func mayChange(u *unit.Unit, p *datalog.Program, r *datalog.Rule, w steadyWriter) bool {
	key := p.Relations[w.relation].Key
	for i, h := range r.Head.Args {
		if key != nil && !slices.Contains(key, i) {
			continue
		}
		written := w.rule.Head.Args[i].Term
		if !mayEqual(u, p, r, h.Term, w.rule, written) || !mayEqual(u, p, w.rule, written, r, h.Term) {
			return false
		}
	}
	return true
}

// mayEqual reports whether term t of rule r may equal term v of another rule. It returns true
// unless v is a constant that t provably differs from.
func mayEqual(u *unit.Unit, p *datalog.Program, r *datalog.Rule, t datalog.Term, other *datalog.Rule, v datalog.Term) bool {
	value, fixed := other.Fixed(v)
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
		strings := p.Strings(l.Atom.Relation, column, u.NodeNames())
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
// read only permanent facts, the built-in member, and relations that such rules derive. It also marks the relations
// whose tuples vary.
func steadyRules(p *datalog.Program) (steady, varies []bool) {
	varies = make([]bool, len(p.Relations))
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
		varies[id] = varies[id] || r.Choice != nil || (p.BuiltIn(datalog.RelID(id)) && datalog.RelID(id) != p.Member)
	}
	readsVarying := func(l datalog.Literal) bool {
		everyRound := l.Atom.Relation == p.Now && l.Kind == datalog.Positive && l.Atom.Args[1].Kind == datalog.Wildcard
		return l.Kind != datalog.Comparison && (varies[l.Atom.Relation] || l.Atom.At > 1) && !everyRound
	}
	steady = make([]bool, len(p.Rules))
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			steady[i] = r.Timing == datalog.Deductive && len(r.Body) > 0 && !slices.ContainsFunc(r.Body, readsVarying)
			if !steady[i] && !Persists(r) && !varies[r.Head.Relation] {
				varies[r.Head.Relation], changed = true, true
			}
		}
	}
	return steady, varies
}

// Persists recognizes p(X1, …, Xk)@next :- p(X1, …, Xk).
func Persists(r *datalog.Rule) bool {
	if r.Timing != datalog.Inductive || len(r.Body) != 1 || r.Body[0].Kind != datalog.Positive {
		return false
	}
	from := r.Body[0].Atom
	if from.Relation != r.Head.Relation || from.At > 0 || len(r.Vars) != len(from.Args) {
		return false
	}
	for i, t := range r.Head.Args {
		if t.Aggregate != datalog.NoAggregate || t.Term.Kind != datalog.Variable || from.Args[i] != t.Term {
			return false
		}
	}
	return true
}
