package reduce

import "molly/internal/base/ddmin"

// DDMin is delta debugging without complements, exactly as in App. A of the DEMi paper. Given that
// all n events fail, it searches for a failing subset; fails receives sorted indexes. If there is a
// unique minimal cause, that is the result. If there are several, each half may keep part of a
// different one, and the result may not fail.
//
//	d(E, R): |E| = 1 → E; halves E1, E2: E1∪R fails → d(E1, R); E2∪R fails → d(E2, R);
//	         else d(E1, E2∪R) ∪ d(E2, E1∪R)
func DDMin(n int, fails func(events []int) bool) []int {
	return ddmin.Search{Fails: fails}.Original(n)
}

func upTo(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}
