package view

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"molly/internal/explain/waits"
	"molly/verify"
)

// A lineage graph describes the tuples of helper relations in terms of the source program.
func TestHelperLabels(t *testing.T) {
	generated := regexp.MustCompile(`^\w+: |^\w+\.\w+\(`)
	for name, labels := range map[string][]string{
		"unsynced": {`log("f", 1)@2 has an unsynced insertion`, `log("f", 1)@2 is not lost in an outage`},
		"pause":    {`a pause of a@3 begins`},
		"delete":   {`lock("s", "a")@3 is deleted`},
		"fault":    {`value("a", _)@1 does not have a value from the previous round`},
	} {
		text, err := os.ReadFile("../../internal/dev/crosscheck/testdata/causes/" + name + ".ded")
		if err != nil {
			t.Fatal(err)
		}
		p, o := load(t, name, string(text))
		w, err := verify.NewSearchWorld(t.Context(), p, o)
		if err != nil {
			t.Fatal(err)
		}
		v, err := w.Verify(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		judged, err := w.Judge(t.Context(), v.Findings[0].Scenario)
		if err != nil {
			t.Fatal(err)
		}
		graph, err := Outcome(t.Context(), judged, w.Space, waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, n := range Lineage(name, judged.Run, graph.Graph).Nodes {
			got = append(got, n.Label)
			if generated.MatchString(n.Label) {
				t.Errorf("%s: the label %s names a helper relation", name, n.Label)
			}
		}
		for _, want := range labels {
			if !slices.Contains(got, want) {
				t.Errorf("%s: no label %s among %q", name, want, got)
			}
		}
	}
}
