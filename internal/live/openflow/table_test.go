package openflow

import (
	"testing"
	"time"

	"molly/internal/live/openflow/ofp"
)

func TestStructureSizes(t *testing.T) {
	for body, want := range map[any]int{
		ofp.Flow{}: 72, ofp.Features{}: 32, ofp.PortChange{}: 64, ofp.Arrival{}: 18, ofp.Departure{}: 16,
	} {
		if got := len(ofp.Message{Body: ofp.Pack(body)}.Bytes()); got != want {
			t.Errorf("%T: %d bytes, want %d", body, got, want)
		}
	}
}

// Step i runs at second i and outputs to port i.
func TestFlowTable(t *testing.T) {
	var flows table
	exact, all := ethernet(1, 2).Match(1), ofp.Match{Wildcards: ofp.Any}
	to := func(host int) ofp.Match { return ofp.Match{Wildcards: ofp.Any &^ ofp.AnyDst, Dst: Address(host)} }
	for i, step := range []struct {
		flow ofp.Flow
		want int
	}{
		{ofp.Flow{Match: to(3), Priority: 9}, -1},
		{ofp.Flow{Match: to(2), Priority: 5}, 1},
		{ofp.Flow{Match: all, Priority: 4}, 1},
		{ofp.Flow{Match: exact, Hard: 1}, 3},
		{ofp.Flow{Match: to(2), Command: ofp.DeleteStrict}, 1},
		{ofp.Flow{Match: to(2), Command: ofp.Modify}, 5},
		{ofp.Flow{Match: to(2), Command: ofp.Delete}, 2},
		{ofp.Flow{Match: all, Command: ofp.Delete}, -1},
	} {
		now, got := time.Duration(i)*time.Second, -1
		step.flow.OutPort = ofp.PortNone
		flows.apply(step.flow, []uint16{uint16(i)}, now)
		if e := flows.lookup(exact, now); e != nil {
			got = int(e.outputs[0])
		}
		if got != step.want {
			t.Errorf("step %d: port %d, want %d", i, got, step.want)
		}
	}
}
