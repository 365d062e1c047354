package liveview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
)

func TestLongResultKeepsTheKeyOfTheViolation(t *testing.T) {
	long := "[" + strings.Repeat("7000010,", 8) + "7000020]"
	for _, c := range []struct{ key, body, want string }{
		{"9", `{"1":` + long + `,"9":[[0, 7000030]]}`, `{"9":[[0,7000030]],…}`},
		{"9", `{"9":` + long + `}`, `{"9":` + long + `}`},
		{"9", `[["r",1,` + long + `],["append",2,5],["r",9,[7]]]`, `[…,["r",9,[7]]]`},
		{"9", `{"1":[],"9":[]}`, `{"1":[],"9":[]}`},
		{"9", long, long[:maxResult] + "…"},
		{"", `{"":` + long + `}`, (`{"":` + long)[:maxResult] + "…"},
	} {
		trace := &live.Trace{
			Violation: &live.Violation{Key: c.key, Witnesses: []int{0}},
			Events: []live.Event{
				{Kind: live.Invoke, Node: "n0", Input: 1, Text: "poll"},
				{Kind: live.Complete, Node: "n0", Input: 1, Text: "ok", Body: []byte(c.body)},
			},
		}
		if got := Witnesses(trace)[0]; got != "0.000s to 0.000s  n0: poll → "+c.want {
			t.Errorf("%s: got %s, want %s", c.body, got, c.want)
		}
	}
}

func TestWitnessesShowOverlaps(t *testing.T) {
	for read, want := range map[time.Duration][]string{
		2 * time.Millisecond:    {"0.001s to 0.005s  n0: write 1 → ok", "0.002s to …  n1: read"},
		4900 * time.Microsecond: {"0.001000s to 0.005000s  n0: write 1 → ok", "0.004900s to …  n1: read"},
	} {
		trace := &live.Trace{
			Violation: &live.Violation{Witnesses: []int{1, 0}},
			Events: []live.Event{
				{At: time.Millisecond, Kind: live.Invoke, Node: "n0", Input: 1, Text: "write 1"},
				{At: read, Kind: live.Invoke, Node: "n1", Input: 2, Text: "read"},
				{At: 5 * time.Millisecond, Kind: live.Complete, Node: "n0", Input: 1, Text: "ok"},
			},
		}
		if got := Witnesses(trace); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
