package disk

import (
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/tetratelabs/wazero/experimental/sys"
	wazero "github.com/tetratelabs/wazero/sys"

	"molly/internal/code/simulator/errno"
)

// ErrNoSpace stands for ENOSPC, which wazero lacks. Package wasm translates it.
const ErrNoSpace = sys.EROFS

// FS is the view of a disk from a module of version 1, which uses WASI's file system.
type FS struct {
	sys.UnimplementedFS
	*Disk
	// Devices are write-only files outside the disk, by absolute path.
	Devices map[string]io.Writer
}

var wasiErrors = map[errno.Errno]sys.Errno{
	errno.EPERM: sys.EPERM, errno.ENOENT: sys.ENOENT, errno.EEXIST: sys.EEXIST, errno.ENOTDIR: sys.ENOTDIR,
	errno.EISDIR: sys.EISDIR, errno.EINVAL: sys.EINVAL, errno.ENOTEMPTY: sys.ENOTEMPTY, errno.ELOOP: sys.ELOOP,
	errno.ENAMETOOLONG: sys.ENAMETOOLONG, errno.ENOSPC: ErrNoSpace,
}

// lookup returns the entry for a path. Its target is nil if only the last element is missing.
func (f *FS) lookup(name string) (Entry, sys.Errno) {
	e, err := f.Resolve(f.root, path.Clean("/"+name), true)
	return e, wasiErrors[err]
}

// find is lookup for a path that must exist.
func (f *FS) find(name string) (Entry, sys.Errno) {
	e, err := f.lookup(name)
	if err == 0 && e.Target == nil {
		err = sys.ENOENT
	}
	return e, err
}

func (f *FS) create(e Entry, mode fs.FileMode) (*Inode, sys.Errno) {
	n, err := f.Create(e, mode)
	return n, wasiErrors[err]
}

// OpenFile implements sys.FS.
func (f *FS) OpenFile(name string, flag sys.Oflag, _ fs.FileMode) (sys.File, sys.Errno) {
	if w := f.Devices[path.Clean("/"+name)]; w != nil {
		return device{Writer: w}, 0
	}
	e, err := f.lookup(name)
	n, writable := e.Target, flag&(sys.O_RDWR|sys.O_WRONLY) != 0
	switch {
	case err != 0:
	case n == nil && flag&sys.O_CREAT == 0:
		err = sys.ENOENT
	case n == nil:
		n, err = f.create(e, 0o600)
	case flag&sys.O_CREAT != 0 && flag&sys.O_EXCL != 0:
		err = sys.EEXIST
	case n.entries != nil && writable:
		err = sys.EISDIR
	case flag&sys.O_TRUNC != 0 && n.Size() > 0:
		f.Truncate(n, 0)
	}
	if err != 0 {
		return nil, err
	}
	f.Open(n)
	return &file{disk: f.Disk, Inode: n, flag: flag}, 0
}

// Stat implements sys.FS.
func (f *FS) Stat(name string) (wazero.Stat_t, sys.Errno) {
	e, err := f.find(name)
	if err != 0 {
		return wazero.Stat_t{}, err
	}
	return e.Target.stat(), 0
}

// Lstat implements sys.FS. There are no symbolic links.
func (f *FS) Lstat(name string) (wazero.Stat_t, sys.Errno) { return f.Stat(name) }

// Utimens implements sys.FS. It has no effect.
func (f *FS) Utimens(name string, _, _ int64) sys.Errno {
	_, err := f.find(name)
	return err
}

// Mkdir implements sys.FS.
func (f *FS) Mkdir(name string, _ fs.FileMode) sys.Errno {
	e, err := f.lookup(name)
	if err == 0 {
		_, err = f.create(e, fs.ModeDir|0o700)
	}
	return err
}

// Rmdir implements sys.FS.
func (f *FS) Rmdir(name string) sys.Errno { return f.remove(name, true) }

// Unlink implements sys.FS.
func (f *FS) Unlink(name string) sys.Errno { return f.remove(name, false) }

func (f *FS) remove(name string, dir bool) sys.Errno {
	e, err := f.find(name)
	if err != 0 {
		return err
	}
	return wasiErrors[f.Remove(e, dir)]
}

// Rename implements sys.FS.
func (f *FS) Rename(from, to string) sys.Errno { return f.between(from, to, f.Disk.Rename) }

// Link implements sys.FS.
func (f *FS) Link(from, to string) sys.Errno {
	return f.between(from, to, func(source, destination Entry) errno.Errno {
		return f.Disk.Link(source.Target, destination)
	})
}

// between applies an operation to an existing name and another one.
func (f *FS) between(from, to string, apply func(source, destination Entry) errno.Errno) sys.Errno {
	source, err := f.find(from)
	if err != 0 {
		return err
	}
	destination, err := f.lookup(to)
	if err != 0 {
		return err
	}
	return wasiErrors[apply(source, destination)]
}

func (n *Inode) stat() wazero.Stat_t {
	t := n.Modified.UnixNano()
	s := wazero.Stat_t{
		Ino: n.number, Mode: 0o600, Nlink: uint64(n.links), Size: n.Size(), Atim: t, Mtim: t, Ctim: t,
	}
	if n.entries != nil {
		s.Mode = fs.ModeDir | 0o700
	}
	return s
}

// file implements sys.File.
type file struct {
	sys.UnimplementedFile
	*Inode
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
	f.disk.SyncFile(f.Inode, f.disk.Mark(), Everything)
	return 0
}

func (f *file) Close() sys.Errno {
	if !f.closed {
		f.closed = true
		f.disk.Close(f.Inode)
	}
	return 0
}

func (f *file) Read(buffer []byte) (int, sys.Errno) {
	n, err := f.Pread(buffer, f.offset)
	f.offset += int64(n)
	return n, err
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
	return f.Inode.Read(buffer, offset), 0
}

func (f *file) Write(data []byte) (int, sys.Errno) {
	if f.IsAppend() {
		f.offset = f.Size()
	}
	n, err := f.Pwrite(data, f.offset)
	f.offset += int64(n)
	return n, err
}

func (f *file) Pwrite(data []byte, offset int64) (int, sys.Errno) {
	if len(data) == 0 {
		return 0, 0
	}
	if err := f.change(storeAt(offset, slices.Clone(data))); err != 0 {
		return 0, err
	}
	return len(data), 0
}

func (f *file) Truncate(size int64) sys.Errno { return f.change(change{kind: truncate, offset: size}) }

func (f *file) change(w change) sys.Errno {
	if f.flag&(sys.O_RDWR|sys.O_WRONLY) == 0 {
		return sys.EBADF
	}
	w.offset = min(w.offset, Capacity) // beyond it, the disk is full anyway
	err := wasiErrors[f.disk.checkedChange(f.Inode, w)]
	if err == 0 && f.flag&(sys.O_SYNC|sys.O_DSYNC) != 0 {
		return f.Sync()
	}
	return err
}

// fileOffset keeps go vet from mistaking the Seek of sys.File for that of io.Seeker.
type fileOffset = int64

func (f *file) Seek(offset fileOffset, whence int) (int64, sys.Errno) {
	origins := []int64{io.SeekStart: 0, io.SeekCurrent: f.offset, io.SeekEnd: f.Size()}
	if whence < 0 || whence >= len(origins) || origins[whence]+offset < 0 {
		return 0, sys.EINVAL
	}
	f.offset, f.after = origins[whence]+offset, ""
	return f.offset, 0
}

func (f *file) Readdir(n int) (list []sys.Dirent, err sys.Errno) {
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
