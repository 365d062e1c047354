package sts

import (
	"testing"
	"testing/synctest"

	"molly/internal/dev/volume"
	"molly/internal/live/view"
)

func TestCorrectControllerPasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, err := experiment{switches: 4, faults: allFaults}.fuzz(t.Context(), volume.Of(10, 300))
		if err != nil || r.Gap != "" || r.Stats.Messages < 100*r.Runs {
			t.Fatal(err, r.Gap, r.Stats.Messages)
		}
		for _, tr := range r.Failures {
			t.Error(view.Text(tr))
		}
	})
}

func TestBugsAreFound(t *testing.T) {
	kinds := map[bug]string{floodLoop: "loop", migration: "blackhole", overlap: "isolation", leak: "node-exit"}
	for _, x := range experiments {
		t.Run(x.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r, err := x.fuzz(t.Context(), 2000)
				if err != nil || len(r.Failures) == 0 {
					t.Fatal("not found: ", err, r.Gap)
				}
				tr := r.Failures[0]
				t.Log(r.Runs, "runs:", tr.Violation.Text)
				if want := kinds[x.bug]; want != "" && tr.Violation.Kind != want {
					t.Errorf("got %s, want %s", tr.Violation.Kind, want)
				}
				if x.bug == floodLoop || x.bug == leak {
					if f, err := x.engine().Minimize(t.Context(), tr); err != nil || len(f.Inputs) > leakLimit+3 {
						t.Error(view.Inputs(f.Trace), err)
					}
				}
			})
		})
	}
}
