package rounds

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// withStoredPast replaces each premise p(X)@k by p.read(X), so that a state has all that later rounds need:
//
//	p.read(X) :- p(X), p.round(0);  // p.round(0) holds at time k
//	p.read(X) :- p.past(X);
//	p.past(X)@next :- p(X), p.round(0);
//	p.past(X)@next :- p.past(X);
//
// The observer stores p.past, because it outlasts an outage. It returns those relations too.
func withStoredPast(source *datalog.Program) (_ *datalog.Program, pasts []datalog.RelID) {
	p := *source
	p.Relations = slices.Clone(p.Relations)
	p.Facts = slices.Clone(p.Facts)
	p.Rules = slices.Clone(p.Rules)
	for i := range source.Rules {
		p.Rules[i].Body = slices.Clone(p.Rules[i].Body)
		for k, l := range source.Rules[i].Body {
			if l.Atom.At > 0 {
				read, past := storePast(&p, l.Atom)
				p.Rules[i].Body[k].Atom = datalog.Atom{Relation: read, Args: l.Atom.Args}
				pasts = append(pasts, past)
			}
		}
	}
	return &p, pasts
}

func storePast(p *datalog.Program, premise datalog.Atom) (read, past datalog.RelID) {
	helper := func(r datalog.Relation) datalog.RelID {
		r.For = p.SourceName(premise.Relation)
		r.Name = fmt.Sprint(r.For, ".", len(p.Relations))
		p.Relations = append(p.Relations, r)
		return datalog.RelID(len(p.Relations) - 1)
	}
	types := p.Relations[premise.Relation].Types
	read = helper(datalog.Relation{Types: types, Purpose: datalog.TimedHelper})
	// Like a role, these two are visible at every node.
	past = helper(datalog.Relation{Types: types, Purpose: datalog.RoleHelper, Ghost: true})
	round := helper(datalog.Relation{Types: []datalog.Type{datalog.Integer}, Purpose: datalog.RoleHelper})
	p.Facts = append(p.Facts, datalog.Fact{Relation: round, Args: []datalog.Value{datalog.Int(0)}, Time: premise.At})

	copyRule := func(head datalog.RelID, timing datalog.Timing, from datalog.RelID, more ...datalog.Literal) {
		r := datalog.Rule{ID: len(p.Rules), Head: datalog.Head{Relation: head}, Timing: timing, Vars: make([]string, len(types))}
		atom := datalog.Atom{Relation: from}
		for v := range datalog.VarID(len(types)) {
			x := datalog.Term{Kind: datalog.Variable, Var: v}
			atom.Args = append(atom.Args, x)
			r.Head.Args = append(r.Head.Args, datalog.HeadTerm{Term: x})
		}
		r.Body = append(more, datalog.Literal{Atom: atom})
		p.Rules = append(p.Rules, r)
	}
	then := datalog.Literal{Atom: datalog.Atom{Relation: round, Args: []datalog.Term{{Kind: datalog.Wildcard}}}}
	copyRule(read, datalog.Deductive, premise.Relation, then)
	copyRule(read, datalog.Deductive, past)
	copyRule(past, datalog.Inductive, premise.Relation, then)
	copyRule(past, datalog.Inductive, past)
	return read, past
}

// sharePast gives the nodes the part of the observer's state that their rules read.
func (e *Engine) sharePast(ghosts *Bag) {
	if len(e.pasts) == 0 {
		return
	}
	private := func(entry Entry) bool { return !slices.Contains(e.pasts, entry.Relation) }
	past := e.intern(slices.DeleteFunc(slices.Clone(ghosts.Entries), private))
	for node := range e.scratch.inboxes {
		e.give(node, past)
	}
}
