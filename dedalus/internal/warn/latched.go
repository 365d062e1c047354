package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
)

// Latched warns about relations that only record a violation, and that a `never` invariant could
// replace: they are persisted, derived by deductive rules, and read only by `post`, under notin.
func (p *Spec) Latched() []report.Finding {
	d := p.Loaded
	if d.Post == datalog.NoRelation {
		return nil
	}
	missed := map[datalog.RelID]bool{} // the relations that a rule for post negates
	for i := range d.Rules {
		if d.Rules[i].Head.Relation != d.Post {
			continue
		}
		for _, l := range d.Rules[i].Body {
			if l.Kind == datalog.Negative {
				missed[l.Atom.Relation] = true
			}
		}
	}
	var list []report.Finding
	for _, r := range d.Persistent {
		if !missed[r] {
			continue
		}
		rule := p.latch(r)
		if rule == nil {
			continue
		}
		at, name := rule.Pos, d.Relations[r].Name
		args := ast.Arguments(d.Relations[r].Arity())
		list = append(list, p.warning(at, name, "latched",
			fmt.Sprintf("%s is persisted only to check that it is empty at the end", name),
			fmt.Sprintf("use `never(%s) :- …;` instead of `%s(%s) :- …;`: it is checked at every time and needs neither an @next rule for %s nor pre and post",
				args, name, args, name)))
	}
	return list
}

// latch returns the first deductive rule for a persisted relation that post negates, if the
// relation is only a violation flag: nothing else reads it or supplies it. Otherwise it returns nil.
func (p *Spec) latch(r datalog.RelID) *datalog.Rule {
	d := p.Loaded
	given := func(f datalog.Fact) bool { return f.Relation == r }
	if slices.ContainsFunc(d.Facts, given) || slices.ContainsFunc(d.Lasting, given) ||
		slices.ContainsFunc(d.Inputs, func(in datalog.Input) bool { return in.Relation == r }) {
		return nil
	}
	var first *datalog.Rule
	for i := range d.Rules {
		rule := &d.Rules[i]
		if rule.Head.Relation == r {
			switch {
			case Persists(rule):
				continue
			case rule.Timing != datalog.Deductive:
				return nil
			case first == nil:
				first = rule
			}
		}
		for _, l := range rule.Body {
			if l.Kind == datalog.Comparison || l.Atom.Relation != r {
				continue
			}
			if l.Kind != datalog.Negative || rule.Head.Relation != d.Post || l.Atom.At > 0 {
				return nil
			}
		}
	}
	return first
}
