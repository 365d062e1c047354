package kernel

import (
	"math"
	"slices"

	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

// The commands of fcntl for POSIX locks, and for locks of an open file description.
const (
	getLock, setLock, awaitLock             = 5, 6, 7
	getOpenLock, setOpenLock, awaitOpenLock = 36, 37, 38
)

// The values of l_type.
const readLock, writeLock, unlock = 0, 1, 2

// A lock covers a range of a file.
type lock struct {
	owner    any  // a *Kernel for a POSIX lock, and otherwise a *file
	whole    bool // from flock; those locks and the others do not see each other
	kind     uint16
	from, to int64
}

func (l lock) overlaps(other lock) bool {
	return l.whole == other.whole && l.from < other.to && other.from < l.to
}

// blocker returns a lock of another owner that prevents a lock, or nil.
func (h *Host) blocker(n *disk.Inode, l lock) *lock {
	for _, held := range h.locks[n] {
		exclusive := l.kind == writeLock || (l.kind == readLock && held.kind == writeLock)
		if exclusive && held.owner != l.owner && held.overlaps(l) {
			return &held
		}
	}
	return nil
}

// acquire replaces the owner's locks in a range.
func (h *Host) acquire(n *disk.Inode, l lock) result {
	if h.blocker(n, l) != nil {
		return status(errno.EAGAIN)
	}
	var locks []lock
	for _, held := range h.locks[n] {
		if held.owner != l.owner || !held.overlaps(l) {
			locks = append(locks, held)
			continue
		}
		before, after := held, held
		before.to, after.from = l.from, l.to
		locks = append(locks, before, after)
	}
	h.locks[n] = slices.DeleteFunc(append(locks, l), func(l lock) bool { return l.kind == unlock || l.from >= l.to })
	return value(0)
}

func (h *Host) dropLocks(n *disk.Inode, owner any) {
	h.locks[n] = slices.DeleteFunc(h.locks[n], func(l lock) bool { return l.owner == owner })
	if len(h.locks[n]) == 0 {
		delete(h.locks, n)
	}
}

func (k *Kernel) flock(a args) result {
	const nonblocking = 4
	f := k.file(a.int(0), errno.EINVAL)
	kind, ok := map[int]uint16{1: readLock, 2: writeLock, 8: unlock}[a.int(1)&^nonblocking]
	require(ok, errno.EINVAL)
	// A conversion is not atomic: it first releases the lock that is held.
	k.acquire(f.inode, lock{f, true, unlock, 0, math.MaxInt64})
	return blocking(a.int(1)&nonblocking == 0, func() result {
		return k.acquire(f.inode, lock{f, true, kind, 0, math.MaxInt64})
	})
}

// recordLock serves a command of fcntl with the struct flock at an address.
func (k *Kernel) recordLock(f *file, command int, address uint64) result {
	head, start, length := k.load(address, 0), int64(k.load(address, 1)), int64(k.load(address, 2))
	start += f.position(int(int16(head >> 16)))
	l := lock{owner: k, kind: uint16(head), from: min(start, start+length), to: max(start, start+length)}
	if length == 0 {
		l.to = math.MaxInt64
	}
	if command >= getOpenLock {
		l.owner = f
	}
	require(l.kind <= unlock && l.from >= 0, errno.EINVAL)
	if command == getLock || command == getOpenLock {
		k.storeBlocker(address, k.blocker(f.inode, l))
		return value(0)
	}
	require(l.kind != readLock || f.description.readable(), errno.EBADF)
	require(l.kind != writeLock || f.description.writable(), errno.EBADF)
	return blocking(command == awaitLock || command == awaitOpenLock, func() result { return k.acquire(f.inode, l) })
}

func (k *Kernel) storeBlocker(address uint64, l *lock) {
	if l == nil {
		order.PutUint16(k.memory(address, 2), unlock)
		return
	}
	length, pid := l.to-l.from, int64(-1)
	if l.to == math.MaxInt64 {
		length = 0
	}
	if owner, ok := l.owner.(*Kernel); ok {
		pid = owner.pid
	}
	k.store(address, int64(l.kind), l.from, length, pid)
}
