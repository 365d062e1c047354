package format

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"molly/internal/dev/scenes"
	"molly/viz/scene"
)

func TestIsFigure(t *testing.T) {
	for _, f := range All() {
		content, err := f.Write(scenes.All(scene.Serif))
		if err != nil || !IsFigure(content) {
			t.Errorf("a %s figure is not recognized (%v)", f.Name, err)
		}
		if IsFigure(append([]byte("\\documentclass{article}\n"), content...)) {
			t.Errorf("a document that contains a %s figure is taken for one", f.Name)
		}
	}
	var photo bytes.Buffer
	if err := png.Encode(&photo, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	for _, foreign := range []string{
		"", "mine\n", photo.String(), "%PDF-1.5\n/Producer (pdfTeX)", "digraph {\na -> b\n}", `<svg xmlns="http://www.w3.org/2000/svg"/>`,
	} {
		if IsFigure([]byte(foreign)) {
			t.Errorf("%q is taken for a figure", foreign)
		}
	}
}
