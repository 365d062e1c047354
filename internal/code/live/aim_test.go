package live

import (
	"testing"
	"time"
)

func TestOnlySimulatedCrashesAreAimed(t *testing.T) {
	c := Defaults()
	c.Workload = "echo"
	plan := Plan{TimeLimit: 5 * time.Minute, Faults: Faults, Interval: time.Second}
	for _, c.Simulate = range []bool{false, true} {
		aimed, timed := 0, 0
		for _, in := range plan.Inputs(c) {
			if err := in.validate(c); err != nil {
				t.Error(err)
			}
			if in.Aim != nil {
				aimed++
			} else if in.Restarts() {
				timed++
			}
		}
		if timed == 0 || (aimed > 0) != c.Simulate {
			t.Errorf("simulate=%v: %d aimed and %d timed crashes", c.Simulate, aimed, timed)
		}
	}
	for _, in := range []Input{
		{Fault: Pause, Aim: &Aim{}}, {Fault: Kill, Aim: &Aim{Class: "read"}}, {Fault: Kill, Aim: &Aim{Skip: -1}},
	} {
		in.ID, in.Until = 1, time.Second
		if in.validate(c) == nil {
			t.Errorf("%s with the aim %+v is accepted", in.Fault, *in.Aim)
		}
	}
}
