package prove

import (
	"molly/dedalus/datalog"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sentset"
)

func (x *induction) export(found *lemmas.Invariant) *Invariant {
	a := &Abstraction{
		CountsRestarts:   x.abstract.Precision >= sentset.CountedRestarts,
		ConsumesMessages: x.abstract.Precision >= sentset.Punctual,
		ConsumesQueued:   x.abstract.Precision >= sentset.Consumed,
		CountsCopies:     x.abstract.Precision == sentset.CountedCopies,
		TiesParts:        x.abstract.TiesParts(),
		IgnoresParts:     x.abstract.IgnoresParts,
		Timing:           proofcheck.TimingNames[x.abstract.Timing],
		Tuples:           [][]string{}, Sets: append([][]uint16{}, found.Sets...),
	}
	if x.abstract.Times != nil {
		a.Floors = x.abstract.Times.Floors()
	}
	for _, t := range x.abstract.Universe {
		words := []string{string(t.Kind), ""}
		if t.Relation != datalog.NoRelation {
			words[1] = x.abstract.Program.Relations[t.Relation].Name
		}
		for _, v := range t.Args {
			words = append(words, v.String())
		}
		a.Tuples = append(a.Tuples, words)
	}
	inv := &Invariant{State: [][]string{}, Clauses: append([][]int{}, found.Clauses...), Abstraction: a}
	if x.ofProbe { // no one reads its lemmas, and its helpers have no names in the source
		return inv
	}
	for _, form := range found.Forms {
		inv.Labels = append(inv.Labels, []string{x.label(form)})
	}
	return inv
}
