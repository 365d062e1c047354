package disk

import (
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/tetratelabs/wazero/experimental/sys"
	wazero "github.com/tetratelabs/wazero/sys"
)

// ErrNoSpace stands for ENOSPC, which wazero lacks. Package wasm translates it.
const ErrNoSpace = sys.EROFS

// FS is the view of a disk from one process.
type FS struct {
	sys.UnimplementedFS
	*Disk
	// Devices are write-only files outside the disk, by absolute path.
	Devices map[string]io.Writer
}

// lookup returns the entry for a path. Its target is nil if only the last element is missing.
func (d *Disk) lookup(name string) (e entry, errno sys.Errno) {
	e.target = d.root
	for part := range strings.FieldsFuncSeq(path.Clean("/"+name), func(r rune) bool { return r == '/' }) {
		if e.target == nil {
			return e, sys.ENOENT
		} else if e.target.entries == nil {
			return e, sys.ENOTDIR
		}
		e = entry{e.target, part, e.target.entries[part]}
	}
	return e, 0
}

// find is lookup for a path that must exist.
func (d *Disk) find(name string) (entry, sys.Errno) {
	e, errno := d.lookup(name)
	if errno == 0 && e.target == nil {
		errno = sys.ENOENT
	}
	return e, errno
}

func (d *Disk) create(e entry, dir bool) (*inode, sys.Errno) {
	if !d.allocate(inodeSize) {
		return nil, ErrNoSpace
	}
	e.target = d.newInode(dir)
	d.relink(e)
	return e.target, 0
}

// OpenFile implements sys.FS.
func (f *FS) OpenFile(name string, flag sys.Oflag, _ fs.FileMode) (sys.File, sys.Errno) {
	if w := f.Devices[path.Clean("/"+name)]; w != nil {
		return device{Writer: w}, 0
	}
	e, errno := f.lookup(name)
	n, writable := e.target, flag&(sys.O_RDWR|sys.O_WRONLY) != 0
	switch {
	case errno != 0:
	case n == nil && flag&sys.O_CREAT == 0:
		errno = sys.ENOENT
	case n == nil:
		n, errno = f.create(e, false)
	case flag&sys.O_CREAT != 0 && flag&sys.O_EXCL != 0:
		errno = sys.EEXIST
	case n.entries != nil && writable:
		errno = sys.EISDIR
	case flag&sys.O_TRUNC != 0 && len(n.data) > 0:
		f.write(n, write{})
	}
	if errno != 0 {
		return nil, errno
	}
	n.open++
	return &file{disk: f.Disk, inode: n, flag: flag}, 0
}

// Stat implements sys.FS.
func (f *FS) Stat(name string) (wazero.Stat_t, sys.Errno) {
	e, errno := f.find(name)
	if errno != 0 {
		return wazero.Stat_t{}, errno
	}
	return e.target.stat(), 0
}

// Lstat implements sys.FS. There are no symbolic links.
func (f *FS) Lstat(name string) (wazero.Stat_t, sys.Errno) { return f.Stat(name) }

// Utimens implements sys.FS. It has no effect.
func (f *FS) Utimens(name string, _, _ int64) sys.Errno {
	_, errno := f.find(name)
	return errno
}

// Mkdir implements sys.FS.
func (f *FS) Mkdir(name string, _ fs.FileMode) sys.Errno {
	e, errno := f.lookup(name)
	if errno == 0 && e.target != nil {
		return sys.EEXIST
	} else if errno == 0 {
		_, errno = f.create(e, true)
	}
	return errno
}

// Rmdir implements sys.FS.
func (f *FS) Rmdir(name string) sys.Errno { return f.remove(name, true) }

// Unlink implements sys.FS.
func (f *FS) Unlink(name string) sys.Errno { return f.remove(name, false) }

func (d *Disk) remove(name string, dir bool) sys.Errno {
	e, errno := d.find(name)
	if errno == 0 {
		errno = e.replaceable(dir)
	}
	if errno == 0 {
		d.relink(entry{dir: e.dir, name: e.name})
	}
	return errno
}

// replaceable returns an error unless the entry is free, a file, or an empty directory if dir is set.
func (e entry) replaceable(dir bool) sys.Errno {
	switch {
	case e.dir == nil:
		return sys.EINVAL
	case e.target == nil:
	case dir && e.target.entries == nil:
		return sys.ENOTDIR
	case !dir && e.target.entries != nil:
		return sys.EISDIR
	case len(e.target.entries) > 0:
		return sys.ENOTEMPTY
	}
	return 0
}

// Rename implements sys.FS.
func (f *FS) Rename(from, to string) sys.Errno {
	from, to = path.Clean("/"+from), path.Clean("/"+to)
	source, errno := f.find(from)
	if errno != 0 {
		return errno
	}
	destination, errno := f.lookup(to)
	switch {
	case errno != 0 || source.target == destination.target:
		return errno
	case source.dir == nil || strings.HasPrefix(to, from+"/"):
		return sys.EINVAL
	}
	if errno = destination.replaceable(source.target.entries != nil); errno == 0 {
		destination.target, source.target = source.target, nil
		f.relink(destination, source)
	}
	return errno
}

// Link implements sys.FS.
func (f *FS) Link(from, to string) sys.Errno {
	source, errno := f.find(from)
	if errno != 0 {
		return errno
	}
	destination, errno := f.lookup(to)
	switch {
	case errno != 0:
		return errno
	case destination.target != nil:
		return sys.EEXIST
	case source.target.entries != nil:
		return sys.EPERM
	}
	destination.target = source.target
	f.relink(destination)
	return 0
}

// Install writes a durable file, or a directory if the name ends in a slash, with its parents.
func (d *Disk) Install(name, content string) {
	f := FS{Disk: d}
	for i, c := range name {
		if c == '/' {
			f.Mkdir(name[:i], 0)
		}
	}
	if file, errno := f.OpenFile(name, sys.O_CREAT|sys.O_WRONLY|sys.O_TRUNC, 0); errno == 0 {
		file.Write([]byte(content))
		file.Close()
	}
	d.Sync()
}

func (n *inode) stat() wazero.Stat_t {
	t := n.modified.UnixNano()
	s := wazero.Stat_t{
		Ino: n.number, Mode: 0o600, Nlink: uint64(n.links), Size: int64(len(n.data)), Atim: t, Mtim: t, Ctim: t,
	}
	if n.entries != nil {
		s.Mode = fs.ModeDir | 0o700
	}
	return s
}

// file implements sys.File.
type file struct {
	sys.UnimplementedFile
	*inode
	disk   *Disk
	flag   sys.Oflag
	offset int64
	after  string // the last name that Readdir has returned
	closed bool
}

func (f *file) Ino() (wazero.Inode, sys.Errno)   { return f.number, 0 }
func (f *file) IsDir() (bool, sys.Errno)         { return f.entries != nil, 0 }
func (f *file) IsAppend() bool                   { return f.flag&sys.O_APPEND != 0 }
func (f *file) SetAppend(bool) sys.Errno         { return 0 }
func (f *file) Stat() (wazero.Stat_t, sys.Errno) { return f.stat(), 0 }
func (f *file) Datasync() sys.Errno              { return f.Sync() }

func (f *file) Sync() sys.Errno {
	f.disk.sync(f.inode)
	return 0
}

func (f *file) Close() sys.Errno {
	if !f.closed {
		f.closed = true
		f.open--
		f.disk.release(f.inode)
	}
	return 0
}

func (f *file) Read(buffer []byte) (int, sys.Errno) {
	n, errno := f.Pread(buffer, f.offset)
	f.offset += int64(n)
	return n, errno
}

func (f *file) Pread(buffer []byte, offset int64) (int, sys.Errno) {
	switch {
	case f.entries != nil:
		return 0, sys.EISDIR
	case f.flag&sys.O_WRONLY != 0:
		return 0, sys.EBADF
	case offset < 0:
		return 0, sys.EINVAL
	}
	return copy(buffer, f.data[min(offset, int64(len(f.data))):]), 0
}

func (f *file) Write(data []byte) (int, sys.Errno) {
	if f.IsAppend() {
		f.offset = int64(len(f.data))
	}
	n, errno := f.Pwrite(data, f.offset)
	f.offset += int64(n)
	return n, errno
}

func (f *file) Pwrite(data []byte, offset int64) (int, sys.Errno) {
	if len(data) == 0 {
		return 0, 0
	}
	if errno := f.change(offset, slices.Clone(data)); errno != 0 {
		return 0, errno
	}
	return len(data), 0
}

func (f *file) Truncate(size int64) sys.Errno { return f.change(size, nil) }

func (f *file) change(offset int64, data []byte) sys.Errno {
	switch {
	case f.flag&(sys.O_RDWR|sys.O_WRONLY) == 0:
		return sys.EBADF
	case offset < 0:
		return sys.EINVAL
	case !f.disk.write(f.inode, write{int(min(offset, Capacity)), data}):
		return ErrNoSpace
	case f.flag&(sys.O_SYNC|sys.O_DSYNC) != 0:
		return f.Sync()
	}
	return 0
}

// fileOffset keeps go vet from mistaking the Seek of sys.File for that of io.Seeker.
type fileOffset = int64

func (f *file) Seek(offset fileOffset, whence int) (int64, sys.Errno) {
	origins := []int64{io.SeekStart: 0, io.SeekCurrent: f.offset, io.SeekEnd: int64(len(f.data))}
	if whence < 0 || whence >= len(origins) || origins[whence]+offset < 0 {
		return 0, sys.EINVAL
	}
	f.offset, f.after = origins[whence]+offset, ""
	return f.offset, 0
}

func (f *file) Readdir(n int) (list []sys.Dirent, errno sys.Errno) {
	if f.entries == nil {
		return nil, sys.ENOTDIR
	}
	for _, name := range slices.Sorted(maps.Keys(f.entries)) {
		if child := f.entries[name]; name > f.after && (n <= 0 || len(list) < n) {
			list, f.after = append(list, sys.Dirent{Name: name, Ino: child.number, Type: child.stat().Mode.Type()}), name
		}
	}
	return list, 0
}

// device implements sys.File.
type device struct {
	sys.UnimplementedFile
	Writer io.Writer
}

func (device) Read([]byte) (int, sys.Errno) { return 0, 0 }
func (device) Stat() (wazero.Stat_t, sys.Errno) {
	return wazero.Stat_t{Mode: fs.ModeDevice | fs.ModeCharDevice}, 0
}

func (d device) Write(data []byte) (int, sys.Errno) {
	n, _ := d.Writer.Write(data) // the devices do not fail
	return n, 0
}
