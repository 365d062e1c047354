package crosscheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly"
	"molly/provenance"
	"molly/viz/lineage"
	"molly/viz/svg"
)

// The run that is drawn reaches its goal, but the figure must not suggest that the spec is correct.
func TestLineagesOfPostStateTheVerdict(t *testing.T) {
	ctx := t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for spec, want := range map[string]string{"delivery/retry": "Counterexample: ", "delivery/redun": "Certified: "} {
		p, err := molly.Load(ctx, spec)
		check(err)
		q, err := p.Question(molly.Options{})
		check(err)
		var goal provenance.Goal
		goal, err = q.Goal(`post("b", "hello")`)
		check(err)
		picture := molly.Picture{Lineage: lineage.Options{Fold: lineage.Readable}}
		picture.Conclusion, err = q.Conclude(ctx)
		check(err)
		figure, err := q.DrawLineage(ctx, nil, picture, goal)
		check(err)
		if !strings.Contains(string(svg.Write(figure)), want) {
			t.Errorf("the lineage of %s lacks %q", spec, want)
		}

		verdict, err := q.Verify(ctx, molly.Search{})
		check(err)
		directory := filepath.Join(t.TempDir(), "report")
		_, err = q.Report(ctx, directory, verdict, molly.ReportOptions{})
		check(err)
		if !anyFileHas(t, directory, want) {
			t.Errorf("no lineage in the report of %s has %q", spec, want)
		}
	}
}

// anyFileHas reports whether a picture or data file of a report contains some text.
func anyFileHas(t *testing.T, directory, text string) bool {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(directory, "*", "*")) // the pattern is valid
	for _, name := range files {
		content, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(content), text) {
			return true
		}
	}
	return false
}
