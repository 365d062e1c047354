package repro

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"molly/failure"
	"molly/internal/dev/tier"
	"molly/protocols"
	"molly/verify"
)

func options() Options { return Options{Library: protocols.Library(), For: time.Minute, Seeds: 3} }

// The programs fail at the paper's bounds, with the paper's number of combinations, and both searches
// finish after the executions that docs/internals/reproduction.md lists.
func TestFigure12(t *testing.T) {
	tier.Slow(t, "reproduces a paper's experiments")
	ldfi := map[string]string{
		"delivery/simple": "2", "delivery/retry": "3", "delivery/classic": "2", "commit/2pc": "2",
		"commit/2pc-ctp": "2", "commit/3pc": "34", "replication/kafka-0.8": "101",
	}
	// Random search runs until the time limit on kafka-0.8, so the table gets a short one.
	f, err := Figure12(context.Background(), Options{Library: protocols.Library(), For: time.Second, Seeds: 1})
	if err != nil {
		t.Fatal(err)
	}
	if len(f.Table.Rows) != len(ldfi) {
		t.Fatalf("%d rows", len(f.Table.Rows))
	}
	for i, p := range figure12 {
		row := f.Table.Rows[i]
		if row[1] != p.spec.String() {
			t.Errorf("%s breaks at %s, not at %v", p.name, row[1], p.spec)
		}
		if ours, _, _ := strings.Cut(row[3], " "); ours != p.combinations && row[3] != "4096 (4.10e3)" {
			t.Errorf("%s: combinations %s", p.name, row[3])
		}
		b, err := options().load(p.name)
		if err != nil {
			t.Fatal(err)
		}
		for strategy, want := range map[verify.Strategy]string{verify.LDFI: ldfi[p.name], verify.Symbolic: "2"} {
			s, err := b.search(context.Background(), p.spec, verify.Options{Strategy: strategy})
			if err != nil || s.Kind != verify.Counterexample || s.text() != want {
				t.Errorf("%s, %v: %s after %s executions, %v; want %s", p.name, strategy, s.Kind, s.text(), err, want)
			}
		}
	}
}

func TestRowOfFigure12(t *testing.T) {
	published := figure12[1]
	got, err := options().broken(t.Context(), published)
	if err != nil {
		t.Fatal(err)
	}
	if got.spec.String() != published.spec.String() || got.ldfi != 3 || !(got.random > got.ldfi) {
		t.Errorf("got %+v, want the paper's bounds, 3 LDFI executions, and more random ones", got)
	}
	if !strings.HasPrefix(got.cells[3], published.combinations+" ") {
		t.Errorf("got %+v, want %s combinations", got, published.combinations)
	}
}

// With negation ignored, ldfi certifies nothing, and misses violations that are caused only by
// absence.
func TestNegationIgnored(t *testing.T) {
	for _, c := range []struct {
		name, spec, want string
	}{
		{"delivery/redun", "⟨11,10,1⟩", "11, none found"},
		{"delivery/ack", "⟨8,7,1⟩", "25, none found"},
		{"agreement/bully", "⟨10,9,1⟩", "1, none found"},
		{"commit/3pc", "⟨9,7,1⟩", "11, none found"},
		{"commit/2pc", "⟨5,0,1⟩", "2"},
	} {
		b, err := options().load(c.name)
		if err != nil {
			t.Fatal(err)
		}
		var spec failure.Spec
		if _, err := fmt.Sscanf(c.spec, "⟨%d,%d,%d⟩", &spec.EOT, &spec.EFF, &spec.Crashes); err != nil {
			t.Fatal(err)
		}
		s, err := b.search(context.Background(), spec, verify.Options{Strategy: verify.LDFI, IgnoreNegation: true})
		if err != nil || s.text() != c.want {
			t.Errorf("%s %v: %s, %v, not %s", c.name, spec, s.text(), err, c.want)
		}
	}
}

// An interrupted measurement keeps its partial results.
func TestInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	o := options()
	o.Progress = func(text string) {
		if strings.Contains(text, "EFF 4") {
			cancel()
		}
	}
	f, err := Figure11(ctx, o)
	if !errors.Is(err, context.Canceled) || len(f.Table.Rows) != 3 || len(f.Plots) != 1 {
		t.Errorf("%v, rows %v", err, f.Table.Rows)
	}
}

// The pages in docs have the explanations that repro would write today.
func TestPagesAreExplained(t *testing.T) {
	pages := map[string]string{}
	for _, name := range []string{LDFI, DEMi, "reproduction-macepc"} {
		text, err := os.ReadFile("../../../docs/internals/" + name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		pages[name] = string(text)
	}
	files, err := prose.ReadDir("prose")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d files, %v", len(files), err)
	}
	for _, f := range files {
		text, err := prose.ReadFile("prose/" + f.Name())
		if err != nil {
			t.Fatal(err)
		}
		page, command := LDFI, "molly repro all -o docs/internals"
		if strings.Contains(f.Name(), "demi") {
			page, command = DEMi, "molly repro demi -o docs/internals"
		} else if strings.Contains(f.Name(), "macepc") {
			page, command = "reproduction-macepc", "molly repro macepc -o docs/internals"
		}
		if !strings.Contains(pages[page], strings.TrimSpace(string(text))) {
			t.Errorf("docs/internals/%s.md has another text than prose/%s: %s writes it again", page, f.Name(), command)
		}
	}
}

func TestTable(t *testing.T) {
	table := Table{Head: []string{"a", "b"}, Rows: [][]string{{"1,5", `"x"`}}}
	if got, want := table.CSV(), "a,b\n\"1,5\",\"\"\"x\"\"\"\n"; got != want {
		t.Errorf("CSV %q", got)
	}
	if got, want := table.Markdown(), "| a | b |\n|---|---|\n| 1,5 | \"x\" |\n"; got != want {
		t.Errorf("Markdown %q", got)
	}
}

// The output directory contains the page with its tables and plots.
func TestWrite(t *testing.T) {
	figure := &Figure{Name: "figure12", Title: "Figure 12", Table: Table{Head: []string{"a"}, Rows: [][]string{{"1"}}}, Notes: []string{"a note"}}
	dir := filepath.Join(t.TempDir(), "new")
	about := About(time.Date(2026, 1, 2, 23, 0, 0, 0, time.UTC), "--for 1m", "")
	if !strings.HasPrefix(about, "Measured on 2026-01-02 with `--for 1m`, commit unknown, ") {
		t.Error(about)
	}
	page, folder, err := Write(dir, LDFI, about, []*Figure{figure})
	if err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]string{page: about, filepath.Join(folder, "figure12.md"): figure.Table.Markdown(), filepath.Join(folder, "figure12.csv"): figure.Table.CSV()} {
		if got, err := os.ReadFile(file); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("%s has %q, want %q: %v", file, got, want, err)
		}
	}
	if _, _, err := Write(page, LDFI, about, nil); err == nil {
		t.Error("a file is taken for a folder")
	}
}

// If the published bounds are certified, the row uses a sweep's first counterexample instead.
func TestRowSweepsBeyondCertifiedBounds(t *testing.T) {
	published, o := figure12[0], options()
	published.spec.EFF, o.Seeds = 0, 10
	got, err := o.broken(t.Context(), published)
	if err != nil {
		t.Fatal(err)
	}
	if got.spec.EFF == 0 || got.ldfi != 2 {
		t.Errorf("got %+v, want message loss and a counterexample after 2 executions", got)
	}
	if least, most, _ := strings.Cut(got.cells[5], "…"); least == most {
		t.Errorf("all seeds of random search took %s executions", least)
	}
}
