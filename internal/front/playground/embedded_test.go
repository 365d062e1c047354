package playground

import (
	"io/fs"
	"strings"
	"testing"

	"molly"
)

func TestEmbeddedSourceIsComplete(t *testing.T) {
	const format = `{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}` +
		`{{range .EmbedFiles}}{{$.ImportPath}}/{{.}} {{end}}`
	out, err := Sources("../../..").goCommand(t.Context(), "list", "-deps", "-f", format, "./internal/front/playground/wasm")
	if err != nil || !strings.Contains(string(out), "molly/internal/front/playground/wasm/main.go") {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	for file := range strings.FieldsSeq(string(out)) {
		if name, ours := strings.CutPrefix(file, "molly/"); ours {
			if _, err := fs.Stat(molly.EngineSource(), name); err != nil {
				t.Errorf("%s is not embedded: add a pattern to engine_source.go", name)
			}
		}
	}
}
