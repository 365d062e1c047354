package tag

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"molly/viz/scene"
)

func picture(drawn, legend, caption string) *scene.Scene {
	return &scene.Scene{Title: legend, Caption: scene.Caption{{Text: caption}}, Items: []scene.Item{
		{Class: "key", Shapes: []scene.Shape{scene.Text{String: legend}}},
		{
			Title: legend, Data: []scene.Attribute{{Name: "node", Value: legend}},
			Node: &scene.Node{ID: legend, Label: legend}, Edge: &scene.Edge{From: legend, To: legend, Label: legend},
			Shapes: []scene.Shape{scene.Text{String: drawn}},
		},
	}}
}

func TestResolve(t *testing.T) {
	var table Table
	tagged := func(edit, text string) string { return text + table.For(edit, text) }
	if tagged("a", "vote") != tagged("b", "vote") {
		t.Error("equal labels differ after tagging")
	}
	tagged("dropped", "term")
	got := table.Resolve(picture(tagged("a", "vote")+"(term 1)", tagged("legend", "ack"), tagged("caption", "Proved")))
	want := picture("vote(term 1)", "ack", "Proved")
	want.Edits = []string{"a", "b", "caption"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestTagsDoNotAffectWrapping(t *testing.T) {
	var table Table
	mark, face := table.For("edit", "text"), scene.NewTypeface(scene.Sans)
	const plain = "vote(term 1, for a) is lost"
	tagged := mark + "vote" + mark + "(term 1, for a" + mark + ") is lost" + mark
	for width := 1.0; width < 150; width++ {
		for _, wrap := range []func(string, float64, float64, int) []string{face.Wrap, face.WrapWords} {
			got := wrap(tagged, 10, width, math.MaxInt)
			for i, line := range got {
				got[i] = table.untagged(line)
			}
			if want := wrap(plain, 10, width, math.MaxInt); !slices.Equal(got, want) {
				t.Fatalf("width %v: got %q, want %q", width, got, want)
			}
		}
	}
}
