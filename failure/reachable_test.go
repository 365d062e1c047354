package failure_test

import (
	"testing"

	"molly/failure"
)

func TestDescribeOn(t *testing.T) {
	for _, c := range []struct {
		spec failure.Spec
		want string
	}{
		{failure.Spec{EOT: 4, Crashes: 2}, "no losses, at most 2 crashes"},
		{failure.Spec{EOT: 4, Crashes: 2, Crashable: "a"}, "no losses, at most 1 crash of a"},
		{failure.Spec{EOT: 4, Crashes: 1, Restarts: 1}, "no losses, at most 1 crash"},
		{failure.Spec{EOT: 4, Crashes: 2, MaxFaults: 1}, "no losses, at most 1 crash, at most 1 fault in total"},
		{failure.Spec{EOT: 4, Crashes: 1, MaxFaults: 3}, "no losses, at most 1 crash"},
		{failure.Spec{EOT: 4, EFF: 2, NoLoss: true, Lossy: "a->b"}, "no losses, no crashes"},
		{
			failure.Spec{EOT: 4, EFF: 2, NoLoss: true, Pauses: 2, Pausable: "a"},
			"no losses, no crashes, at most 1 pause of a ending by time 2",
		},
		{
			failure.Spec{EOT: 4, EFF: 4, NoLoss: true, Crashes: 2, Restarts: 2, Crashable: "a"},
			"no losses, at most 2 crashes of a, with restarts up to time 4",
		},
		{
			failure.Spec{EOT: 4, EFF: 3, NoLoss: true, Crashes: 2, Restarts: 2, Crashable: "a"},
			"no losses, at most 2 crashes of a, of which 1 may restart up to time 3",
		},
	} {
		if got := c.spec.DescribeOn([]string{"a", "b"}); got != c.want {
			t.Errorf("%v:\ngot  %s\nwant %s", c.spec, got, c.want)
		}
	}
}
