package wasm

import (
	"context"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	wasi "github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"
)

// Constants of WASI preview 1.
const (
	errAgain       = 6
	errBadFile     = 8
	errFault       = 21
	errInvalid     = 28
	errNoSpace     = 51
	errUnsupported = 52
	errReadOnly    = 69

	characterDevice = 2
	streamSocket    = 6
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

// A handler serves a WASI call with its first four arguments, or returns passOn.
type handler func(*instance, api.Memory, [4]uint32) uint64

// passOn leaves a call to wazero.
const passOn = math.MaxUint64

// exportWASI provides wazero's WASI with a nonblocking standard input, sockets and a simulated poll.
func exportWASI(ctx context.Context, r wazero.Runtime) error {
	builder := r.NewHostModuleBuilder(wasi.ModuleName)
	wasi.NewFunctionExporter().ExportFunctions(builder)
	original, err := builder.Compile(ctx)
	if err != nil {
		return err
	}
	handlers := map[string]handler{
		"fd_fdstat_get": (*instance).stat, "fd_read": (*instance).read, "fd_write": (*instance).write,
		"fd_close": (*instance).close, "path_open": (*instance).open, "poll_oneoff": (*instance).poll,
		"fd_fdstat_set_flags": (*instance).setFlags, "sched_yield": (*instance).spin,
		// These calls can fill the disk.
		"fd_pwrite": nil, "fd_filestat_set_size": nil, "path_create_directory": nil,
	}
	for name, handle := range handlers {
		definition := original.ExportedFunctions()[name]
		fallback := definition.GoFunction().(api.GoModuleFunction)
		call := func(ctx context.Context, m api.Module, stack []uint64) {
			var args [4]uint32
			for i := range min(len(args), len(stack)) {
				args[i] = uint32(stack[i])
			}
			result := uint64(passOn)
			if handle != nil {
				result = handle(instanceOf(ctx), m.Memory(), args)
			}
			if result != passOn {
				stack[0] = result
			} else {
				fallback.Call(ctx, m, stack)
				if stack[0] == errReadOnly {
					stack[0] = errNoSpace // wazero has no such error, so a disk reports it as EROFS
				}
			}
		}
		builder.NewFunctionBuilder().
			WithGoModuleFunction(api.GoModuleFunc(call), definition.ParamTypes(), definition.ResultTypes()).
			Export(name)
	}
	_, err = builder.Instantiate(ctx)
	return err
}

func faultUnless(inBounds bool) uint64 {
	if inBounds {
		return 0
	}
	return errFault
}

func (*instance) stat(memory api.Memory, args [4]uint32) uint64 {
	fd, result := args[0], args[1]
	if fd >= FirstSocket {
		return faultUnless(memory.Write(result, []byte{0: streamSocket, 2: nonblocking, 23: 0}))
	} else if fd > 2 {
		return passOn
	}
	stat := [24]byte{0: characterDevice}
	if fd == 0 {
		stat[2] = nonblocking // the Go runtime then polls, and runs other goroutines meanwhile
	}
	return faultUnless(memory.Write(result, stat[:]))
}

func (in *instance) read(memory api.Memory, args [4]uint32) uint64 {
	switch fd := args[0]; {
	case fd >= FirstSocket:
		return transfer(memory, args, func(buffer []byte) int64 { return in.Kernel.Call(Receive, int32(fd), 0, buffer) })
	case fd != 0:
		return passOn
	case len(in.input) == 0:
		return errAgain
	}
	return transfer(memory, args, func(buffer []byte) int64 { return int64(in.ReadInput(buffer)) })
}

func (in *instance) write(memory api.Memory, args [4]uint32) uint64 {
	if args[0] < FirstSocket {
		return passOn
	}
	return transfer(memory, args, func(buffer []byte) int64 { return in.Kernel.Call(Send, int32(args[0]), 0, buffer) })
}

// transfer applies a read or write to the buffers of a call, until one is not used up.
func transfer(memory api.Memory, args [4]uint32, apply func([]byte) int64) uint64 {
	vectors, count, result := args[1], args[2], args[3]
	var total int64
	for i := range count {
		vector, ok := memory.ReadUint64Le(vectors + 8*i)
		buffer, inBounds := memory.Read(uint32(vector), uint32(vector>>32))
		if !ok || !inBounds {
			return errFault
		}
		n := apply(buffer)
		if n < 0 && total == 0 {
			return uint64(-n)
		}
		total += max(n, 0)
		if n < int64(len(buffer)) {
			break
		}
	}
	return faultUnless(memory.WriteUint32Le(result, uint32(total)))
}

func (in *instance) close(_ api.Memory, args [4]uint32) uint64 {
	if args[0] < FirstSocket {
		return passOn
	}
	return uint64(-in.Kernel.Call(Close, int32(args[0]), 0, nil))
}

func (*instance) setFlags(_ api.Memory, args [4]uint32) uint64 {
	if args[0] < FirstSocket {
		return passOn
	}
	return 0 // sockets never block
}

func (in *instance) open(api.Memory, [4]uint32) uint64 {
	if in.Files == nil {
		in.program.lacks("files")
	}
	return passOn
}

// spin serves sched_yield, which the Go runtime calls while it waits for a signal.
func (in *instance) spin(api.Memory, [4]uint32) uint64 {
	const maxYields = 100_000
	in.yields++
	if in.yields > maxYields {
		in.abort(errors.New("spins without blocking, as signal.Notify does in a module without " +
			"function names: link it without -s"))
	}
	return 0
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
	for start := in.localTime(); ; in.idle(start) {
		var ready []byte
		in.wake, in.reading, in.polling = Never, false, false
		for s := range slices.Chunk(subscriptions, subscriptionSize) {
			event, fired := [eventSize]byte{10: s[8]}, true
			switch id := binary.LittleEndian.Uint32(s[16:]); {
			case s[8] > writeEvent:
				return errInvalid
			case s[8] == clockEvent && id > monotonicClock:
				event[8] = errInvalid // there are no CPU-time clocks
			case s[8] == clockEvent:
				at := deadline(s, id, start)
				in.wake, fired = min(in.wake, at), at <= in.localTime()
			case in.Linux != nil:
				in.reading, in.polling = len(in.input) == 0, true
				fired = in.Linux.Ready(int32(id), s[8] == writeEvent)
			case id >= FirstSocket:
				in.polling, fired = true, in.Kernel.Ready(int32(id), s[8] == writeEvent)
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
			return faultUnless(memory.Write(events, ready) && memory.WriteUint32Le(result, n))
		}
	}
}

// idle blocks in a poll that began at a time.
func (in *instance) idle(start time.Duration) {
	in.block()
	if in.now > start+maxStall {
		in.reseedPreemption()
	}
}

// deadline returns the virtual time at which a clock subscription expires.
func deadline(subscription []byte, clock uint32, start time.Duration) time.Duration {
	t := binary.LittleEndian.Uint64(subscription[24:])
	if subscription[40]&absoluteTime != 0 {
		origin := uint64(monotonicOrigin)
		if clock == realtimeClock {
			origin = uint64(Epoch.UnixNano())
		}
		t, start = t-min(t, origin), 0
	}
	return start + time.Duration(min(t, uint64(Never-start)))
}
