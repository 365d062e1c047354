package datalog

import (
	"slices"
	"strings"
)

// theory indexes what a [tableau] may assume about a program's relations.
type theory struct {
	program  *Program
	rules    [][]*Rule // by head
	groups   [][]int   // by rule: the columns that are not aggregated
	strings  []string  // the constants of the rules, sorted
	observed []bool    // see Observed
	derived  []bool    // deductive rules are the only source of the relation's tuples
	history  []bool    // a ghost relation whose tuples all come from rules, possibly in earlier rounds
	unique   [][]int   // caches uniqueKeys
}

func newTheory(p *Program) *theory {
	n := len(p.Relations)
	t := &theory{
		program: p, rules: make([][]*Rule, n), groups: make([][]int, len(p.Rules)),
		observed: p.Observed(), derived: make([]bool, n), history: make([]bool, n),
	}
	note := func(term Term) {
		if term.Kind == Constant && term.Value.Type() == Text {
			t.strings = append(t.strings, term.Value.Text())
		}
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		t.rules[r.Head.Relation] = append(t.rules[r.Head.Relation], r)
		for column, h := range r.Head.Args {
			note(h.Term)
			if h.Aggregate == NoAggregate {
				t.groups[i] = append(t.groups[i], column)
			}
		}
		for _, l := range r.Body {
			note(l.Left)
			note(l.Right)
			for _, arg := range l.Atom.Args {
				note(arg)
			}
		}
	}
	slices.Sort(t.strings)
	t.strings = slices.Compact(t.strings)
	for id, rules := range t.rules {
		temporal := slices.ContainsFunc(rules, func(r *Rule) bool { return r.Timing != Deductive })
		t.derived[id], t.history[id] = rules != nil && !temporal, temporal && p.Relations[id].Ghost
	}
	free := func(id RelID) { t.derived[id], t.history[id] = false, false }
	for _, facts := range [][]Fact{p.Facts, p.Lasting} {
		for i := range facts {
			free(facts[i].Relation)
		}
	}
	for _, in := range p.Inputs {
		free(in.Relation)
	}
	for _, id := range p.Stable {
		free(id)
	}
	return t
}

// number maps a constant to an integer. The gaps between strings leave room for unknown strings.
func (t *theory) number(v Value) int64 {
	if v.Type() != Text {
		return v.Number()
	}
	rank, _ := slices.BinarySearch(t.strings, v.Text())
	return int64(rank) << 20
}

// free returns a tableau in which all relations are unconstrained.
func (t *theory) free() *tableau {
	n := len(t.rules)
	return &tableau{theory: t, unfolded: make([]bool, n), keys: make([][]int, n)}
}

// observing returns a tableau that assumes keys and observer rules, for premises that read roots.
func (t *theory) observing(roots ...RelID) *tableau {
	p, x := t.program, t.free()
	for id, r := range p.Relations {
		x.unfolded[id], x.keys[id] = t.observed[id] && (t.derived[id] || t.history[id]), r.Key
	}
	if p.Now != NoRelation {
		x.keys[p.Now] = []int{0}
	}
	through := func(r *Rule, _ *Literal) bool { return x.unfolded[r.Head.Relation] }
	relevant := p.Cone(roots, through)
	// Deriving a tuple can close a branch only through a negation or an aggregate.
	tested := []RelID{p.Post}
	for id, rules := range t.rules {
		for _, r := range rules {
			if relevant[id] && r.Aggregates() {
				tested = append(tested, RelID(id))
			}
			for _, l := range r.Body {
				if relevant[id] && l.Kind == Negative {
					tested = append(tested, l.Atom.Relation)
				}
			}
		}
	}
	for id, needed := range p.Cone(tested, through) {
		for _, r := range t.rules[id] {
			if needed && relevant[id] && x.unfolded[id] && r.Timing == Deductive && r.divisors() == nil {
				x.forward = append(x.forward, r)
			}
		}
	}
	return x
}

// Observed reports, by relation, whether only observer rules read it: no message and no node state
// depends on it. Its deductive rules also fire while a node is down.
func (p *Program) Observed() []bool {
	var roots []RelID
	for i := range p.Rules {
		r := &p.Rules[i]
		if p.Relations[r.Head.Relation].Purpose == LeavingHelper { // it stands for a message
			roots = append(roots, r.Head.Relation)
		}
		for _, l := range r.Body {
			if l.Kind != Comparison && r.Timing != Deductive && !p.GhostRule(r) {
				roots = append(roots, l.Atom.Relation)
			}
		}
	}
	marked := p.Cone(roots, func(r *Rule, _ *Literal) bool { return r.Timing == Deductive })
	for id := range marked {
		marked[id] = !marked[id]
	}
	return marked
}

// Keeps reports whether the rule carries tuples of a relation into the next round unchanged,
// possibly under a condition.
func (r *Rule) Keeps() bool {
	return r.Timing == Inductive && slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Positive && l.Atom.Relation == r.Head.Relation && l.Atom.At == 0 &&
			slices.EqualFunc(r.Head.Args, l.Atom.Args, func(h HeadTerm, t Term) bool { return h == HeadTerm{Term: t} })
	})
}

// Generated reports whether the rule stands for a declaration or a fact instead of a source rule.
func (r *Rule) Generated() bool { return r.Source != "" && !strings.Contains(r.Source, ":-") }
