package demi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/volume"
	"molly/internal/front/repro"
)

// Delta debugging starts with exactly the tests that the paper lists.
func TestTable5(t *testing.T) {
	f := ddmin()
	if len(f.Table.Rows) != len(table5)+1 {
		t.Fatalf("%d tests", len(f.Table.Rows))
	}
	for i, r := range f.Table.Rows {
		if i < len(table5) && r[1] != r[2] {
			t.Errorf("test %s is of %s, not of %s", r[0], r[1], r[2])
		}
	}
}

// For one bug per sample and two seeds, the tables show the measurement, its spread and the paper's
// result.
func TestFigures(t *testing.T) {
	o := Options{Seeds: 2, Executions: volume.Tiered(10, 30, 100)}
	names := volume.Sample(2, []string{"raft-58a", "spark-3150"})
	var all []*measured
	for _, b := range bugs {
		if !slices.Contains(names, b.String()) {
			continue
		}
		m, err := o.measure(t.Context(), b)
		if err != nil {
			t.Fatal(err)
		}
		for i, r := range m.ours {
			if r.initial.events < b.deliveries || r.end.events > r.local.events || r.local.events > r.provenance.events || r.provenance.events > r.initial.events {
				t.Errorf("%v, seed %d: %v, then %v, %v and %v", b, i+1, r.initial, r.provenance, r.local.size, r.end.size)
			}
			if r.end.events > 30 || r.end.externals > 8 {
				t.Errorf("%v, seed %d: %v at the end", b, i+1, r.end.size)
			}
			for j, variant := range o.methods() {
				if found := m.methods[j][i]; found.Executions > o.Executions || found.events < r.end.events {
					t.Errorf("%v, seed %d: %s has %v after %d executions, and all stages %v", b, i+1, variant.name, found.size, found.Executions, r.end.size)
				}
			}
		}
		table := sizes([]*measured{m}).Table
		for j, variant := range o.methods() {
			got := table.Rows[0][slices.Index(table.Head, variant.name)]
			first, second := sizeOf(m.methods[j][0].Trace), sizeOf(m.methods[j][1].Trace)
			want := fmt.Sprintf("%.1f (%.1f)",
				float64(first.events+second.events)/2, float64(first.externals+second.externals)/2)
			if got != want {
				t.Errorf("%v: column %s has %s, but its traces average %s", b, variant.name, got, want)
			}
		}
		all = append(all, m)
	}
	for _, f := range []*repro.Figure{sizes(all), effortOf(all), o.pace(all), levels(all)} {
		for _, r := range f.Table.Rows {
			if len(r) != len(f.Table.Head) {
				t.Errorf("%s: the row %v has %d cells, and the head %d", f.Name, r, len(r), len(f.Table.Head))
			}
		}
	}
	if rows := sizes(all).Table.Rows; len(rows) != 3*len(names) || rows[2][2] != "2850 (108)" || !strings.Contains(rows[1][6], "…") {
		t.Errorf("sizes has the rows %v, want the mean, the spread and the paper's result for each of %q", rows, names)
	}
}

// An interrupted measurement reports the figures completed so far.
func TestInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var told []string
	_, err := Measure(ctx, Options{Seeds: 1, Executions: 10, Progress: func(string) { cancel() }}, func(f *repro.Figure) { told = append(told, f.Name) })
	if !errors.Is(err, context.Canceled) || len(told) != 1 || told[0] != "demi-ddmin" {
		t.Errorf("%v after %v", err, told)
	}
}

// TFB begins as STSSched does, so with the same budget its result is never longer.
func TestTFBExtendsSTSSched(t *testing.T) {
	o := Options{Seeds: 1, Executions: volume.Of(250, 2000)}
	for _, b := range bugs {
		if volume.Reduced() && b.String() != "raft-58b" {
			continue
		}
		l, err := o.find(t.Context(), b)
		if err != nil {
			t.Fatal(err)
		}
		sizes := map[string]int{}
		for _, m := range o.methods()[:2] {
			r, err := m.reduce(t.Context(), l.system, l.traces[0])
			if err != nil {
				t.Fatal(err)
			}
			sizes[m.name] = r.events
		}
		t.Log(b, sizes)
		if sizes["TFB"] == 0 || sizes["TFB"] > sizes["STSSched"] {
			t.Errorf("%v: %v", b, sizes)
		}
	}
}
