package prove

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/induction/lemmas"
	"molly/internal/induction/sentset"
	"molly/verify/prove/internal/proofcheck"
)

// Abstraction describes the system of a proof by lemmas. Unless its fields restrict that, any message that was
// ever sent can arrive again, and a node that can restart or pause can do so any number of times. A timer can
// expire at any time, unless Timing says otherwise.
type Abstraction struct {
	// CountsRestarts means that the limit on restarts applies.
	CountsRestarts bool `json:"counts_restarts,omitempty"`
	// ConsumesMessages means that the failure model's network applies too.
	ConsumesMessages bool `json:"consumes_messages,omitempty"`
	// ConsumesQueued means that queued messages are no exception to that.
	ConsumesQueued bool `json:"consumes_queued,omitempty"`
	// CountsCopies means that the network is reliable, and the state counts the copies of each message. A
	// message can arrive any number of times once more than 8 of its copies were in flight together.
	CountsCopies bool `json:"counts_copies,omitempty"`
	// TiesParts means that the tuple of a sent part ends with the columns of its header that it does not share.
	TiesParts bool `json:"ties_parts,omitempty"`
	// Timing is empty, or one of these, each of which includes the previous ones:
	//
	//   - "clocks": the state has times relative to the current round, and localtime obeys the skew.
	//   - "timeouts": all nodes move in each round, and the timers with `after` expire on time.
	//   - "timers": so do the others. FIFO links keep their order, and a queue of consumed messages must deliver one.
	Timing string `json:"timing,omitempty"`
	// Floors has, for each column of times, such as "promised/2", the value that stands for all earlier times too.
	Floors map[string]int64 `json:"floors,omitempty"`
	// Tuples lists all that a state can have. Each has a kind, the name of a relation or "", and values as in a
	// program.
	Tuples [][]string `json:"tuples"`
	// Sets has indexes of Tuples, from 0. A set holds in a state that has one of its tuples.
	Sets [][]uint16 `json:"sets"`
	// Progress is set if the proof also covers progress.
	Progress *ProgressProof `json:"progress,omitempty"`

	// largeTerms means that a term with a time can reach 2⁶². It only selects the version of the file.
	largeTerms bool
}

// names returns a name for each set, for a certificate, which lacks the patterns.
func (a *Abstraction) names() (list [][]string) {
	for i := range a.Sets {
		list = append(list, []string{fmt.Sprintf("[set %d]", i+1)})
	}
	return list
}

func (x *induction) export(found *lemmas.Invariant) *Invariant {
	a := &Abstraction{
		CountsRestarts:   x.abstract.Precision >= sentset.CountedRestarts,
		ConsumesMessages: x.abstract.Precision >= sentset.Punctual,
		ConsumesQueued:   x.abstract.Precision >= sentset.Consumed,
		CountsCopies:     x.abstract.Precision == sentset.CountedCopies,
		TiesParts:        x.abstract.TiesParts(),
		Timing:           proofcheck.TimingNames[x.abstract.Timing],
		Tuples:           [][]string{}, Sets: append([][]uint16{}, found.Sets...),
	}
	if x.abstract.Times != nil {
		a.Floors, a.largeTerms = x.abstract.Times.Floors(), x.abstract.Times.LargeTerms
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
	inv.harvests = append(slices.Clip(x.search.Seeds.Harvests), found.Harvest)
	for _, form := range found.Forms {
		inv.labels = append(inv.labels, []string{x.label(form)})
	}
	return inv
}
