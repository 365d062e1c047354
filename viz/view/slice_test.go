package view

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/internal/dev/scenes"
	"molly/provenance"
	"molly/verify"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// No command draws a slice, but both functions are released.
func TestSliceIsDrawn(t *testing.T) {
	p, o := load(t, "relay.ded", `// molly: nodes=a,b eot=3 eff=2
		persistent log;
		start("a")@1;
		log(N) :- start(N);
		log("b")@async :- start(N);
		pre("done") :- log("a");
		post("done") :- log("b");`)
	w, err := verify.NewWorld(t.Context(), p, o)
	if err != nil {
		t.Fatal(err)
	}
	x, err := w.Judge(t.Context(), failure.Scenario{failure.Omit("a", "b", 1)})
	if err != nil {
		t.Fatal(err)
	}
	summary, err := provenance.Summarize(t.Context(), x.Run, verify.Goals(x.Violated)...)
	if err != nil {
		t.Fatal(err)
	}
	drawn := lineage.DrawSlice(Slice("relay", summary, 10, 20), scene.Style{})
	for _, problem := range scenes.Unreadable(drawn) {
		t.Error(problem)
	}
	var texts []string
	for _, item := range drawn.Items {
		for _, shape := range item.Shapes {
			if text, ok := shape.(scene.Text); ok {
				texts = append(texts, text.String)
			}
		}
	}
	for _, want := range []string{
		`no post("done")`, `no log("b")`, "sends log to b", "effect of a fault",
		"the message is lost, so b lacks log at time 3",
	} {
		if !slices.Contains(texts, want) {
			t.Errorf("the diagram lacks %q: %q", want, texts)
		}
	}
}
