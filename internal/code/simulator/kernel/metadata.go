package kernel

import (
	"io/fs"
	"math"
	"time"

	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

// specialBits has the bits of st_mode between the permissions and the type.
var specialBits = map[uint64]fs.FileMode{0o4000: fs.ModeSetuid, 0o2000: fs.ModeSetgid, 0o1000: fs.ModeSticky}

var typeBits = map[fs.FileMode]uint64{
	0: 0o100000, fs.ModeDir: 0o40000, fs.ModeSymlink: 0o120000, fs.ModeSocket: 0o140000,
	fs.ModeNamedPipe: 0o10000, fs.ModeDevice | fs.ModeCharDevice: 0o20000,
}

// fileMode converts the permissions of st_mode.
func fileMode(permissions uint64) fs.FileMode {
	mode := fs.FileMode(permissions).Perm()
	for bit, flag := range specialBits {
		if permissions&bit != 0 {
			mode |= flag
		}
	}
	return mode
}

func linuxMode(mode fs.FileMode) uint64 {
	bits := typeBits[mode.Type()] | uint64(mode.Perm())
	for bit, flag := range specialBits {
		if mode&flag != 0 {
			bits |= bit
		}
	}
	return bits
}

// inode returns the inode of a descriptor. Pipes and sockets get one that is not on the disk.
func (k *Kernel) inode(fd int) *disk.Inode {
	switch o := k.description(fd).object.(type) {
	case *file:
		return o.inode
	case device:
		return o.inode
	case socket:
		return &disk.Inode{Mode: fs.ModeSocket | 0o777}
	}
	return &disk.Inode{Mode: fs.ModeNamedPipe | 0o600}
}

// storeStat writes a struct stat.
func (k *Kernel) storeStat(address uint64, n *disk.Inode) result {
	const deviceNumber = 8<<8 | 1 // /dev/sda1
	size := n.Size()
	if n.Mode.IsDir() {
		size = disk.PageSize
	} else if n.Mode&fs.ModeSymlink != 0 {
		size = int64(len(n.Target))
	}
	accessed, modified := n.Accessed, n.Modified
	k.store(address, deviceNumber, int64(n.Number()), int64(n.Links()),
		int64(linuxMode(n.Mode))|int64(n.Owner)<<32, int64(n.Group), 0, size, disk.PageSize, n.Allocated()/512,
		accessed.Unix(), int64(accessed.Nanosecond()), modified.Unix(), int64(modified.Nanosecond()),
		modified.Unix(), int64(modified.Nanosecond()), 0, 0, 0)
	return value(0)
}

func (k *Kernel) fstat(a args) result   { return k.storeStat(a[1], k.inode(a.int(0))) }
func (k *Kernel) fstatat(a args) result { return k.storeStat(a[2], k.find(a[0], a[1], a[3])) }

// storeStatfs writes a struct statfs.
func (k *Kernel) storeStatfs(address uint64) result {
	const ext4, blocks, maxName = 0xef53, disk.Capacity / disk.PageSize, 255
	free := k.disk.Free() / disk.PageSize
	k.store(address, ext4, disk.PageSize, blocks, free, free, blocks, free, 0, maxName, disk.PageSize, 0, 0, 0, 0, 0)
	return value(0)
}

func (k *Kernel) statfs(a args) result {
	k.find(workingDirectory, a[0], 0)
	return k.storeStatfs(a[1])
}

func (k *Kernel) fstatfs(a args) result {
	k.description(a.int(0))
	return k.storeStatfs(a[1])
}

// faccessat answers for root, who may do anything except run a file without an execute bit.
func (k *Kernel) faccessat(a args) result {
	const execute = 1
	n := k.find(a[0], a[1], a[3])
	require(a[2]&execute == 0 || n.Mode.IsDir() || n.Mode&0o111 != 0, errno.EACCES)
	return value(0)
}

func chmod(n *disk.Inode, permissions uint64) result {
	n.Mode = n.Mode.Type() | fileMode(permissions)
	return value(0)
}

func (k *Kernel) fchmod(a args) result    { return chmod(k.inode(a.int(0)), a[1]) }
func (k *Kernel) fchmodat2(a args) result { return chmod(k.find(a[0], a[1], a[3]), a[2]) }

func chown(n *disk.Inode, owner, group uint64) result {
	const unchanged = math.MaxUint32
	if uint32(owner) != unchanged {
		n.Owner = uint32(owner)
	}
	if uint32(group) != unchanged {
		n.Group = uint32(group)
	}
	return value(0)
}

func (k *Kernel) fchown(a args) result   { return chown(k.inode(a.int(0)), a[1], a[2]) }
func (k *Kernel) fchownat(a args) result { return chown(k.find(a[0], a[1], a[4]), a[2], a[3]) }

func (k *Kernel) utimensat(a args) result {
	const useNow, omit = 1<<30 - 1, 1<<30 - 2
	var n *disk.Inode
	if a[1] == 0 {
		n = k.inode(a.int(0))
	} else {
		n = k.find(a[0], a[1], a[3])
	}
	now, _ := k.guest.Clocks()
	for i, t := range []*time.Time{&n.Accessed, &n.Modified} {
		switch {
		case a[2] == 0 || k.load(a[2], 2*i+1) == useNow:
			*t = now
		case k.load(a[2], 2*i+1) != omit:
			*t = time.Unix(int64(k.load(a[2], 2*i)), int64(k.load(a[2], 2*i+1)))
		}
	}
	return value(0)
}

func (k *Kernel) setUmask(a args) result {
	previous := k.umask
	k.umask = a[0] & 0o777
	return value(previous)
}
