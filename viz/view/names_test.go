package view_test

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/viz/view"
)

func TestShortNamesAreDistinct(t *testing.T) {
	nodes := []string{"a", "b"}
	var all []failure.Scenario
	for sc := range (failure.Spec{EOT: 3, EFF: 3, Crashes: 1, Delay: 2, MaxFaults: 3}).Each(nodes) {
		all = append(all, slices.Clone(sc))
	}
	names := view.ShortNames(all)
	if distinct := slices.Compact(slices.Sorted(slices.Values(names))); len(distinct) != len(all) {
		t.Errorf("%d scenarios have %d names", len(all), len(distinct))
	}
	got := view.ShortNames([]failure.Scenario{
		failure.NewScenario(failure.Omit("a", "b", 1)),
		failure.NewScenario(failure.Declare(`flip("a")`, 1), failure.Declare(`flip("a")`, 2)),
		failure.NewScenario(failure.Declare(`flip("a")`, 1), failure.Declare(`flip("b")`, 2)),
	})
	want := []string{"loss a→b at 1", "2 faults (" + failure.Declare(`flip("a")`, 2).Describe() + ")"}
	if !slices.Equal(got[:2], want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
