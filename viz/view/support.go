package view

import (
	"cmp"
	"maps"
	"slices"

	"molly/failure"
	"molly/provenance"
)

// A support is one derivation of a tuple, reduced to the messages that it needs.
type support struct {
	sends []failure.Fault // the omissions that would lose them, sorted
	proof []*proofStep
}

// proofStep is a node of the derivation. Derivations share their subtrees.
type proofStep struct {
	id       provenance.NodeID
	premises []*proofStep
}

// supportSearch enumerates minimal supports, smallest first, keeping at most MaxSupport for each node.
// It ignores negated premises, as the LDFI paper's figures do.
type supportSearch struct {
	graph     *provenance.Graph
	truncated bool
	known     map[provenance.NodeID][]support
	active    map[provenance.NodeID]bool
}

func newSupportSearch(g *provenance.Graph) *supportSearch {
	return &supportSearch{graph: g, known: map[provenance.NodeID][]support{}, active: map[provenance.NodeID]bool{}}
}

func (s *supportSearch) of(id provenance.NodeID) []support {
	if list, ok := s.known[id]; ok || s.active[id] {
		return list
	}
	s.active[id] = true
	defer delete(s.active, id)
	n, list := s.graph.Node(id), []support{{}}
	switch {
	case n.Kind == provenance.Arrived:
		list[0].sends = []failure.Fault{failure.Omit(n.From.Text(), n.To.Text(), n.Time)}
	case n.Kind == provenance.Holds && len(n.Children) > 0:
		list = nil
		for _, c := range n.Children {
			list = append(list, s.of(c)...)
		}
		list = s.minimal(list)
	case n.Kind == provenance.Fired || n.Kind == provenance.Grouped:
		list = s.all(n.Children)
	}
	list = edited(list, func(x *support) bool { x.proof = []*proofStep{{id, x.proof}}; return true })
	if list != nil { // otherwise the node was only reached through a cycle
		s.known[id] = list
	}
	return list
}

// all returns the supports of a conjunction.
func (s *supportSearch) all(ids []provenance.NodeID) []support {
	list := []support{{}}
	for _, id := range ids {
		var product []support
		for _, b := range s.of(id) {
			for _, a := range list {
				sends := slices.SortedFunc(slices.Values(slices.Concat(a.sends, b.sends)), failure.Fault.Compare)
				product = append(product, support{slices.Compact(sends), slices.Concat(a.proof, b.proof)})
			}
		}
		list = s.minimal(product)
	}
	return list
}

func (s *supportSearch) minimal(list []support) (kept []support) {
	slices.SortStableFunc(list, func(a, b support) int {
		return cmp.Or(len(a.sends)-len(b.sends), slices.CompareFunc(a.sends, b.sends, failure.Fault.Compare))
	})
	for _, x := range list {
		subsumes := func(k support) bool {
			return !slices.ContainsFunc(k.sends, func(f failure.Fault) bool { return !slices.Contains(x.sends, f) })
		}
		if slices.ContainsFunc(kept, subsumes) {
			continue
		} else if len(kept) == MaxSupport {
			s.truncated = true
			break
		}
		kept = append(kept, x)
	}
	return kept
}

// nodes returns the tuples and rule firings of the derivation.
func (x support) nodes() map[provenance.NodeID]bool {
	ids, seen := map[provenance.NodeID]bool{}, map[*proofStep]bool{}
	for todo := slices.Clone(x.proof); len(todo) > 0; todo = todo[1:] {
		if step := todo[0]; !seen[step] {
			seen[step], ids[step.id] = true, true
			todo = append(todo, step.premises...)
		}
	}
	return ids
}

// falsifier lists the admissible omissions and crashes that each remove the support. Of a node's
// crashes it lists only the latest, because an earlier one loses the same messages.
func (x support) falsifier(spec failure.Spec, nodes []string) (faults []failure.Fault) {
	crashes := map[string]failure.Fault{}
	for _, omission := range x.sends {
		if spec.Allows(omission, nodes) == nil {
			faults = append(faults, omission)
		}
		crash := failure.CrashAt(omission.Node, min(omission.Time, spec.LastCrash()))
		if spec.Crashes > 0 && spec.Allows(crash, nodes) == nil && crash.Loses(omission.Node, omission.To, omission.Time) {
			crashes[crash.Node] = crash
		}
	}
	return append(faults, slices.SortedFunc(maps.Values(crashes), failure.Fault.Compare)...)
}
