package kernel

import (
	"fmt"
	"slices"
	"time"

	"molly/internal/code/simulator/errno"
)

// The flags of open.
const (
	oReadOnly, oWriteOnly, oReadWrite, oAccess = 0, 1, 2, 3

	oCreate    = 0o100
	oExclusive = 0o200
	oTruncate  = 0o1000
	oAppend    = 0o2000
	oNonblock  = 0o4000
	oDataSync  = 0o10000 // O_SYNC includes it
	oDirect    = 0o40000
	oDirectory = 0o200000
	oSync      = 0o4000000 // the other bit of O_SYNC
	oNoFollow  = 0o400000
	oCloseExec = 0o2000000
	oTemporary = 0o20000000
)

const maxDescriptors = 8192

// An object is what a descriptor refers to. Its methods do not block, but fail with EAGAIN.
type object interface {
	read(buffer []byte) result
	write(data []byte) result
	ready(write bool) bool
	close()
}

// A description is an open object, which duplicated descriptors share.
type description struct {
	object
	flags      uint64
	references int
}

func (d *description) readable() bool { return d.flags&oAccess != oWriteOnly }
func (d *description) writable() bool { return d.flags&oAccess != oReadOnly }
func (d *description) blocks() bool   { return d.flags&oNonblock == 0 }

// install returns the lowest free descriptor from a number on, for a new description.
func (k *Kernel) install(o object, flags uint64, lowest int) result {
	const creation = oCreate | oExclusive | oTruncate | oCloseExec
	d := &description{object: o, flags: flags &^ creation}
	r := k.refer(d, lowest)
	if d.references == 0 {
		o.close()
	}
	return r
}

func (k *Kernel) refer(d *description, lowest int) result {
	fd := lowest
	for fd < len(k.descriptors) && k.descriptors[fd] != nil {
		fd++
	}
	if fd >= maxDescriptors {
		return status(errno.EMFILE)
	}
	for len(k.descriptors) <= fd {
		k.descriptors = append(k.descriptors, nil)
	}
	k.descriptors[fd] = d
	d.references++
	return value(fd)
}

func (k *Kernel) lookup(fd int) *description {
	if fd < 0 || fd >= len(k.descriptors) {
		return nil
	}
	return k.descriptors[fd]
}

func (k *Kernel) description(fd int) *description {
	d := k.lookup(fd)
	require(d != nil, errno.EBADF)
	return d
}

// Ready implements wasm.Linux.
func (k *Kernel) Ready(fd int32, write bool) bool {
	d := k.lookup(int(fd))
	return d == nil || d.ready(write)
}

func (k *Kernel) closeDescriptor(fd int) errno.Errno {
	d := k.lookup(fd)
	if d == nil {
		return errno.EBADF
	}
	k.descriptors[fd] = nil
	if f, ok := d.object.(*file); ok {
		k.dropLocks(f.inode, k) // closing any descriptor of a file releases its POSIX locks
	}
	d.references--
	if d.references == 0 {
		d.close()
	}
	return 0
}

func (k *Kernel) close(a args) result { return status(k.closeDescriptor(a.int(0))) }
func (k *Kernel) dup(a args) result   { return k.refer(k.description(a.int(0)), 0) }

func (k *Kernel) dup2(a args) result {
	d, target := k.description(a.int(0)), a.int(1)
	require(target >= 0 && target < maxDescriptors, errno.EBADF)
	if target == a.int(0) {
		return value(target)
	}
	k.closeDescriptor(target)
	return k.refer(d, target)
}

// vectors lists buffers by address and length, because memory may move while a call sleeps.
type vectors [][2]uint64

func (k *Kernel) vectors(address, count uint64) (list vectors) {
	const maxVectors = 1024
	require(count <= maxVectors, errno.EINVAL)
	for i := range int(count) {
		list = append(list, [2]uint64{k.load(address, 2*i), k.load(address, 2*i+1)})
	}
	return list
}

// gather returns the content of the buffers. For a single one, it is no copy.
func (k *Kernel) gather(list vectors) []byte {
	if len(list) == 1 {
		return k.memory(list[0][0], list[0][1])
	}
	var parts [][]byte
	for _, v := range list {
		parts = append(parts, k.memory(v[0], v[1]))
	}
	return slices.Concat(parts...)
}

// scatter lets a read fill the buffers.
func (k *Kernel) scatter(list vectors, read func([]byte) result) result {
	buffer := k.gather(list)
	r := read(buffer)
	if len(list) > 1 {
		for _, v := range list {
			buffer = buffer[copy(k.memory(v[0], v[1]), buffer):]
		}
	}
	return r
}

func (k *Kernel) readInto(fd int, list vectors) result {
	d := k.description(fd)
	require(d.readable(), errno.EBADF)
	return blocking(d.blocks(), func() result { return k.scatter(list, d.read) })
}

func (k *Kernel) writeFrom(fd int, list vectors) result {
	d := k.description(fd)
	require(d.writable(), errno.EBADF)
	return blocking(d.blocks(), func() result { return d.write(k.gather(list)) })
}

func (k *Kernel) read(a args) result   { return k.readInto(a.int(0), vectors{{a[1], a[2]}}) }
func (k *Kernel) write(a args) result  { return k.writeFrom(a.int(0), vectors{{a[1], a[2]}}) }
func (k *Kernel) readv(a args) result  { return k.readInto(a.int(0), k.vectors(a[1], a[2])) }
func (k *Kernel) writev(a args) result { return k.writeFrom(a.int(0), k.vectors(a[1], a[2])) }

func (k *Kernel) fcntl(a args) result {
	const (
		duplicate, getDescriptorFlags, setDescriptorFlags, getFlags, setFlags = 0, 1, 2, 3, 4
		duplicateCloseExec                                                    = 1030
		changeable                                                            = oAppend | oNonblock | oDirect
	)
	switch d, command := k.description(a.int(0)), a.int(1); command {
	case duplicate, duplicateCloseExec:
		require(a.int(2) >= 0 && a.int(2) < maxDescriptors, errno.EINVAL)
		return k.refer(d, a.int(2))
	case getDescriptorFlags: // without exec, no descriptor is inherited
		return value(1)
	case setDescriptorFlags:
		return value(0)
	case getFlags:
		return value(d.flags)
	case setFlags:
		d.flags = d.flags&^changeable | a[2]&changeable
		return value(0)
	case getLock, setLock, awaitLock, getOpenLock, setOpenLock, awaitOpenLock:
		return k.recordLock(k.file(a.int(0), errno.EBADF), command, a[2])
	default:
		return k.unsupported(fmt.Sprint("fcntl command ", command), errno.EINVAL)
	}
}

func (k *Kernel) ioctl(a args) result {
	const unreadBytes, terminalGroup = 0x541b, 0x54
	d, request := k.description(a.int(0)), uint32(a[1])
	if s, ok := d.object.(interface{ buffered() int }); ok && request == unreadBytes {
		order.PutUint32(k.memory(a[2], 4), uint32(s.buffered()))
		return value(0)
	}
	if request>>8&0xff == terminalGroup { // no descriptor is a terminal
		return status(errno.ENOTTY)
	}
	return k.unsupported(fmt.Sprintf("ioctl request %#x", request), errno.ENOTTY)
}

func (k *Kernel) poll(a args) result {
	return k.awaitEvents(a[0], a[1], time.Duration(a.int(2))*time.Millisecond)
}

func (k *Kernel) ppoll(a args) result {
	if a[2] == 0 {
		return k.awaitEvents(a[0], a[1], -1)
	}
	return k.awaitEvents(a[0], a[1], k.duration(a[2]))
}

// awaitEvents waits for a list of struct pollfd. A negative timeout never expires.
func (k *Kernel) awaitEvents(address, count uint64, timeout time.Duration) result {
	const size, readable, writable, invalid = 8, 1, 4, 0x20
	require(count <= maxDescriptors, errno.EINVAL)
	ready := 0
	for entry := range slices.Chunk(k.memory(address, count*size), size) {
		fd, wanted, events := int(int32(order.Uint32(entry))), order.Uint16(entry[4:]), uint16(0)
		d := k.lookup(fd)
		if d == nil && fd >= 0 {
			events = invalid
		}
		if d != nil && d.ready(false) {
			events |= wanted & readable
		}
		if d != nil && d.ready(true) {
			events |= wanted & writable
		}
		order.PutUint16(entry[6:], events)
		ready += min(int(events), 1)
	}
	if ready > 0 || timeout == 0 {
		return value(ready)
	}
	wait := retryTime
	if timeout > 0 {
		wait = min(wait, timeout)
	}
	return after(wait, func() result { return k.awaitEvents(address, count, timeout-wait) })
}
