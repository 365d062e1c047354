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
	return &q
}
