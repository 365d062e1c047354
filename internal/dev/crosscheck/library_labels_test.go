package crosscheck

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"molly"
)

func questionOf(t testing.TB, text string) *molly.Question {
	t.Helper()
	p, err := molly.Parse("p.ded", text)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return q
}

// Stored labels are valid or not as a set, like those of --rename.
func TestStoredLabels(t *testing.T) {
	const spec = "// molly: eot=2 eff=0 crashes=0 nodes=a,b,c\ngo(\"a\")@1;\nnever(N) :- go(N);\n"
	for _, c := range []struct {
		stored, ignored string
		want            map[string]string
	}{
		{"a=b b=a", "", map[string]string{"a": "b", "b": "a"}},
		{"a=b b=c c=d", "", map[string]string{"a": "b", "b": "c", "c": "d"}},
		{"a=b b=c go=Go", "a=b b=c", map[string]string{"go": "Go"}},
		{"a=x b=x", "b=x", map[string]string{"a": "x"}},
		{"a=x a=c", "a=c", map[string]string{"a": "x"}},
		{"goo=Go go={9}", "goo=Go go={9}", nil},
	} {
		text := spec
		for label := range strings.FieldsSeq(c.stored) {
			text += "// label " + label + "\n"
		}
		q := questionOf(t, text)
		edits, warnings := q.StoredLabels(t.Context())
		var ignored []string
		for _, w := range warnings {
			ignored = append(ignored, strings.TrimPrefix(w.Line, "// label "))
		}
		if !maps.Equal(edits.Labels, c.want) || !slices.Equal(ignored, strings.Fields(c.ignored)) {
			t.Errorf("%s: labels %v, ignored %q", c.stored, edits.Labels, ignored)
		}
		if err := edits.Check(q.Datalog(), q.Nodes, q.Spec.EOT); err != nil {
			t.Errorf("%s: %v", c.stored, err)
		}
	}
}

func TestNoBreakSpacesSeparateThePartsOfAStoredLabel(t *testing.T) {
	const spec = "// molly: eot=2 eff=0 crashes=0 nodes=a\ngo(\"a\")@1;\nnever(N) :- go(N);\n"
	want := map[string]string{"go": "Go"}
	for _, comment := range []string{"//_label go=Go", "// label_go=Go", "// label go_=_Go_"} {
		comment = strings.ReplaceAll(comment, "_", "\u00a0")
		edits, warnings := questionOf(t, spec+comment+"\n").StoredLabels(t.Context())
		if !maps.Equal(edits.Labels, want) || len(warnings) > 0 {
			t.Errorf("StoredLabels with %q = %q, %v; want %q and no warning", comment, edits.Labels, warnings, want)
		}
	}
}

// BenchmarkManyRules shows how reading labels and linting timers scale with the number of rules.
func BenchmarkManyRules(b *testing.B) {
	for _, n := range []int{200, 2000} {
		spec := func(rule string) string {
			var text strings.Builder
			text.WriteString("// molly: eot=10 eff=5 crashes=0 nodes=a,b\npersistent up;\nup(\"a\")@1;\n")
			for i := range n {
				fmt.Fprintf(&text, rule+"\nnever(N) :- m%[1]d(N), up(N);\n", i)
			}
			return text.String()
		}
		b.Run(fmt.Sprint("labels/", n), func(b *testing.B) {
			q := questionOf(b, spec("// label m%[1]d=M%[1]d\nm%[1]d(\"b\")@async :- up(_);"))
			for b.Loop() {
				q.StoredLabels(b.Context())
			}
		})
		b.Run(fmt.Sprint("timers/", n), func(b *testing.B) {
			text := spec(`m%d("b")@async :- up(_) after 3 every 2;`)
			for b.Loop() {
				if _, err := questionOf(b, text).Program.Lint(b.Context()); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
