package reduce

import "slices"

// DDMin is delta debugging without complements, exactly as in App. A of the DEMi paper. Given that
// all n events fail, it searches for a failing subset; fails receives sorted indexes. If there is a
// unique minimal cause, that is the result. If there are several, each half may keep part of a
// different one, and the result may not fail.
//
//	d(E, R): |E| = 1 → E; halves E1, E2: E1∪R fails → d(E1, R); E2∪R fails → d(E2, R);
//	         else d(E1, E2∪R) ∪ d(E2, E1∪R)
func DDMin(n int, fails func(events []int) bool) []int {
	return divide(upTo(n), nil, fails, func(half, _ []int) []int { return half })
}

// Narrow is DDMin, except that the second half is searched with the reduced first half: m1 = d(E1,
// E2∪R), then d(E2, m1∪R). Each failing set is thus a subset of the previous one, so later tests
// can start from it. The result always fails, and is minimal if failure is monotone.
func Narrow(n int, fails func(events []int) bool) []int {
	return divide(upTo(n), nil, fails, func(_, reduced []int) []int { return reduced })
}

// divide is d. beside chooses which part of the first half is kept while the second is searched.
func divide(events, rest []int, fails func([]int) bool, beside func(half, reduced []int) []int) []int {
	if len(events) <= 1 {
		return events
	}
	first, second := events[:len(events)/2], events[len(events)/2:]
	if fails(union(first, rest)) {
		return divide(first, rest, fails, beside)
	}
	if fails(union(second, rest)) {
		return divide(second, rest, fails, beside)
	}
	reduced := divide(first, union(second, rest), fails, beside)
	return union(reduced, divide(second, union(beside(first, reduced), rest), fails, beside))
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
