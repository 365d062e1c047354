package wasm

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental/wazerotest"
)

type noFuel struct{ api.MutableGlobal }

func (noFuel) Set(uint64)  {}
func (noFuel) Get() uint64 { return 0 }

// Each poll starts at 5 s, and has one subscription.
func TestPoll(t *testing.T) {
	const start, second = 5 * time.Second, uint64(time.Second)
	for name, c := range map[string]struct {
		kind, id, flags byte
		time            uint64
		errno, failure  byte // of the call and of the event
		ends            time.Duration
	}{
		"relative":           {id: monotonicClock, time: 2 * second, ends: 7 * time.Second},
		"absolute monotonic": {id: monotonicClock, flags: absoluteTime, time: 9 * second, ends: 8 * time.Second},
		"absolute realtime":  {flags: absoluteTime, time: uint64(Epoch.UnixNano()) + 6*second, ends: 6 * time.Second},
		"in the past":        {flags: absoluteTime, time: second, ends: start},
		"CPU clock":          {id: 2, failure: errInvalid, ends: start},
		"read stdout":        {kind: readEvent, id: 1, failure: errBadFile, ends: start},
		"write stdout":       {kind: writeEvent, id: 1, ends: start},
		"write stdin":        {kind: writeEvent, failure: errBadFile, ends: start},
		"write closed":       {kind: writeEvent, id: 7, failure: errBadFile, ends: start},
		"unknown kind":       {kind: 3, errno: errInvalid, ends: start},
	} {
		memory, in := wazerotest.NewMemory(1), &instance{now: start, fuel: noFuel{}}
		in.yield = func(struct{}) bool { in.now = in.wake; return true }
		memory.Bytes[8], memory.Bytes[16], memory.Bytes[40] = c.kind, c.id, c.flags
		binary.LittleEndian.PutUint64(memory.Bytes[24:], c.time)
		errno := in.poll(memory, [4]uint32{0, 100, 1, 200})
		if byte(errno) != c.errno || memory.Bytes[108] != c.failure || in.now != c.ends {
			t.Errorf("%s: errno %d and %d at %v", name, errno, memory.Bytes[108], in.now)
		}
	}
}
