package kernel

import (
	"fmt"
	"io"

	"molly/internal/code/live"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

// A file is an open regular file or directory.
type file struct {
	kernel      *Kernel
	description *description
	inode       *disk.Inode
	offset      int64
	unlisted    []string // the names that getdents has yet to return
}

// file returns the file of a descriptor. For another object, the call fails with an error.
func (k *Kernel) file(fd int, otherwise errno.Errno) *file {
	f, ok := k.description(fd).object.(*file)
	require(ok, otherwise)
	return f
}

func (f *file) ready(bool) bool { return true }

func (f *file) close() {
	f.kernel.dropLocks(f.inode, f)
	f.kernel.disk.Close(f.inode)
}

func (f *file) read(buffer []byte) result {
	r := f.readAt(buffer, f.offset)
	f.offset += r.value
	return r
}

// checkAlignment enforces the block size of the disk for O_DIRECT.
func (f *file) checkAlignment(length int, offset int64) {
	const block = 512
	require(f.description.flags&oDirect == 0 || (length%block == 0 && offset%block == 0), errno.EINVAL)
}

func (f *file) readAt(buffer []byte, offset int64) result {
	require(!f.inode.Mode.IsDir(), errno.EISDIR)
	require(offset >= 0, errno.EINVAL)
	f.checkAlignment(len(buffer), offset)
	f.kernel.collect(f.inode, offset, offset+int64(len(buffer)))
	return value(f.inode.Read(buffer, offset))
}

func (f *file) write(data []byte) result { return f.writeAt(data, &f.offset) }

// writeAt writes at an offset and advances it.
func (f *file) writeAt(data []byte, offset *int64) result {
	k, flags := f.kernel, f.description.flags
	if len(data) == 0 {
		return value(0)
	}
	k.beforeDisk(live.DiskWrite)
	if flags&oAppend != 0 {
		*offset = f.inode.Size()
	}
	f.checkAlignment(len(data), *offset)
	from, written := *offset, 0
	k.modify(f.inode, from, from+int64(len(data)), func() (err errno.Errno) {
		written, err = k.disk.WriteSome(f.inode, data, from)
		return err
	})
	to, scope := from+int64(written), disk.DataOnly
	*offset = to
	if flags&oDataSync == 0 {
		return value(written)
	}
	if flags&oSync != 0 {
		scope = disk.Everything
	}
	return k.synchronize(written, func(begun disk.Mark) { k.disk.SyncRange(f.inode, begun, scope, from, to) })
}

func (k *Kernel) readAt(fd int, list vectors, offset int64) result {
	f := k.file(fd, errno.ESPIPE)
	require(f.description.readable(), errno.EBADF)
	return k.scatter(list, func(buffer []byte) result { return f.readAt(buffer, offset) })
}

func (k *Kernel) writeAt(fd int, list vectors, offset int64) result {
	f := k.file(fd, errno.ESPIPE)
	require(f.description.writable(), errno.EBADF)
	require(offset >= 0, errno.EINVAL)
	return f.writeAt(k.gather(list), &offset)
}

func (k *Kernel) pread(a args) result { return k.readAt(a.int(0), vectors{{a[1], a[2]}}, int64(a[3])) }
func (k *Kernel) pwrite(a args) result {
	return k.writeAt(a.int(0), vectors{{a[1], a[2]}}, int64(a[3]))
}
func (k *Kernel) preadv(a args) result { return k.readAt(a.int(0), k.vectors(a[1], a[2]), int64(a[3])) }
func (k *Kernel) pwritev(a args) result {
	return k.writeAt(a.int(0), k.vectors(a[1], a[2]), int64(a[3]))
}

// position returns the offset that a whence argument refers to.
func (f *file) position(whence int) int64 {
	require(whence >= io.SeekStart && whence <= io.SeekEnd, errno.EINVAL)
	return []int64{io.SeekStart: 0, io.SeekCurrent: f.offset, io.SeekEnd: f.inode.Size()}[whence]
}

func (k *Kernel) lseek(a args) result {
	const seekData, seekHole = 3, 4
	if _, ok := k.description(a.int(0)).object.(device); ok {
		return value(0)
	}
	f := k.file(a.int(0), errno.ESPIPE)
	if a.int(2) == seekData || a.int(2) == seekHole {
		return k.unsupported("lseek with SEEK_DATA or SEEK_HOLE", errno.EINVAL)
	}
	offset := f.position(a.int(2)) + int64(a[1])
	require(offset >= 0, errno.EINVAL)
	f.offset = offset
	return value(offset)
}

// synchronize waits for the disk, and then makes the changes durable that preceded the call.
func (k *Kernel) synchronize(returned int, commit func(begun disk.Mark)) result {
	begun := k.disk.Mark()
	return after(k.SyncDelay(), func() result {
		k.beforeDisk(live.DiskSync)
		commit(begun)
		return value(returned)
	})
}

func (k *Kernel) fsync(a args) result     { return k.syncFile(a.int(0), disk.Everything) }
func (k *Kernel) fdatasync(a args) result { return k.syncFile(a.int(0), disk.DataOnly) }

func (k *Kernel) syncFile(fd int, scope disk.Scope) result {
	n := k.file(fd, errno.EINVAL).inode
	k.collect(n, 0, disk.MaxSize)
	return k.synchronize(0, func(begun disk.Mark) { k.disk.SyncFile(n, begun, scope) })
}

func (k *Kernel) syncfs(a args) result {
	k.description(a.int(0))
	return k.sync(a)
}

func (k *Kernel) sync(args) result {
	k.collectAll()
	return k.synchronize(0, k.disk.SyncAll)
}

// advise serves the calls that affect only performance.
func (k *Kernel) advise(a args) result {
	k.file(a.int(0), errno.ESPIPE)
	return value(0)
}

func (k *Kernel) resize(n *disk.Inode, size int64) {
	require(!n.Mode.IsDir(), errno.EISDIR)
	require(n.Mode.IsRegular() && size >= 0, errno.EINVAL)
	k.modify(n, min(size, n.Size()), n.Size(), func() errno.Errno { return k.disk.Truncate(n, size) })
}

func (k *Kernel) truncate(a args) result {
	k.beforeDisk(live.DiskTruncate)
	k.resize(k.find(workingDirectory, a[0], 0), int64(a[1]))
	return value(0)
}

func (k *Kernel) ftruncate(a args) result {
	f := k.file(a.int(0), errno.EINVAL)
	require(f.description.writable(), errno.EINVAL)
	k.beforeDisk(live.DiskTruncate)
	k.resize(f.inode, int64(a[1]))
	return value(0)
}

func (k *Kernel) fallocate(a args) result {
	const keepSize, punchHole, zeroRange = 1, 2, 0x10
	f, mode, offset, length := k.file(a.int(0), errno.ESPIPE), a.int(1), int64(a[2]), int64(a[3])
	require(offset >= 0 && length > 0, errno.EINVAL)
	require(f.description.writable(), errno.EBADF)
	if mode&^keepSize != 0 && mode&^keepSize != zeroRange && mode != keepSize|punchHole {
		return k.unsupported(fmt.Sprintf("fallocate mode %#x", mode), errno.EOPNOTSUPP)
	}
	k.beforeDisk(live.DiskTruncate)
	n := f.inode
	if mode&(punchHole|zeroRange) != 0 {
		k.modify(n, offset, offset+length, func() errno.Errno { return k.disk.Punch(n, offset, length) })
	}
	if mode&punchHole == 0 {
		check(k.disk.Reserve(n, offset, length))
	}
	if mode&keepSize == 0 && offset+length > n.Size() {
		k.resize(n, offset+length)
	}
	return value(0)
}
