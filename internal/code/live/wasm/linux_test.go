package wasm

import (
	"testing"
	"time"
)

func TestPollingTheClock(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		limit, spin, sleep time.Duration
		want               bool
	}{
		"one long spin":    {limit: 3 * ms, spin: 4 * ms, sleep: time.Second, want: true},
		"rarely blocks":    {limit: 3 * ms, spin: ms, sleep: ms / 4, want: true},
		"mostly idle":      {limit: 3 * ms, spin: 2 * ms, sleep: 3 * ms},
		"earlier revision": {spin: 4 * ms},
	} {
		in := &instance{Linux: struct{ Linux }{}, MaxSpin: c.limit, fuel: noFuel{}}
		in.yield = func(struct{}) bool {
			in.now = in.wake
			return true
		}
		for range 10 {
			for end := in.localTime() + c.spin; in.readClock() < end; {
			}
			in.wake = in.localTime() + c.sleep
			in.block()
		}
		if in.spinning != c.want {
			t.Errorf("%s: spinning is %v", name, in.spinning)
		}
	}
}
