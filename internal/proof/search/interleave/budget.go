package interleave

import (
	"slices"

	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
)

// budgets interns costs. A cost has the index in [serial.System.Budgets] of each fault, in ascending order, so
// the cost of no fault has the number 0.
type budgets struct {
	costs  lists[int32]
	totals map[uint64]int32
}

// unaffordable is a cost that exceeds a budget.
const unaffordable = -1

func newBudgets() budgets { return budgets{newLists[int32](), map[uint64]int32{}} }

// costOf returns the cost of the move that has a database.
func (s *Search) costOf(db []*machine.Set) int32 {
	var faults []int32
	for i, b := range s.Budgets {
		for range db[b.Relation].Len() {
			faults = append(faults, int32(i))
		}
	}
	return s.total(0, s.costs.id(faults))
}

// total adds two costs.
func (s *Search) total(spent, cost int32) int32 {
	if cost == 0 {
		return spent
	}
	return s.addCosts(spent, cost)
}

func (s *Search) addCosts(spent, cost int32) int32 {
	sum, known := s.totals[pair(spent, cost)]
	if known {
		return sum
	}
	faults := slices.Concat(s.costs.items[spent], s.costs.items[cost])
	slices.Sort(faults)
	sum = s.costs.id(faults)
	if slices.ContainsFunc(faults, func(i int32) bool { return s.count(sum, i) > s.Budgets[i].Limit }) {
		sum = unaffordable
	}
	s.totals[pair(spent, cost)] = sum
	return sum
}

// count returns the number of faults of one budget in a cost.
func (s *Search) count(cost, budget int32) (n int) {
	for _, i := range s.costs.items[cost] {
		if i == budget {
			n++
		}
	}
	return n
}

func (s *Search) outages(cost int32) int { return s.count(cost, serial.RestartBudget) }
