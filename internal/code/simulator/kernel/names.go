package kernel

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"io/fs"
	"path"
	"slices"
	"strings"

	"molly/internal/code/live"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

// The flags of the calls whose names end in "at".
const atNoFollow, atRemoveDirectory, atFollow, atEmptyPath = 0x100, 0x200, 0x400, 0x1000

// resolve returns the entry for a path at an address, relative to the directory of a descriptor.
func (k *Kernel) resolve(fd, address, flags uint64) disk.Entry {
	name, dir := k.text(address), k.cwd
	if int32(fd) != workingDirectory-1<<64 && !strings.HasPrefix(name, "/") {
		dir = k.file(int(int32(fd)), errno.ENOTDIR).inode
	}
	if name == "" && flags&atEmptyPath != 0 {
		return disk.Entry{Target: dir}
	}
	e, err := k.disk.Resolve(dir, name, flags&atNoFollow == 0)
	check(err)
	return e
}

// find is resolve for a path that must exist.
func (k *Kernel) find(fd, address, flags uint64) *disk.Inode {
	n := k.resolve(fd, address, flags).Target
	require(n != nil, errno.ENOENT)
	return n
}

func (k *Kernel) create(e disk.Entry, kind fs.FileMode, permissions uint64) *disk.Inode {
	n, err := k.disk.Create(e, kind|fileMode(permissions&^k.umask))
	check(err)
	return n
}

func (k *Kernel) openat(a args) result {
	flags, lookup := uint64(uint32(a[2])), uint64(0)
	if flags&oTemporary != 0 {
		return k.unsupported("open with O_TMPFILE", errno.EOPNOTSUPP)
	}
	exclusive := flags&oCreate != 0 && flags&oExclusive != 0
	if flags&oNoFollow != 0 || exclusive {
		lookup = atNoFollow
	}
	if n := k.resolve(a[0], a[1], lookup).Target; n == nil && flags&oCreate != 0 {
		k.beforeDisk(live.DiskCreate)
	} else if n != nil && n.Size() > 0 && flags&oTruncate != 0 {
		k.beforeDisk(live.DiskTruncate)
	}
	e := k.resolve(a[0], a[1], lookup)
	n := e.Target
	if n == nil {
		require(flags&oCreate != 0, errno.ENOENT)
		require(!strings.HasSuffix(k.text(a[1]), "/"), errno.EISDIR)
		n = k.create(e, 0, a[3])
	} else {
		require(!exclusive, errno.EEXIST)
	}
	require(n.Mode.IsDir() || flags&oDirectory == 0, errno.ENOTDIR)
	require(n.Mode&fs.ModeSymlink == 0, errno.ELOOP)
	require(n.Mode&fs.ModeSocket == 0, errno.ENXIO)
	require(!n.Mode.IsDir() || flags&(oAccess|oCreate|oTruncate) == 0, errno.EISDIR)
	if n.Mode&fs.ModeDevice != 0 {
		return k.install(device{k, n}, flags, 0)
	}
	if flags&oTruncate != 0 && n.Size() > 0 {
		k.resize(n, 0)
	}
	k.disk.Open(n)
	f := &file{kernel: k, inode: n}
	r := k.install(f, flags, 0)
	f.description = k.lookup(int(r.value))
	return r
}

func (k *Kernel) mkdirat(a args) result {
	k.beforeDisk(live.DiskCreate)
	k.create(k.resolve(a[0], a[1], atNoFollow), fs.ModeDir, a[2])
	return value(0)
}

func (k *Kernel) symlinkat(a args) result {
	k.beforeDisk(live.DiskCreate)
	target := k.text(a[0])
	require(target != "", errno.ENOENT)
	n := k.create(k.resolve(a[1], a[2], atNoFollow), fs.ModeSymlink, 0)
	n.Mode, n.Target = n.Mode|fs.ModePerm, target
	return value(0)
}

func (k *Kernel) linkat(a args) result {
	k.beforeDisk(live.DiskCreate)
	lookup := uint64(atNoFollow)
	if a[4]&atFollow != 0 {
		lookup = 0
	}
	return status(k.disk.Link(k.find(a[0], a[1], lookup), k.resolve(a[2], a[3], atNoFollow)))
}

func (k *Kernel) unlinkat(a args) result {
	k.beforeDisk(live.DiskRemove)
	return status(k.disk.Remove(k.resolve(a[0], a[1], atNoFollow), a[2]&atRemoveDirectory != 0))
}

func (k *Kernel) renameat2(a args) result {
	const noReplace, exchange = 1, 2
	k.beforeDisk(live.DiskRename)
	from, to := k.resolve(a[0], a[1], atNoFollow), k.resolve(a[2], a[3], atNoFollow)
	switch a.int(4) {
	case 0:
	case noReplace:
		require(from.Target == nil || to.Target == nil, errno.EEXIST)
	case exchange:
		return status(k.disk.Exchange(from, to))
	default:
		return k.unsupported(fmt.Sprintf("renameat2 flags %#x", a.int(4)), errno.EINVAL)
	}
	return status(k.disk.Rename(from, to))
}

func (k *Kernel) readlinkat(a args) result {
	target := path.Join("/", k.Executable)
	if k.text(a[1]) != "/proc/self/exe" {
		n := k.find(a[0], a[1], atNoFollow)
		require(n.Mode&fs.ModeSymlink != 0, errno.EINVAL)
		target = n.Target
	}
	return value(copy(k.memory(a[2], a[3]), target))
}

// getdents lists a directory in the order of a hash, as ext4 does, so that no program can rely on
// sorted names.
func (k *Kernel) getdents(a args) result {
	const nameOffset = 19 // after the inode, the next position, the record's length and the type
	f, buffer := k.file(a.int(0), errno.ENOTDIR), k.memory(a[1], a[2])
	require(f.inode.Mode.IsDir(), errno.ENOTDIR)
	require(f.inode.Links() > 0, errno.ENOENT)
	if f.offset == 0 {
		hash := func(name string) uint32 { return crc32.ChecksumIEEE([]byte(name)) }
		f.unlisted = append(f.inode.Names(), ".", "..")
		slices.SortStableFunc(f.unlisted, func(a, b string) int { return cmp.Compare(hash(a), hash(b)) })
	}
	written := 0
	for ; len(f.unlisted) > 0; f.unlisted = f.unlisted[1:] {
		name := f.unlisted[0]
		n, size := f.inode.Child(name), (nameOffset+len(name)+8)&^7
		if n == nil {
			continue
		}
		if written+size > len(buffer) {
			require(written > 0, errno.EINVAL)
			break
		}
		f.offset++
		record := buffer[written : written+size]
		clear(record)
		order.PutUint64(record, n.Number())
		order.PutUint64(record[8:], uint64(f.offset))
		order.PutUint16(record[16:], uint16(size))
		record[18] = byte(linuxMode(n.Mode) >> 12)
		copy(record[nameOffset:], name)
		written += size
	}
	return value(written)
}

func (k *Kernel) getcwd(a args) result {
	name := k.cwd.Path()
	require(name != "", errno.ENOENT)
	require(uint64(len(name)) < a[1], errno.ERANGE)
	return value(copy(k.memory(a[0], a[1]), name+"\x00"))
}

func (k *Kernel) chdir(a args) result  { return k.enter(k.find(workingDirectory, a[0], 0)) }
func (k *Kernel) fchdir(a args) result { return k.enter(k.file(a.int(0), errno.ENOTDIR).inode) }

func (k *Kernel) enter(dir *disk.Inode) result {
	require(dir.Mode.IsDir(), errno.ENOTDIR)
	k.cwd = dir
	return value(0)
}
