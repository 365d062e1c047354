package main

import (
	"slices"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/viz/scene"
)

// flagUses has the kinds of figures that use a flag, or one of its values. Other flags apply to all kinds, unless
// [drawFlags.check] rejects them.
var flagUses = []struct {
	flag, value string
	usedBy      []scene.Kind
}{
	{"arguments", "", append(lamportKinds, scene.Outline, scene.StepChart, scene.WholeChart)},
	{"mark", "", append(stepKinds, scene.StateTable, scene.Lamport)},
	{"number", "", stepKinds},
	{"only", "all", []scene.Kind{scene.StepChart, scene.WholeChart, scene.Lamport, scene.WholeLamport}},
	{"only", "lineage", append(lamportKinds, scene.StepChart)},
	{"order", "", append(lamportKinds,
		scene.Outline, scene.StepChart, scene.WholeChart, scene.StateTable, scene.Panels, scene.RuleGoalGraph, scene.TupleGraph)},
	{"times", "all", lamportKinds},
}

var (
	lamportKinds = []scene.Kind{scene.Lamport, scene.WholeLamport, scene.Comparison}
	stepKinds    = []scene.Kind{scene.Outline, scene.StepChart, scene.WholeChart, scene.StepLineage, scene.Panels}
)

// ignoredFlags warns about the flags that no panel of a figure uses.
func ignoredFlags(c *cobra.Command, figure *scene.Scene) (list dedalus.Diagnostics) {
	for _, use := range flagUses {
		flag, name := c.Flags().Lookup(use.flag), "--"+use.flag
		if !flag.Changed || (use.value != "" && use.value != flag.Value.String()) {
			continue
		}
		if use.value != "" {
			name += " " + use.value
		}
		if !slices.ContainsFunc(figure.Kinds, func(k scene.Kind) bool { return slices.Contains(use.usedBy, k) }) {
			kind := figure.Kinds[len(figure.Kinds)-1] // of a pair, the diagram of the run
			list = append(list, dedalus.Warned("unused-flag", "%s has no effect on %s", name, kind))
		}
	}
	if figure.Uncut {
		list = append(list, dedalus.Warned("unused-flag", "--times has no effect on an outline whose steps are all in that range"))
	}
	return list
}
