package laws

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Slices is the law that a relation has the same tuples in a run of only the rules that can affect it.
func Slices() Law { return slicesBy((*eval.Evaluator).Slice) }

func slicesBy(slice func(*eval.Evaluator, failure.Spec, ...datalog.RelID) *eval.Evaluator) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		p, sc := s.Datalog(), s.draw(t.Rand)
		ev := must(eval.New(p, s.Nodes, eval.Options{}))
		whole := must(ev.Run(t.ctx, s.Spec, sc))
		for id := range datalog.RelID(len(p.Relations)) {
			if p.Relations[id].For != "" && id != p.Starving() {
				continue
			}
			part := must(slice(ev, s.Spec, id).Run(t.ctx, s.Spec, sc))
			if !slices.EqualFunc(history(whole, id), history(part, id), func(a, b datalog.Fact) bool { return a.Compare(b) == 0 }) {
				t.fail("slice differs", "%s under %v", p.Relations[id].Name, sc)
			} else if part.Firings() < whole.Firings() {
				t.checked("smaller")
			}
		}
	}
	return Law{check: check, share: 1, decides: 0.8, evidence: []string{"smaller"}}
}

// history returns the sorted tuples of a relation at all times.
func history(run *eval.Run, id datalog.RelID) (list []datalog.Fact) {
	for time := 1; time <= run.EOT(); time++ {
		for _, f := range run.At(id, time) {
			list = append(list, run.Fact(f))
		}
	}
	slices.SortFunc(list, datalog.Fact.Compare)
	return list
}
