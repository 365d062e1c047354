package laws

import (
	"slices"
	"testing"

	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/viz/scene"
)

// onlyFirstRoute claims that the derivation of the run suffices.
func onlyFirstRoute(o *causes.Outcome) {
	found := o.Story.Outcome.Search
	found.Routes, found.Guards = found.Routes[:1], nil
	found.Routes[0].Variants = nil
}

func TestLawRoutes(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	testTiered(t, Routes(), mutant{routed(onlyFirstRoute), "insufficient routes"})
}

func TestRoutesRejectsFalseFigures(t *testing.T) {
	tier.Slow(t, "many random programs")
	removing := func(isRemoved func(scene.Item) bool) func(*causes.Outcome) {
		return func(o *causes.Outcome) { o.Lineage.Items = slices.DeleteFunc(o.Lineage.Items, isRemoved) }
	}
	for kind, edit := range map[string]func(*causes.Outcome){
		"needless route": func(o *causes.Outcome) {
			found := o.Story.Outcome.Search
			found.Routes = append(found.Routes, new(*found.Routes[len(found.Routes)-1]))
		},
		"missing route":    removing(func(it scene.Item) bool { return it.Class == "panel" }),
		"dropped message":  removing(func(it scene.Item) bool { return it.Edge != nil }),
		"wrong conclusion": removing(func(it scene.Item) bool { return it.Class == "falsifier" }),
	} {
		if !routed(edit).Rejects(t.Context(), kind) {
			t.Errorf("the law does not report a %s", kind)
		}
	}
}
