// Package kernel serves the system calls of Linux on amd64 from a simulated disk and network.
//
// Modules run Go's own packages syscall, os and net for Linux, so this is the only layer that is
// simulated. A call first takes its time, during which the process may be killed, and then has its
// effect at once. A call that is not simulated fails, and is reported through Config.Unsupported.
package kernel

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"
	"time"

	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
	"molly/internal/code/simulator/network"
)

// Host has the state that the processes on one disk share.
type Host struct {
	disk      *disk.Disk
	processes []*Kernel
	lastPID   int64
	locks     map[*disk.Inode][]lock
	mappings  map[*disk.Inode][]*mapping
	listeners map[any]*unixSocket // by inode or abstract name
}

// NewHost returns a host without processes, and installs the files that programs expect on Linux.
func NewHost(d *disk.Disk) *Host {
	d.Install("/etc/passwd", "root:x:0:0:root:/data:/bin/sh\n")
	d.Install("/etc/group", "root:x:0:\n")
	installDevices(d)
	return &Host{
		disk: d, lastPID: 100, locks: map[*disk.Inode][]lock{}, mappings: map[*disk.Inode][]*mapping{},
		listeners: map[any]*unixSocket{},
	}
}

// Config connects a process to the simulator.
type Config struct {
	Hostname, Executable string
	Sockets              *network.Stack
	Properties           io.Writer // receives the writes to /dev/molly
	// Wake is called when another process may have made a descriptor ready.
	Wake func()
	// SyncDelay returns how long the next sync takes.
	SyncDelay func() time.Duration
	// BeforeDisk is called shortly before a disk operation, such as live.DiskWrite, takes effect.
	BeforeDisk func(operation string)
	// Unsupported is called with the name of a call or an option that is not simulated.
	Unsupported func(feature string)
}

// Kernel is the state of one process. It implements wasm.Linux.
type Kernel struct {
	Config
	*Host
	guest wasm.Guest

	pid         int64
	cwd         *disk.Inode
	umask       uint64
	descriptors []*description // nil if free
	regions     []*mapping
	unmapped    []*mapping // whose memory can be used again, oldest first
	fault       string     // the first invalid access to a mapping

	pending    map[uint64]func(value int64) result // by ticket
	lastTicket uint64
}

// Start returns the kernel of a new process.
func (h *Host) Start(c Config) *Kernel {
	h.lastPID++
	k := &Kernel{Config: c, Host: h, pid: h.lastPID, cwd: h.disk.Root(), umask: 0o022}
	k.pending = map[uint64]func(int64) result{}
	c.Sockets.Linux = true
	k.install(stream{k, 0}, oReadOnly|oNonblock, 0) // so that Go polls it
	k.install(stream{k, 1}, oWriteOnly, 0)
	k.install(stream{k, 2}, oWriteOnly, 0)
	h.processes = append(h.processes, k)
	return k
}

// Release implements wasm.Linux.
func (k *Kernel) Release() {
	for _, m := range slices.Clone(k.regions) {
		k.unmap(m)
	}
	for fd := range k.descriptors {
		k.closeDescriptor(fd)
	}
	k.processes = slices.DeleteFunc(k.processes, func(other *Kernel) bool { return other == k })
}

// The time that calls take. A sync takes Config.SyncDelay more.
const (
	callTime = time.Microsecond
	diskTime = 20 * time.Microsecond
	// retryTime is how often a blocking call is tried again.
	retryTime = time.Millisecond
)

// args are the arguments of a call.
type args [6]uint64

// int returns an argument of C's type int.
func (a args) int(i int) int { return int(int32(a[i])) }

// A result is the value of a call, or an action after which the call continues with then.
type result struct {
	value  int64
	action wasm.Action
	then   func(value int64) result
}

func value[T int | int64 | uint64](v T) result { return result{value: int64(v)} }

// status returns an error, or success for 0.
func status(err errno.Errno) result { return result{value: -int64(err)} }

func valueOr[T int | int64](v T, err errno.Errno) result {
	if err != 0 {
		return status(err)
	}
	return value(v)
}

// after continues a call later. Other goroutines run meanwhile.
func after(d time.Duration, then func() result) result {
	return result{int64(d), wasm.Sleep, func(int64) result { return then() }}
}

// blocking repeats a call as long as it fails with EAGAIN, if wait is set.
func blocking(wait bool, try func() result) result {
	r := try()
	if wait && r.value == -int64(errno.EAGAIN) {
		return after(retryTime, func() result { return blocking(wait, try) })
	}
	return r
}

// A refusal is a panic that makes the current call fail. It spares every call the checks of its
// pointers, descriptors and paths.
type refusal errno.Errno

func check(err errno.Errno) {
	if err != 0 {
		panic(refusal(err))
	}
}

func require(condition bool, err errno.Errno) {
	if !condition {
		check(err)
	}
}

// unsupported reports a feature that is not simulated, and makes the call fail.
func (k *Kernel) unsupported(feature string, err errno.Errno) result {
	k.Unsupported(feature)
	return status(err)
}

// Syscall implements wasm.Linux.
func (k *Kernel) Syscall(g wasm.Guest, request *wasm.Request) wasm.Action {
	k.guest = g
	r := k.serve(request)
	request.Value = r.value
	if r.then != nil {
		k.lastTicket++
		request.Ticket = k.lastTicket
		k.pending[request.Ticket] = r.then
	}
	return r.action
}

func (k *Kernel) serve(request *wasm.Request) (r result) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case refusal:
			r = status(errno.Errno(p))
		default:
			panic(p)
		}
	}()
	if then := k.pending[request.Ticket]; then != nil {
		delete(k.pending, request.Ticket)
		return then(request.Value)
	}
	k.guest.Spend(callTime)
	if handle := calls[request.Trap]; handle != nil {
		return handle(k, request.Args)
	}
	return k.unsupported(callName(request.Trap), errno.ENOSYS)
}

// beforeDisk gives a fault the chance to strike before a disk operation. Other processes may run
// meanwhile, so resolve paths afterwards.
func (k *Kernel) beforeDisk(operation string) {
	k.BeforeDisk(operation)
	k.guest.Spend(diskTime)
}

// wakeAll lets the processes of the host poll again.
func (h *Host) wakeAll() {
	for _, k := range h.processes {
		k.Wake()
	}
}

var order = binary.LittleEndian

// memory returns bytes of the process, which are valid until the call returns or sleeps.
func (k *Kernel) memory(address, size uint64) []byte {
	all := k.guest.Memory()
	if size == 0 {
		return nil
	}
	require(address != 0 && address <= uint64(len(all)) && size <= uint64(len(all))-address, errno.EFAULT)
	return all[address : address+size]
}

// load returns the 64-bit field with an index in a structure.
func (k *Kernel) load(address uint64, field int) uint64 {
	return order.Uint64(k.memory(address+8*uint64(field), 8))
}

// store writes a structure of 64-bit fields.
func (k *Kernel) store(address uint64, fields ...int64) {
	data := k.memory(address, 8*uint64(len(fields)))
	for i, field := range fields {
		order.PutUint64(data[8*i:], uint64(field))
	}
}

// text returns a path or another string that ends in a zero byte.
func (k *Kernel) text(address uint64) string {
	const maxPath = 4096
	k.memory(address, 1)
	data := k.guest.Memory()[address:]
	text, _, found := bytes.Cut(data[:min(len(data), maxPath)], []byte{0})
	require(found, errno.ENAMETOOLONG)
	return string(text)
}
