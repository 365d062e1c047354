// Package ddmin is delta debugging without complements, as in App. A of the DEMi paper (Scott et al.
// 2016). Package reduce describes the algorithm.
package ddmin

import "slices"

// A Search looks for a small failing subset of the events 0 to n-1, given that all of them fail.
type Search struct {
	// Fails tests a subset, given as sorted indexes.
	Fails func(events []int) bool
	// Stopped, if set, ends the search before its next test. The result then keeps the events that
	// were not tested. A Fails that only returns false would still get every remaining subset, which
	// takes quadratic time.
	Stopped func() bool
}

// Original searches each half beside all of the other. The result may not fail.
func (s Search) Original(n int) []int {
	return s.divide(upTo(n), nil, func(half, _ []int) []int { return half })
}

// Narrow searches the second half beside the reduced first half. Each failing set is thus a subset of the
// previous one, so later tests can start from it. The result always fails, and is minimal if failure is monotone.
func (s Search) Narrow(n int) []int {
	return s.divide(upTo(n), nil, func(_, reduced []int) []int { return reduced })
}

// divide reduces events while rest is kept. beside chooses which part of the first half is kept while
// the second is searched.
func (s Search) divide(events, rest []int, beside func(half, reduced []int) []int) []int {
	if len(events) <= 1 {
		return events
	}
	first, second := events[:len(events)/2], events[len(events)/2:]
	for _, half := range [][]int{first, second} {
		if s.Stopped != nil && s.Stopped() {
			return events
		}
		if s.Fails(union(half, rest)) {
			return s.divide(half, rest, beside)
		}
	}
	reduced := s.divide(first, union(second, rest), beside)
	return union(reduced, s.divide(second, union(beside(first, reduced), rest), beside))
}

func upTo(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

// union returns the sorted concatenation.
func union(a, b []int) []int {
	list := slices.Concat(a, b)
	slices.Sort(list)
	return list
}
