package datalog

import "slices"

// GhostRule reports whether r derives a ghost relation. Such a rule is an observer rule even if it
// is inductive.
func (p *Program) GhostRule(r *Rule) bool { return p.Relations[r.Head.Relation].Ghost }

// GhostsAsStable returns the program with its ghost relations on the nodes' stable storage, for
// runtimes that have no global observer with a memory.
func (p *Program) GhostsAsStable() *Program {
	q := *p
	q.Relations, q.Stable = slices.Clone(p.Relations), slices.Clone(p.Stable)
	for id, r := range p.Relations {
		if r.Ghost {
			q.Relations[id].Ghost = false
			q.Stable = append(q.Stable, RelID(id))
		}
	}
	slices.Sort(q.Stable)
	q.Rules, q.Facts, q.Lasting = slices.Clone(p.Rules), slices.Clone(p.Facts), slices.Clone(p.Lasting)
	for i := range q.Rules {
		q.localizeGhostFact(&q.Rules[i])
	}
	return &q
}

// localizeGhostFact moves the helper of a ghost's fact, which is at no node, to the fact's node.
func (p *Program) localizeGhostFact(r *Rule) {
	if len(r.Body) != 1 || r.Body[0].Kind != Positive || p.Relations[r.Body[0].Atom.Relation].Purpose != FactHelper {
		return
	}
	helper, node := r.Body[0].Atom.Relation, r.Head.Args[0].Term
	if node.Kind != Constant {
		return
	}
	p.Relations[helper].Types = []Type{node.Value.Type()}
	r.Body = slices.Clone(r.Body)
	r.Body[0].Atom.Args = []Term{node}
	r.Location = &r.Body[0].Atom.Args[0]
	for _, facts := range [][]Fact{p.Facts, p.Lasting} {
		for i := range facts {
			if facts[i].Relation == helper {
				facts[i].Args = []Value{node.Value}
			}
		}
	}
}
