package obligation

import (
	"slices"

	"molly/dedalus/datalog"
)

// Only returns a program whose runs meet one obligation exactly when those of p do, but may lack the others. If
// the state grows, the tuples of pre and post would otherwise be most of a long run.
func Only(p *datalog.Program, post datalog.Fact) *datalog.Program {
	ofInvariant := func(r datalog.RelID) bool { return r == p.Pre || r == p.Post }
	readsInvariant := func(r datalog.Rule) bool {
		return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && ofInvariant(l.Atom.Relation)
		})
	}
	if !p.HasInvariant() || post.Relation != p.Post || slices.ContainsFunc(p.Rules, readsInvariant) {
		return p
	}
	q := *p
	q.Rules = slices.Clone(p.Rules)
	for i, r := range p.Rules {
		if ofInvariant(r.Head.Relation) && r.Timing == datalog.Deductive && !r.Aggregates() {
			q.Rules[i] = forHead(r, post.Args)
		}
	}
	return &q
}

// forHead replaces the variables that are columns of a rule's head by the values of a tuple.
func forHead(r datalog.Rule, args []datalog.Value) datalog.Rule {
	values := make(substitution, len(r.Vars))
	for i, column := range r.Head.Args {
		if column.Term.Kind == datalog.Variable {
			values[column.Term.Var] = args[i]
		}
	}
	r.Head.Args, r.Body = slices.Clone(r.Head.Args), slices.Clone(r.Body)
	for i, column := range r.Head.Args {
		r.Head.Args[i].Term = values.apply(column.Term)
	}
	for i := range r.Body {
		l := &r.Body[i]
		if l.Kind == datalog.Comparison {
			l.Left, l.Right = values.apply(l.Left), values.apply(l.Right)
			continue
		}
		l.Atom.Args = slices.Clone(l.Atom.Args)
		for k, t := range l.Atom.Args {
			l.Atom.Args[k] = values.apply(t)
		}
	}
	if r.Location != nil {
		r.Location = new(values.apply(*r.Location))
	}
	return r
}

// substitution has values by variable. A variable with the zero value stays.
type substitution []datalog.Value

func (s substitution) apply(t datalog.Term) datalog.Term {
	if t.Kind == datalog.Expression {
		t.Left, t.Right = new(s.apply(*t.Left)), new(s.apply(*t.Right))
	} else if t.Kind == datalog.Variable && s[t.Var].Type() != datalog.Unknown {
		return datalog.Term{Kind: datalog.Constant, Value: s[t.Var]}
	}
	return t
}
