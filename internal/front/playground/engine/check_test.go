package engine

import (
	"strings"
	"testing"
)

// An invalid setting leaves the chosen bounds open, and the valid settings in place.
func TestBoundsAfterAMistake(t *testing.T) {
	for _, c := range []struct {
		settings      Settings
		problem, open string
	}{
		{Settings{"delay": "0..2"}, "delay: 0..2 is a range, and ranges need the command line", "EOT,EFF"},
		{Settings{"lossy": "a->x"}, "x", "EOT,EFF"},
		{Settings{"pauses": "some", "eot": "5"}, "pauses: some is not a number", "EFF"},
	} {
		p := Project{Main: "relay.ded", Files: readme, Settings: c.settings}
		got := call[checked](t, &Engine{}, "check", Asked{p, p.Main})
		if !strings.Contains(got.Problem, c.problem) || got.Setting.Open != c.open {
			t.Errorf("%v: the problem is %q and the open bounds are %q, want %q and %q", c.settings, got.Problem, got.Setting.Open, c.problem, c.open)
		}
	}
}
