package macepc

import (
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"

	"molly/explore/perf"
	"molly/internal/dev/volume"
	"molly/internal/front/repro"
)

var seeds = flag.Int("seeds", 0, "run the whole reproduction with this many seeds")

func TestSamples(t *testing.T) {
	x := experiment{t.Context(), 1, func(string) {}}
	o := perf.Options{Seed: 1, Learn: 10, Effort: -1, Model: perf.Model{
		Handlers: map[string]perf.Distribution{"*": {5 * time.Microsecond}},
	}}
	timers := []string{"recover", "maintenance", "exchange", "exchange", "stabilize", "refresh", "ransub"}
	timers = volume.Sample(3, timers)
	for i, v := range volume.Sample(3, buggy) {
		r, err := x.analyze(v, o)
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != perf.Slow || !strings.HasSuffix(r.Slow.Path[0].Activity, "timer "+timers[i]) {
			t.Errorf("%v: %s, want a wait for timer %s", v, r.Verdict, timers[i])
		}
		if histogram, offset := clusters(r.Times); v.system == "pastry" && offset > time.Second {
			t.Errorf("%v: %s, off by %v", v, histogram, offset)
		}
	}
	o.Runs = 15
	for _, v := range volume.Sample(4, fixed) {
		r, err := x.analyze(v, o)
		if err != nil {
			t.Fatal(err)
		}
		if !r.Passed() || r.Quantile(1) > 2*time.Second {
			t.Errorf("%v: %s, slowest run %v", v, r.Verdict, r.Quantile(1))
		}
	}
}

func TestReproduction(t *testing.T) {
	if *seeds == 0 {
		t.Skip("needs -seeds")
	}
	figures, err := Measure(t.Context(), *seeds, func(string) {}, func(f *repro.Figure) { t.Log(f.Table.Markdown()) })
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range append(figures[0].Table.Rows, figures[1].Table.Rows...) {
		var n int
		if _, err := fmt.Sscan(row[1], &n); err != nil || 10*n < 9**seeds {
			t.Errorf("%s: the expected verdict in only %s seeds", row[0], row[1])
		}
	}
	if _, err := repro.Page(repro.MacePC, "", "", figures); err != nil {
		t.Error(err)
	}
}

// Training measures real handlers, so this test scripts the verdicts instead of relying on them.
func TestDetectionCountsEachRule(t *testing.T) {
	x := experiment{t.Context(), 1, func(string) {}}
	var rules []string
	f, err := x.detection("bugs", "", buggy[:1], func(r *perf.Result) bool {
		rules = append(rules, r.Rule)
		return len(rules) == 1
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(rules) != 2 || strings.Contains(rules[0], "IQR") || !strings.Contains(rules[1], "IQR") {
		t.Errorf("got rules %q, want the default and then the paper's", rules)
	}
	if want := "| randtree race | 1 of 1 | 0 of 1 |"; !strings.Contains(f.Table.Markdown(), want) {
		t.Errorf("got %q, want %s", f.Table.Rows, want)
	}
}
