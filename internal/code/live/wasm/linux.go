package wasm

import (
	"context"
	"encoding/binary"
	"io"
	"math/rand/v2"
	"time"

	"github.com/tetratelabs/wazero/api"

	"molly/internal/code/simulator/errno"
)

// A Request is a system call of Linux on amd64.
type Request struct {
	Trap uint64
	Args [6]uint64
	// Ticket is 0 at first. The kernel sets it to recognize the call when it continues.
	Ticket uint64
	// Value is the result, a negated error number, or the operand of an action.
	Value int64
}

// Action tells a module how to go on with a request.
type Action uint32

// After any action other than Return, the module repeats the request.
const (
	Return   Action = iota
	Sleep           // for Value nanoseconds, while other goroutines run
	Allocate        // Value bytes outside the heap, and set Value to their address, or to 0
)

// Linux is the kernel of a process whose module has manifest version 2 or later.
type Linux interface {
	Syscall(Guest, *Request) Action
	// Ready reports whether reading or writing a descriptor would make progress or fail.
	Ready(fd int32, write bool) bool
	// Release is called when the process has ended. Its memory is still readable.
	Release()
}

// Guest is a process as its kernel sees it.
type Guest interface {
	// Memory is valid until the module runs again.
	Memory() []byte
	// Spend suspends the whole process for a time, during which it may be killed.
	Spend(time.Duration)
	// Clocks returns the wall-clock and the monotonic time.
	Clocks() (time.Time, time.Duration)
	Entropy() io.Reader
	// ReadInput reads standard input, of which Buffered bytes are available.
	ReadInput([]byte) int
	Buffered() int
	// Output returns standard output (1) or standard error (2).
	Output(fd int) io.Writer
	// Exit ends the process with a status, and does not return.
	Exit(status string)
}

func (in *instance) Memory() []byte     { return in.memory.data }
func (in *instance) Entropy() io.Reader { return in.entropy }
func (in *instance) Buffered() int      { return len(in.input) }

func (in *instance) ReadInput(buffer []byte) int {
	n := copy(buffer, in.input)
	in.input = in.input[n:]
	return n
}

func (in *instance) Output(fd int) io.Writer {
	if fd == 1 {
		return in.Stdout
	}
	return in.Stderr
}

func (in *instance) Exit(status string) {
	in.signal = status
	panic(errStopped)
}

func (in *instance) Spend(d time.Duration) {
	in.wake, in.reading, in.polling = in.localTime()+d, false, false
	in.suspend()
}

func (in *instance) Clocks() (time.Time, time.Duration) {
	t := in.readClock()
	return Epoch.Add(t + in.Skew), monotonicOrigin + t
}

// localTime is the time of the run, unless reading the clock has taken the process further.
func (in *instance) localTime() time.Duration { return max(in.now, in.clock) }

// readClock returns the local time. Under Linux each reading takes time, so no two are equal, and
// a loop that waits for the clock ends.
func (in *instance) readClock() time.Duration {
	const cost, maxLead = 50 * time.Nanosecond, 100 * time.Microsecond
	if in.Linux == nil {
		return in.now
	}
	in.clock = in.localTime() + cost
	if in.clock > in.now+maxLead {
		in.Spend(0)
	}
	in.spinUntil = max(in.spinUntil, in.clock) + 2*cost
	if in.MaxSpin > 0 && in.spinUntil > in.clock+in.MaxSpin {
		in.spinning = true
		in.fuel.Set(0) // the trap has the stack
	}
	return in.localTime()
}

// serveRequest serves a request in the module's memory.
func serveRequest(ctx context.Context, m api.Module, stack []uint64) {
	const ticket, value, size = 56, 64, 72 // offsets, after the trap and the arguments
	in, order := instanceOf(ctx), binary.LittleEndian
	data, ok := m.Memory().Read(uint32(stack[0]), size)
	if !ok {
		in.Exit("signal: segmentation fault")
	}
	r := &in.request
	r.Trap, r.Ticket, r.Value = order.Uint64(data), order.Uint64(data[ticket:]), int64(order.Uint64(data[value:]))
	for i := range r.Args {
		r.Args[i] = order.Uint64(data[8+8*i:])
	}
	action := Return
	if in.Linux != nil {
		action = in.Linux.Syscall(in, r)
	} else {
		r.Value = in.streamsOnly(m.Memory(), r)
	}
	order.PutUint64(data[ticket:], r.Ticket)
	order.PutUint64(data[value:], uint64(r.Value))
	stack[0] = uint64(action)
}

// streamsOnly serves the calls of a process without a kernel, which has only its standard streams.
func (in *instance) streamsOnly(memory api.Memory, r *Request) int64 {
	const read, write, socket, fcntl, openat, getrandom = 0, 1, 41, 72, 257, 318
	const getFlags, nonblocking = 3, 0x800
	buffer := func(i int) []byte {
		data, _ := memory.Read(uint32(r.Args[i]), uint32(r.Args[i+1])) // empty if it is out of bounds
		return data
	}
	n := 0
	switch fd := r.Args[0]; {
	case r.Trap == read && fd == 0 && len(in.input) == 0:
		return -int64(errno.EAGAIN)
	case r.Trap == read && fd == 0:
		n = in.ReadInput(buffer(1))
	case r.Trap == write && (fd == 1 || fd == 2):
		n, _ = in.Output(int(fd)).Write(buffer(1)) // the streams do not fail
	case r.Trap == fcntl && fd == 0 && r.Args[1] == getFlags:
		n = nonblocking
	case r.Trap == getrandom:
		n, _ = in.entropy.Read(buffer(0))
	case r.Trap == socket:
		in.program.lacks("sockets")
		return -int64(errno.ENOSYS)
	case r.Trap == openat:
		in.program.lacks("files")
		return -int64(errno.ENOSYS)
	default:
		return -int64(errno.ENOSYS)
	}
	return int64(n)
}

// generatorAt returns random numbers that depend only on the process, a purpose and a time.
func (in *instance) generatorAt(purpose uint64, t time.Duration) *rand.PCG {
	return rand.NewPCG(rand.NewPCG(in.Seed[0], in.Seed[1]).Uint64()+purpose, uint64(t))
}
