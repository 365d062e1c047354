package sts

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/output/liveview"
)

func TestCorrectControllerPasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, err := experiment{switches: 4, faults: allFaults}.fuzz(t.Context(), volume.Of(10, 300), nil)
		if err != nil || r.Gap != "" || r.Stats.Messages < 100*r.Runs {
			t.Fatal(err, r.Gap, r.Stats.Messages)
		}
		for _, tr := range r.Failures {
			t.Error(liveview.Text(tr))
		}
	})
}

func TestBugsAreFound(t *testing.T) {
	const exit = "node-exit: n0 exited (panic: "
	const nilPointer = exit + "runtime error: invalid memory address"
	violations := map[bug]string{
		floodLoop: "loop: ", inFlight: "blackhole: ", migration: "blackhole: ", failover: "blackhole: ",
		overlap: "isolation: ", premature: exit + "packet from an unknown switch", nullPointer: nilPointer,
		delicateTimer: nilPointer, threadRace: exit + "concurrent use", corruption: exit + "corrupt port table",
	}
	for _, x := range experiments {
		t.Run(x.name, func(t *testing.T) {
			if x.bug == inFlight || x.bug == floodLoop || x.bug == corruption {
				tier.Slow(t, "needs many runs, or minimizes the failure")
			}
			synctest.Test(t, func(t *testing.T) {
				r, err := x.fuzz(t.Context(), volume.Tiered(300, 2000, 2000), nil)
				if err != nil || len(r.Failures) == 0 {
					t.Fatal("not found: ", err, r.Gap)
				}
				tr := r.Failures[0]
				t.Log(r.Runs, "runs:", tr.Violation.Text)
				got, want := tr.Violation.Kind+": "+tr.Violation.Text, violations[x.bug]
				if want == "" || !strings.HasPrefix(got, want) {
					t.Errorf("got %q, want %q", got, want)
				}
				if x.bug == floodLoop || x.bug == corruption {
					if f, err := x.engine(nil).Minimize(t.Context(), tr); err != nil || len(f.Inputs) > 4 {
						t.Error(liveview.Inputs(f.Trace), err)
					}
				}
			})
		})
	}
}

func TestRowPairsResultsWithPublishedSizes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		x := experiment{"", migration, 2, nil, [3]string{"inputs", "peek", "plain"}}
		row, err := x.row(t.Context(), nil)
		if err != nil || row[1] != "blackhole" {
			t.Fatal(row, err)
		}
		for i, suffix := range []string{" (inputs)", " runs (peek)", " runs", " (plain)"} {
			if !strings.HasSuffix(row[2+i], suffix) {
				t.Errorf("column %d of %q does not end with %q", 2+i, row, suffix)
			}
		}
	})
}

func TestInterruptKeepsFinishedRows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		list := []experiment{
			{name: "correct", switches: 2},
			{name: "quick", bug: nullPointer, switches: 4, faults: allFaults},
		}
		g, err := measure(ctx, list, func(status string) {
			if strings.HasPrefix(status, "1 of 2 rows finished; correct: run") {
				cancel()
			}
		})
		if rows := g.Table.Rows; err == nil || len(rows) != 1 || rows[0][0] != "quick (analogue)" {
			t.Errorf("got %q, %v", rows, err)
		}
	})
}
