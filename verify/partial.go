package verify

import (
	"cmp"
	"slices"
	"time"

	"molly/dedalus/datalog"
)

// Partial describes the progress of an incomplete search.
type Partial struct {
	// Evaluated is the last round that was evaluated for all scenarios.
	Evaluated int
	// SafeUntil is a time up to which no admissible execution violates a `never` rule or has an error,
	// or 0. It does not cover pre and post.
	SafeUntil int
	// Growing lists up to three relations that gained the most possible tuples between the rounds
	// Evaluated/2 and Evaluated.
	Growing []RelationGrowth
	// The wall-clock time of each phase. Evaluation includes SAT sweeping and the checks per round.
	Evaluation, Solving, Minimization time.Duration
}

// RelationGrowth counts the possible tuples of a relation in two rounds.
type RelationGrowth struct {
	Relation string `json:"relation"` // the relation's name
	Before   int    `json:"before"`   // possible tuples halfway to the last evaluated round
	After    int    `json:"after"`    // possible tuples in the last evaluated round
}

// phaseClock attributes wall-clock time to evaluation, solving and minimization.
type phaseClock struct {
	since time.Time
	phase int
	spent [3]time.Duration
}

func startClock() phaseClock { return phaseClock{since: time.Now()} }

func (c *phaseClock) note(event EventKind) {
	switch event {
	case Grounded:
		c.enter(1)
	case Answered:
		c.enter(2)
	}
}

func (c *phaseClock) enter(phase int) {
	c.spent[c.phase] += time.Since(c.since)
	c.since, c.phase = time.Now(), phase
}

func (s *search) partial() *Partial {
	r := &s.rounds
	if r.lineage == nil {
		return nil
	}
	s.clock.enter(s.clock.phase)
	p := &Partial{Evaluated: r.complete, SafeUntil: r.certified()}
	p.Evaluation, p.Solving, p.Minimization = s.clock.spent[0], s.clock.spent[1], s.clock.spent[2]
	if len(s.verdict.Findings) == 0 { // without a counterexample, the last phase was the vacuity check
		p.Solving, p.Minimization = p.Solving+p.Minimization, 0
	}
	for i, relation := range r.lineage.Program().Relations {
		id, half := datalog.RelID(i), r.complete/2
		before, after := len(r.lineage.At(id, half)), len(r.lineage.At(id, r.complete))
		if after > before && relation.For == "" && !r.lineage.Skips(id, half) {
			p.Growing = append(p.Growing, RelationGrowth{relation.Name, before, after})
		}
	}
	slices.SortStableFunc(p.Growing, func(a, b RelationGrowth) int {
		return cmp.Compare(b.After-b.Before, a.After-a.Before)
	})
	p.Growing = p.Growing[:min(3, len(p.Growing))]
	return p
}
