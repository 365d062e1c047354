package wasm

import (
	"context"
	"encoding/binary"
	"slices"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	wasi "github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"
)

// Constants of WASI preview 1.
const (
	errAgain   = 6
	errBadFile = 8
	errFault   = 21
	errInvalid = 28

	characterDevice = 2
	nonblocking     = 4

	subscriptionSize = 48 // user data at 0, kind at 8, clock or descriptor at 16, time at 24, flags at 40
	eventSize        = 32 // user data at 0, error at 8, kind at 10, readable bytes at 16
	clockEvent       = 0
	readEvent        = 1
	writeEvent       = 2

	realtimeClock  = 0
	monotonicClock = 1
	absoluteTime   = 1 // a flag
)

// exportWASI provides wazero's WASI with a nonblocking standard input and a simulated poll.
func exportWASI(ctx context.Context, r wazero.Runtime) error {
	builder := r.NewHostModuleBuilder(wasi.ModuleName)
	wasi.NewFunctionExporter().ExportFunctions(builder)
	override := func(name string, arity int, f func(*instance, api.Memory, [4]uint32) uint64) {
		call := func(ctx context.Context, m api.Module, stack []uint64) {
			var args [4]uint32
			for i := range arity {
				args[i] = uint32(stack[i])
			}
			stack[0] = f(ctx.Value(instanceKey{}).(*instance), m.Memory(), args)
		}
		i32 := []api.ValueType{api.ValueTypeI32}
		builder.NewFunctionBuilder().
			WithGoModuleFunction(api.GoModuleFunc(call), slices.Repeat(i32, arity), i32).Export(name)
	}
	override("fd_fdstat_get", 2, (*instance).stat)
	override("fd_read", 4, (*instance).read)
	override("poll_oneoff", 4, (*instance).poll)
	_, err := builder.Instantiate(ctx)
	return err
}

func errno(inBounds bool) uint64 {
	if inBounds {
		return 0
	}
	return errFault
}

func (*instance) stat(memory api.Memory, args [4]uint32) uint64 {
	fd, result := args[0], args[1]
	if fd > 2 {
		return errBadFile
	}
	stat := [24]byte{0: characterDevice}
	if fd == 0 {
		stat[2] = nonblocking // the Go runtime then polls, and runs other goroutines meanwhile
	}
	return errno(memory.Write(result, stat[:]))
}

func (in *instance) read(memory api.Memory, args [4]uint32) uint64 {
	fd, vectors, count, result := args[0], args[1], args[2], args[3]
	if fd != 0 {
		return errBadFile
	}
	if len(in.input) == 0 {
		return errAgain
	}
	before := len(in.input)
	for i := range count {
		vector, ok := memory.ReadUint64Le(vectors + 8*i)
		buffer, inBounds := memory.Read(uint32(vector), uint32(vector>>32))
		if !ok || !inBounds {
			return errFault
		}
		in.input = in.input[copy(buffer, in.input):]
	}
	return errno(memory.WriteUint32Le(result, uint32(before-len(in.input))))
}

func (in *instance) poll(memory api.Memory, args [4]uint32) uint64 {
	address, events, count, result := args[0], args[1], args[2], args[3]
	if count == 0 || count > 1<<16 {
		return errInvalid
	}
	subscriptions, ok := memory.Read(address, count*subscriptionSize)
	if !ok {
		return errFault
	}
	for start := in.now; ; in.block() {
		var ready []byte
		in.wake, in.reading = Never, false
		for s := range slices.Chunk(subscriptions, subscriptionSize) {
			event, fired := [eventSize]byte{10: s[8]}, true
			switch id := binary.LittleEndian.Uint32(s[16:]); {
			case s[8] > writeEvent:
				return errInvalid
			case s[8] == clockEvent && id > monotonicClock:
				event[8] = errInvalid // there are no CPU-time clocks
			case s[8] == clockEvent:
				at := deadline(s, id, start)
				in.wake, fired = min(in.wake, at), at <= in.now
			case s[8] == readEvent && id == 0:
				in.reading, fired = true, len(in.input) > 0
				binary.LittleEndian.PutUint64(event[16:], uint64(len(in.input)))
			case s[8] == readEvent || id == 0 || id > 2: // only the output streams are writable
				event[8] = errBadFile
			}
			if fired {
				copy(event[:8], s)
				ready = append(ready, event[:]...)
			}
		}
		if n := uint32(len(ready) / eventSize); n > 0 {
			return errno(memory.Write(events, ready) && memory.WriteUint32Le(result, n))
		}
	}
}

// deadline returns the virtual time at which a clock subscription expires.
func deadline(subscription []byte, clock uint32, start time.Duration) time.Duration {
	t := binary.LittleEndian.Uint64(subscription[24:])
	if subscription[40]&absoluteTime != 0 {
		origin := uint64(monotonicOrigin)
		if clock == realtimeClock {
			origin = uint64(epoch.UnixNano())
		}
		t, start = t-min(t, origin), 0
	}
	return start + time.Duration(min(t, uint64(Never-start)))
}
