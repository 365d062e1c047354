package cluster_test

import (
	"fmt"
	"os/exec"
	"testing"

	"molly/internal/code/live/cluster"
	"molly/internal/code/live/workload"
)

func TestCheckerResults(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip(err)
	}
	const failed = "the checker failed without reporting a violation"
	for script, want := range map[string]string{
		"echo fine":                          "<nil>",
		"echo lost; exit 1":                  "violation: lost",
		"echo start; echo crash >&2; exit 1": "violation: start\nstandard error of the checker:\n  crash",
		"echo crash >&2; exit 1":             failed + " (exit status 1)\n  crash",
		"echo lost; exit 2":                  failed + " (exit status 2)",
	} {
		file := &cluster.File{Checker: "sh -c '" + script + "'"}
		w, err := file.Customize(t.Context(), workload.Find(workload.Custom))
		if err != nil {
			t.Fatal(err)
		}
		anomaly, err := w.Check(workload.History{})
		got := fmt.Sprint(err)
		if anomaly != nil {
			got = "violation: " + anomaly.Text
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}
