package verify

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// A support is the dependency graph of a symbolic evaluation. Its vertices are the fact IDs,
// followed by the aggregate groups.
//
// The lineage of a fact in a run consists of the firings that derive it and the lineage of their
// positive premises. An aggregate depends on all bindings of its group.
type support struct {
	space  *eval.Space
	groups map[*eval.FiringID]int // the vertex of each aggregate group, keyed by its first binding
	uses   [][]use                // by vertex
}

// A use is an edge from a premise to the vertex that it helps derive, under a condition.
type use struct {
	when circuit.Lit
	by   int
}

// reach returns, for each vertex, the condition that it is in the lineage of a target.
func (s *support) reach(targets []eval.FactID) []circuit.Lit {
	reach := make([]circuit.Lit, len(s.uses))
	target := make([]circuit.Lit, len(s.uses))
	for v := range reach {
		reach[v], target[v] = circuit.False, circuit.False
	}
	for _, f := range targets {
		target[f] = s.space.Lit(f)
	}
	c := s.space.Circuit
	update := func(v int) (changed bool) {
		disjuncts := []circuit.Lit{target[v]}
		for _, u := range s.uses[v] {
			disjuncts = append(disjuncts, c.And(u.when, reach[u.by]))
		}
		l := c.Or(disjuncts...)
		changed = l != reach[v]
		reach[v] = l
		return changed
	}
	// A vertex is processed after the vertices derived from it. Within a cycle, one pass per member
	// suffices, because a target is reachable by a simple path.
	datalog.Components(len(s.uses), func(v int, yield func(int)) {
		for _, u := range s.uses[v] {
			yield(u.by)
		}
	}, func(members []int) {
		for range members {
			changed := false
			for _, v := range members {
				changed = update(v) || changed
			}
			if !changed {
				break
			}
		}
	})
	return reach
}

func newSupport(space *eval.Space) *support {
	s := &support{space: space, groups: map[*eval.FiringID]int{}}
	uses := make([][]use, space.Facts())
	for head := range facts(space) {
		for id := range s.space.FiringsOf(head) {
			f := s.space.Firing(id)
			for _, p := range f.Premises {
				uses[p] = append(uses[p], use{f.Lit, int(head)})
			}
		}
		for row := range s.space.RowsOf(head) {
			if len(row.Bindings) == 0 {
				continue
			}
			group, seen := s.groups[&row.Bindings[0]]
			if !seen {
				group = len(uses)
				s.groups[&row.Bindings[0]] = group
				uses = append(uses, nil)
				for _, id := range row.Bindings {
					f := s.space.Firing(id)
					for _, p := range f.Premises {
						uses[p] = append(uses[p], use{f.Lit, group})
					}
				}
			}
			uses[group] = append(uses[group], use{row.Lit, int(head)})
		}
	}
	s.uses = uses
	return s
}

func facts(space *eval.Space) func(yield func(eval.FactID) bool) {
	return func(yield func(eval.FactID) bool) {
		for t := 0; t <= space.EOT(); t++ {
			for r := range space.Program().Relations {
				p := space.Program()
				if timeless := datalog.RelID(r) == p.Crash || datalog.RelID(r) == p.Outage; timeless != (t == 0) {
					continue // crash and outage facts are timeless and stored at time 0
				}
				for _, f := range space.At(datalog.RelID(r), t) {
					if !yield(f) {
						return
					}
				}
			}
		}
	}
}

// A possibleFiring is a rule firing that occurs in some execution.
type possibleFiring struct {
	eval.Firing
	id   eval.FiringID
	head eval.FactID // the fact that it or its aggregate group derives
	// serves is the dependency graph's vertex for head, or for the aggregate group.
	serves int
}

// firings yields every firing, and every binding of an aggregate, once.
func (s *support) firings(yield func(possibleFiring) bool) {
	seen := map[int]bool{} // the aggregate groups already yielded
	for head := range facts(s.space) {
		for id := range s.space.FiringsOf(head) {
			if !yield(possibleFiring{s.space.Firing(id), id, head, int(head)}) {
				return
			}
		}
		for row := range s.space.RowsOf(head) {
			if len(row.Bindings) == 0 {
				continue
			}
			group := s.groups[&row.Bindings[0]]
			if seen[group] {
				continue
			}
			seen[group] = true
			for _, id := range row.Bindings {
				if !yield(possibleFiring{s.space.Firing(id), id, head, group}) {
					return
				}
			}
		}
	}
}
