package tolerance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide/claim"
)

// The assumptions that no setting of the failure model lifts. The cookbook has a recipe for each.
const (
	betweenSends  = "a crash between sends"
	betweenWrites = "a crash between writes"
	clockStepBack = "a clock that steps back"
)

// HasRecipe reports whether an entry of [NotCovered] has a recipe in the cookbook instead of a row.
func HasRecipe(kind string) bool {
	return kind == betweenSends || kind == betweenWrites || kind == clockStepBack
}

// withoutRow lists the assumptions without a row that could hide a violation in a failure model.
func withoutRow(p *datalog.Program, spec failure.Spec, nodes []string) (kinds []string) {
	s := newSteps(p.WithoutFaults(), nodes)
	if spec.Crashes > 0 && s.sendsSeveral(spec) {
		kinds = append(kinds, betweenSends)
	}
	if spec.Restarts > 0 && s.writesSeveral(spec) {
		kinds = append(kinds, betweenWrites)
	}
	if clock, reads := s.program.Lookup(s.program.LocalTime); reads && s.matters[clock] {
		kinds = append(kinds, clockStepBack)
	}
	return kinds
}

// sendsSeveral reports whether a node that may crash can send several messages in one step, of which
// the failure model cannot lose all.
func (s *steps) sendsSeveral(spec failure.Spec) bool {
	reliable := spec.NoLoss && (!spec.Async || spec.Reliable)
	if !reliable && spec.Lossy == "" {
		return false
	}
	sends, exposed := map[string][]effect{}, map[string]bool{}
	for i := range s.program.Rules {
		r := &s.program.Rules[i]
		if !claim.IsRemoteSend(*r) || !s.matters[r.Head.Relation] || s.isPart(r.Head.Relation) {
			continue
		}
		receiver := r.Head.Args[0].Term
		receivers, toMany, toOne := s.at(r, receiver), s.fansOut(r), s.fansOut(r, receiver)
		for _, from := range s.at(r, *r.Location) {
			others := slices.DeleteFunc(slices.Clone(receivers), func(to string) bool { return to == from })
			if len(others) == 0 || !spec.Crashable.Has(from) {
				continue
			}
			sends[from] = append(sends[from], effect{r, toOne || (toMany && len(others) > 1)})
			kept := func(to string) bool { return reliable || !spec.Lossy.Has(from, to) }
			exposed[from] = exposed[from] || slices.ContainsFunc(others, kept)
		}
	}
	return slices.ContainsFunc(s.nodes, func(node string) bool { return exposed[node] && s.several(sends[node]) })
}

func (s *steps) isPart(id datalog.RelID) bool {
	return slices.ContainsFunc(s.program.Parts, func(part datalog.Part) bool {
		return s.program.SourceName(part.Relation) == s.program.SourceName(id)
	})
}

// writesSeveral reports whether a node that may restart can make several writes durable in one step.
func (s *steps) writesSeveral(spec failure.Spec) bool {
	writes := map[string][]effect{}
	for _, r := range s.durableWrites() {
		fansOut := s.fansOut(r)
		for _, node := range s.at(r, r.Head.Args[0].Term) {
			if spec.Crashable.Has(node) {
				writes[node] = append(writes[node], effect{r, fansOut})
			}
		}
	}
	return slices.ContainsFunc(s.nodes, func(node string) bool { return s.several(writes[node]) })
}

// durableWrites returns the rules that change a stable relation, except those whose writes are synced
// in a later step. A restart can already undo each of those separately.
func (s *steps) durableWrites() (list []*datalog.Rule) {
	for i := range s.program.Rules {
		r := &s.program.Rules[i]
		id, _ := s.program.Lookup(s.program.SourceName(r.Head.Relation))
		deletes := s.program.Relations[r.Head.Relation].Purpose == datalog.DeleteHelper
		writes := (r.Timing == datalog.Inductive && !carries(r)) || deletes
		durable := slices.Contains(s.program.Stable, id)
		if !writes || r.Generated() || !durable || !s.matters[id] || s.program.Relations[id].Ghost {
			continue
		}
		sync, buffered := s.program.Lookup(s.program.Relations[id].SyncedBy)
		atOnce := func(flush *datalog.Rule) bool { return flush.Timing == datalog.Deductive && s.together(flush, r) }
		if !buffered || s.lasting[sync] || slices.ContainsFunc(s.rules[sync], atOnce) {
			list = append(list, r)
		}
	}
	return list
}
