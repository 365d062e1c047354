package warn

import (
	"slices"

	"molly/dedalus/datalog"
)

// without returns a rule's body minus one premise. ok reports whether a positive premise remains
// and all variables are still bound.
func without(r *datalog.Rule, premise int) (body []datalog.Literal, ok bool) {
	body = slices.Delete(slices.Clone(r.Body), premise, premise+1)
	rest := datalog.Rule{Body: body, Vars: r.Vars}
	bound := rest.Bound()
	ok = slices.ContainsFunc(body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive })
	rest.EachVariable(func(v datalog.VarID) { ok = ok && bound[v] })
	return body, ok
}

// renumber renumbers a rule's variables densely, in order of occurrence.
func renumber(r *datalog.Rule) {
	fresh := map[datalog.VarID]datalog.VarID{}
	var names []string
	r.EachVariable(func(v datalog.VarID) {
		if _, seen := fresh[v]; !seen {
			fresh[v] = datalog.VarID(len(names))
			names = append(names, r.Vars[v])
		}
	})
	var term func(t datalog.Term) datalog.Term
	term = func(t datalog.Term) datalog.Term {
		switch t.Kind {
		case datalog.Variable:
			t.Var = fresh[t.Var]
		case datalog.Expression:
			left, right := term(*t.Left), term(*t.Right)
			t.Left, t.Right = &left, &right
		}
		return t
	}
	r.Vars = names
	head := slices.Clone(r.Head.Args)
	for i := range head {
		head[i].Term = term(head[i].Term)
	}
	r.Head.Args = head
	body := slices.Clone(r.Body)
	for i := range body {
		l := &body[i]
		l.Left, l.Right = term(l.Left), term(l.Right)
		l.Atom.Args = slices.Clone(l.Atom.Args)
		for k, t := range l.Atom.Args {
			l.Atom.Args[k] = term(t)
		}
	}
	r.Body = body
	if r.Location != nil {
		location := term(*r.Location)
		r.Location = &location
	}
}

// nowhere is the location column of a probe that belongs to no node.
var nowhere = datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.String("")}}

// addRule adds a fresh relation and a deductive rule that derives it. It does not modify slices
// that p shares with the original program.
func addRule(p *datalog.Program, types []datalog.Type, r datalog.Rule) datalog.RelID {
	id := datalog.RelID(len(p.Relations))
	p.Relations = append(slices.Clone(p.Relations), datalog.Relation{Types: types})
	p.Strata = append(slices.Clone(p.Strata), datalog.Stratum{Relations: []datalog.RelID{id}})
	r.ID, r.Head.Relation = len(p.Rules), id
	renumber(&r)
	p.Rules = append(slices.Clone(p.Rules), r)
	return id
}
