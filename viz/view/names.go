package view

import (
	"slices"
	"strings"

	"molly/failure"
)

// ShortNames is [ShortName] for the scenarios of one list. If two have the same short name, it adds
// as many of the faults and inputs in which they differ as it takes to tell them apart.
func ShortNames(list []failure.Scenario) []string {
	names, namesakes := make([]string, len(list)), map[string][]int{}
	for i, sc := range list {
		names[i] = ShortName(sc)
		namesakes[names[i]] = append(namesakes[names[i]], i)
	}
	for name, group := range namesakes {
		for _, i := range group {
			var others []failure.Scenario
			for _, j := range group {
				others = append(others, list[j])
			}
			if details := distinguishing(list[i], others); details != nil {
				names[i] = name + " (" + strings.Join(details.Describe(), "; ") + ")"
			}
		}
	}
	return names
}

// distinguishing greedily selects faults of a scenario until no other scenario has them all.
func distinguishing(sc failure.Scenario, others []failure.Scenario) (selected failure.Scenario) {
	for {
		var best failure.Fault
		fewest := len(others)
		for _, f := range sc {
			count := 0
			for _, other := range others {
				if other.Has(f) {
					count++
				}
			}
			if count < fewest {
				best, fewest = f, count
			}
		}
		if fewest == len(others) {
			slices.SortFunc(selected, failure.Fault.Compare)
			return selected
		}
		selected = append(selected, best)
		others = slices.DeleteFunc(others, func(other failure.Scenario) bool { return !other.Has(best) })
	}
}
