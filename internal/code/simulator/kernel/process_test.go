package kernel

import (
	"bytes"
	"io"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
	"molly/internal/code/simulator/network"
)

// The system call numbers that the tests use.
const (
	sysRead, sysWrite, sysOpen, sysClose, sysMmap, sysMunmap = 0, 1, 2, 3, 9, 11
	sysPwrite, sysPipe, sysMremap, sysMsync, sysFlock        = 18, 22, 25, 26, 73
	sysFsync, sysFdatasync, sysFtruncate, sysSync            = 74, 75, 77, 162
	sysMkdirat, sysRenameat, sysSyncFileRange, sysEpoll      = 258, 264, 277, 291
)

// A process makes system calls as a module does, from plain memory.
type process struct {
	wasm.Guest
	t           *testing.T
	kernel      *Kernel
	memory      []byte
	unsupported []string
	// asleep, if set, stands for another goroutine. It runs once, when a call next sleeps.
	asleep func()
}

func (p *process) Memory() []byte       { return p.memory }
func (p *process) Spend(time.Duration)  {}
func (p *process) Output(int) io.Writer { return io.Discard }

func newHost() *Host {
	d := disk.New(func() time.Time { return wasm.Epoch })
	d.Sparse = true
	return NewHost(d)
}

func start(t *testing.T, h *Host) *process {
	p := &process{t: t, memory: make([]byte, disk.PageSize)}
	p.kernel = h.Start(Config{
		Sockets: network.New(live.Config{Nodes: 1}, nil, nil).NewStack(0, false, func() {}),
		Wake:    func() {}, BeforeDisk: func(string) {}, SyncDelay: func() time.Duration { return time.Millisecond },
		Unsupported: func(feature string) { p.unsupported = append(p.unsupported, feature) },
	})
	p.kernel.guest = p
	return p
}

// allocate returns the address of new pages, or 0 beyond a small limit.
func (p *process) allocate(size int64) int64 {
	if size > 1<<20 {
		return 0
	}
	address := len(p.memory)
	p.memory = append(p.memory, make([]byte, roundUp(size))...)
	return int64(address)
}

// try returns the result of a call, or a negated error number. A string is passed by its address.
func (p *process) try(trap uint64, arguments ...any) int64 {
	request := wasm.Request{Trap: trap}
	for i, argument := range arguments {
		switch a := argument.(type) {
		case string:
			request.Args[i] = uint64(p.allocate(int64(len(a)) + 1))
			copy(p.memory[request.Args[i]:], a)
		case int:
			request.Args[i] = uint64(a)
		case int64:
			request.Args[i] = uint64(a)
		}
	}
	for {
		switch p.kernel.Syscall(p, &request) {
		case wasm.Return:
			return request.Value
		case wasm.Allocate:
			request.Value = p.allocate(request.Value)
		case wasm.Sleep:
			if other := p.asleep; other != nil {
				p.asleep = nil
				other()
			}
		}
	}
}

// call is try for a call that must succeed.
func (p *process) call(trap uint64, arguments ...any) int64 {
	p.t.Helper()
	result := p.try(trap, arguments...)
	if result < 0 {
		p.t.Fatalf("call %d%v: error %d", trap, arguments, -result)
	}
	return result
}

func (p *process) expectError(want errno.Errno, trap uint64, arguments ...any) {
	p.t.Helper()
	if result := p.try(trap, arguments...); result != -int64(want) {
		p.t.Errorf("call %d%v: got %d, want error %d", trap, arguments, result, want)
	}
}

func (p *process) open(name string, flags int) int64 {
	return p.call(sysOpen, name, oCreate|oReadWrite|flags, 0o644)
}

func (p *process) write(fd int64, text string, offset int) {
	p.call(sysPwrite, fd, text, len(text), offset)
}

func (p *process) rename(from, to string) { p.call(sysRenameat, -100, from, -100, to) }

// mapFile returns the address of a shared, writable mapping.
func (p *process) mapFile(fd int64, length int) int64 { return p.call(sysMmap, 0, length, 3, 1, fd, 0) }

// content returns the bytes of a file other than zeros, or "missing".
func content(d *disk.Disk, name string) string {
	e, _ := d.Resolve(d.Root(), name, true)
	if e.Target == nil {
		return "missing"
	}
	data := make([]byte, e.Target.Size())
	e.Target.Read(data, 0)
	return string(bytes.ReplaceAll(data, []byte{0}, nil))
}

func TestCallThatIsNotSimulated(t *testing.T) {
	p := start(t, newHost())
	p.expectError(errno.ENOSYS, sysEpoll)
	if len(p.unsupported) != 1 || p.unsupported[0] != "the system call epoll_create1" {
		t.Errorf("reported %q", p.unsupported)
	}
}

func TestInvalidArguments(t *testing.T) {
	p := start(t, newHost())
	fd := p.open("f", 0)
	p.expectError(errno.EBADF, sysFsync, 99)
	p.expectError(errno.EINVAL, sysFsync, 1)
	p.expectError(errno.EFAULT, sysWrite, fd, 1<<30, 1)
	p.expectError(errno.EEXIST, sysOpen, "f", oCreate|oExclusive)
	p.expectError(errno.EBADF, sysWrite, p.call(sysOpen, "f", oReadOnly), "a", 1)
}

func TestLockEndsWithItsProcess(t *testing.T) {
	const exclusiveNow = 2 | 4
	h := newHost()
	first, second := start(t, h), start(t, h)
	first.call(sysFlock, first.open("lock", 0), exclusiveNow)
	fd := second.open("lock", 0)
	second.expectError(errno.EAGAIN, sysFlock, fd, exclusiveNow)
	first.kernel.Release()
	second.call(sysFlock, fd, exclusiveNow)
}

func TestPipeBlocksUntilItHasData(t *testing.T) {
	p := start(t, newHost())
	address := p.allocate(8)
	p.call(sysPipe, address)
	reader, writer := int(p.memory[address]), int(p.memory[address+4])
	p.asleep = func() { p.call(sysWrite, writer, "hi", 2) }
	if n := p.call(sysRead, reader, address, 8); string(p.memory[address:][:n]) != "hi" {
		t.Errorf("read %q", p.memory[address:][:n])
	}
	p.call(sysClose, reader)
	p.expectError(errno.EPIPE, sysWrite, writer, "x", 1)
}

// As on Linux, a failed upgrade releases the lock, so two upgrading readers do not deadlock.
func TestFailedUpgradeReleasesTheLock(t *testing.T) {
	const sharedNow, exclusiveNow = 1 | 4, 2 | 4
	p := start(t, newHost())
	first, second := p.open("lock", 0), p.open("lock", 0)
	p.call(sysFlock, first, sharedNow)
	p.call(sysFlock, second, sharedNow)
	p.expectError(errno.EAGAIN, sysFlock, first, exclusiveNow)
	p.call(sysFlock, second, exclusiveNow)
	p.expectError(errno.EAGAIN, sysFlock, first, sharedNow)
}
