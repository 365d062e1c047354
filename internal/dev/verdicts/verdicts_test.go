// Package verdicts tests that no spec of the project loses its verdict without bounds, and records
// how the searches of some specs take turns.
package verdicts

import (
	"context"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/dev/openspecs"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

var update = flag.Bool("update", false, "verify the slow specs too, and rewrite the records")

const (
	recordFile = "testdata/verdicts.tsv"
	quickWork  = meter.Second // the work limit of a quick spec
)

// record is the answer of verify at the default effort.
type record struct {
	verdict string
	speed   string // quick or slow
}

func openSpecs(t *testing.T) (files fstest.MapFS, specs []string) {
	return openspecs.Read(t, "../../..", "protocols", "internal/dev")
}

// verdictOf returns the first word that verify prints, or "withheld" for a proof with a doubt.
func verdictOf(ctx context.Context, files fs.FS, name string, how molly.ChooseOptions) (string, error) {
	p, err := molly.LoadFS(ctx, files, name)
	if err != nil {
		return "", err
	}
	q, err := p.Choose(ctx, molly.Options{}, how)
	if err != nil {
		return "", err
	}
	v, err := q.Verify(ctx, molly.Search{})
	switch {
	case err != nil:
		return "", err
	case q.Choice.Whole() != nil && v.Doubts != nil: // the record still notices the loss of such a proof
		return "withheld", nil
	case v.Kind == verify.Certified && !v.UnderItsBounds().Grade().Passes(): // the record distinguishes a result without a proof
		return "inconclusive", nil
	case q.Choice.Whole() != nil:
		return "proved", nil
	}
	return string(v.Kind), nil
}

func readRecords(t *testing.T) map[string]record {
	text, err := os.ReadFile(recordFile)
	if err != nil {
		t.Fatal(err)
	}
	records := map[string]record{}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) != 3 {
			t.Fatalf("%s: %q is not a spec, a verdict and a speed", recordFile, line)
		}
		records[fields[0]] = record{fields[1], fields[2]}
	}
	return records
}

func writeRecords(t *testing.T, records map[string]record) {
	var text []byte
	for _, name := range slices.Sorted(maps.Keys(records)) {
		text = fmt.Appendf(text, "%s\t%s\t%s\n", name, records[name].verdict, records[name].speed)
	}
	if err := os.WriteFile(recordFile, text, 0o644); err != nil {
		t.Fatal(err)
	}
}

// A stronger verdict fails too, because it could otherwise be lost again unnoticed.
func TestRecordedVerdicts(t *testing.T) {
	tier.Second(t, "verifies every spec")
	files, specs := openSpecs(t)
	records := readRecords(t)
	for name := range records {
		if !slices.Contains(specs, name) {
			t.Errorf("%s has a record of %s, which is no spec", recordFile, name)
		}
	}
	for _, name := range specs {
		if records[name].speed == "slow" && volume.Reduced() && !*update {
			continue
		}
		t.Run(strings.ReplaceAll(name, "/", "_"), func(t *testing.T) {
			var work meter.Work
			got, err := verdictOf(meter.Counting(t.Context(), &work), files, name, molly.ChooseOptions{})
			t.Logf("%s after an effort of %.2f", got, float64(work)/float64(meter.Second))
			switch want := records[name].verdict; {
			case err != nil:
				t.Error(err)
			case *update && work <= quickWork:
				records[name] = record{got, "quick"}
			case *update:
				records[name] = record{got, "slow"}
			case got != want:
				t.Errorf("the verdict is %q, but the record is %q", got, want)
			}
		})
	}
	if *update {
		writeRecords(t, records)
	}
}
