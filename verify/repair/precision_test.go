package repair_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify/repair"
)

// The precision in docs/measurements.md holds only as long as the suggestions are the judged ones.

func read(t testing.TB, set, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", set, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// table returns the rows of a file with tab-separated fields.
func table(t testing.TB, set, name string) (rows [][]string) {
	for line := range strings.Lines(read(t, set, name)) {
		if line[0] != '#' {
			rows = append(rows, strings.Split(strings.ReplaceAll(strings.TrimSuffix(line, "\n"), `\n`, "\n"), "\t"))
		}
	}
	return rows
}

// judged is a first suggestion, and whether it restores the original, is acceptable or is wrong
// (model-judged).
type judged struct{ title, judgment string }

// bug is a row of a bugs.tsv: a replacement in a correct protocol.
type bug struct {
	name, text          string
	targeted, byDefault judged
}

func bugs(t testing.TB, set string) (list []bug) {
	for _, f := range table(t, set, "bugs.tsv") {
		text := read(t, set, f[0]+".ded")
		if strings.Count(text, f[2]) != 1 {
			t.Fatalf("%s.ded must contain %q once", f[0], f[2])
		}
		list = append(list, bug{f[0] + ": " + f[1], strings.Replace(text, f[2], f[3], 1), judged{f[4], f[5]}, judged{f[6], f[7]}})
	}
	return list
}

func TestJudgedSuggestions(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	for _, set := range []string{"selection", "evaluation"} {
		all, wide, byDefault := bugs(t, set), map[string]int{}, map[string]int{}
		for _, b := range all {
			wide[b.targeted.judgment]++
			byDefault[b.byDefault.judgment]++
		}
		t.Logf("%s: %d bugs; by default %v, with the targeted kinds %v", set, len(all), byDefault, wide)
		if volume.Reduced() {
			all = all[9:12] // quick ones
		}
		for _, b := range all {
			if got := first(search(t, parse(t, b.text), repair.Options{})); got != b.byDefault.title {
				t.Errorf("%s: %s, want %s", b.name, got, b.byDefault.title)
			}
			if got := first(search(t, parse(t, b.text), repair.Options{Kinds: targeted})); got != b.targeted.title {
				t.Errorf("%s, with the targeted kinds: %s, want %s", b.name, got, b.targeted.title)
			}
		}
	}
}

func TestJudgedReportedBugs(t *testing.T) {
	want := map[string][]string{}
	for _, f := range table(t, "reported", "judged.tsv") {
		if f[1] == "default" {
			want[f[0]] = append(want[f[0]], f[3])
		}
	}
	files, err := filepath.Glob("testdata/reported/*.ded")
	if err != nil || len(files) == 0 {
		t.Fatalf("no models found: %v", err)
	}
	if volume.Reduced() {
		files = []string{"cindex.ded", "redlock.ded"} // quick ones
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".ded")
		t.Run(name, func(t *testing.T) {
			got := titles(search(t, parse(t, read(t, "reported", name+".ded")), repair.Options{}))
			if !slices.Equal(got, want[name]) {
				t.Errorf("got %q, want %q", got, want[name])
			}
		})
	}
}

// A kind may be a default only if at least 70% of the first suggestions of that kind are acceptable.
func TestDefaultKindsArePrecise(t *testing.T) {
	acceptable, total, previous := map[repair.Kind]int{}, map[repair.Kind]int{}, ""
	for _, f := range table(t, "reported", "judged.tsv") {
		if search := f[0] + " " + f[1]; search != previous {
			previous = search
			total[repair.Kind(f[2])]++
			if f[4] == "acceptable" {
				acceptable[repair.Kind(f[2])]++
			}
		}
	}
	for kind, n := range total {
		if precise := 10*acceptable[kind] >= 7*n; precise == kind.Speculative() {
			t.Errorf("%s: %d of %d are acceptable, but Speculative is %v", kind, acceptable[kind], n, kind.Speculative())
		}
	}
}
