package failure_test

import (
	"slices"
	"testing"

	"molly/failure"
)

func TestArrivalsOfARetransmittedMessage(t *testing.T) {
	const message = `a:ping("b")`
	spec := failure.Spec{EOT: 10, EFF: 9, Crashes: 1, Async: true}
	times := []int{1, 3, 5}
	arrive := func(time int) failure.Fault { return failure.ArriveAt(message, time) }
	lose := func(time int) failure.Fault { return failure.LoseMessage(message, time) }
	for name, c := range map[string]struct {
		faults []failure.Fault
		want   [][]int // the arrivals for each of the times
	}{
		"copy of the latest send": {[]failure.Fault{arrive(8)}, [][]int{{2}, {4}, {6, 8}}},
		"copy during a send":      {[]failure.Fault{arrive(5)}, [][]int{{2}, {4, 5}, {6}}},
		"delay":                   {[]failure.Fault{lose(1), arrive(8)}, [][]int{{8}, {4}, {6}}},
		"loss without a send":     {[]failure.Fault{lose(2), arrive(8)}, [][]int{{2}, {4}, {6, 8}}},
		"crashed sender": {
			[]failure.Fault{failure.CrashAt("a", 5), lose(5), arrive(8)}, [][]int{{2}, {4, 8}, nil},
		},
	} {
		for i, time := range times {
			sending := failure.Sending{Message: message, From: "a", To: "b", Time: time, Times: times}
			var got []int
			for _, d := range failure.NewScenario(c.faults...).AsyncDeliveries(spec, sending) {
				if d.Arrived() {
					got = append(got, d.Time)
				}
			}
			if !slices.Equal(got, c.want[i]) {
				t.Errorf("%s: the send at time %d arrives at %v, want %v", name, time, got, c.want[i])
			}
		}
	}
}

// The faults of links can deliver a message after EFF, which the asynchronous network alone cannot.
func TestAddAsyncKeepsTheFaultsOfLinks(t *testing.T) {
	s := failure.Spec{EOT: 6, EFF: 3, Delay: 2, Twice: true}
	if got := s.AddAsync(); !got.Async || got.Delay != s.Delay || !got.Twice {
		t.Errorf("%v.AddAsync() = %v, want an asynchronous network with the same delay and duplicates", s, got)
	}
}
