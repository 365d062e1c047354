package disk

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"molly/internal/code/simulator/errno"
)

const maxName, maxSymlinks = 255, 40

// Resolve returns the entry for a path from a directory, as in path_resolution(7). Its target is nil
// if only the last element is missing. With follow, a symbolic link there is resolved, too.
func (d *Disk) Resolve(dir *Inode, name string, follow bool) (Entry, errno.Errno) {
	if name == "" {
		return Entry{}, errno.ENOENT
	}
	e, symlinks := Entry{Target: dir}, 0
	needsDirectory := strings.HasSuffix(name, "/")
	for name != "" {
		if name[0] == '/' {
			e = Entry{Target: d.root}
		}
		part, rest, _ := strings.Cut(strings.TrimLeft(name, "/"), "/")
		name, dir = strings.TrimLeft(rest, "/"), e.Target
		switch {
		case dir == nil:
			return e, errno.ENOENT
		case !dir.Mode.IsDir():
			return e, errno.ENOTDIR
		case len(part) > maxName:
			return e, errno.ENAMETOOLONG
		case part == "" || part == ".":
			e = Entry{Target: dir}
		case part == "..":
			e = Entry{Target: dir.parent}
		default:
			e = Entry{dir, part, dir.entries[part]}
		}
		isLink := e.Target != nil && e.Target.Mode&fs.ModeSymlink != 0
		if isLink && (follow || needsDirectory || name != "") {
			symlinks++
			if symlinks > maxSymlinks {
				return e, errno.ELOOP
			}
			e, name = Entry{Target: dir}, e.Target.Target+"/"+name
		}
	}
	if needsDirectory && e.Target != nil && !e.Target.Mode.IsDir() {
		return e, errno.ENOTDIR
	}
	return e, 0
}

// Path returns the absolute name of a directory, or "" if it has been removed.
func (n *Inode) Path() string {
	if n.parent == n {
		return "/"
	}
	for name, child := range n.parent.entries {
		if child == n {
			return path.Join(n.parent.Path(), name)
		}
	}
	return ""
}

// Names returns the names in a directory, sorted.
func (n *Inode) Names() []string { return slices.Sorted(maps.Keys(n.entries)) }

// Child returns the inode with a name in a directory, or nil.
func (n *Inode) Child(name string) *Inode {
	switch name {
	case ".":
		return n
	case "..":
		return n.parent
	}
	return n.entries[name]
}

// vacant returns an error unless a name can be created.
func (e Entry) vacant() errno.Errno {
	switch {
	case e.Target != nil:
		return errno.EEXIST
	case e.dir.links == 0:
		return errno.ENOENT
	}
	return 0
}

// Create makes an inode at a free name.
func (d *Disk) Create(e Entry, mode fs.FileMode) (*Inode, errno.Errno) {
	if err := e.vacant(); err != 0 {
		return nil, err
	}
	if !d.hasRoom(inodeSize) {
		d.reportRefusedEntry(e)
		return nil, errno.ENOSPC
	}
	e.dir.refused = false
	d.used += inodeSize
	e.Target = d.newInode(mode)
	d.relink(e)
	e.Target.reshaped = d.sequence
	return e.Target, 0
}

// Remove is unlink, or rmdir if dir is set.
func (d *Disk) Remove(e Entry, dir bool) errno.Errno {
	if e.Target == nil {
		return errno.ENOENT
	}
	err := e.replaceable(dir)
	if err == 0 {
		d.relink(Entry{dir: e.dir, name: e.name})
	}
	return err
}

// replaceable returns an error unless the entry is free, a file, or an empty directory if dir is set.
func (e Entry) replaceable(dir bool) errno.Errno {
	switch {
	case e.dir == nil:
		return errno.EINVAL
	case e.Target == nil:
		return e.vacant()
	case dir && !e.Target.Mode.IsDir():
		return errno.ENOTDIR
	case !dir && e.Target.Mode.IsDir():
		return errno.EISDIR
	case len(e.Target.entries) > 0:
		return errno.ENOTEMPTY
	}
	return 0
}

// contains reports whether a directory is n or below it.
func (n *Inode) contains(dir *Inode) bool {
	for ; dir != nil && dir != dir.parent; dir = dir.parent {
		if dir == n {
			return true
		}
	}
	return false
}

// Rename moves an inode to another name, atomically.
func (d *Disk) Rename(from, to Entry) errno.Errno {
	switch {
	case from.Target == nil:
		return errno.ENOENT
	case from.Target == to.Target:
		return 0
	case from.dir == nil || from.Target.contains(to.dir):
		return errno.EINVAL
	}
	err := to.replaceable(from.Target.Mode.IsDir())
	if err == 0 {
		to.Target, from.Target = from.Target, nil
		d.relink(to, from)
	}
	return err
}

// Exchange swaps the inodes of two names, atomically.
func (d *Disk) Exchange(a, b Entry) errno.Errno {
	switch {
	case a.Target == nil || b.Target == nil:
		return errno.ENOENT
	case a.dir == nil || b.dir == nil || a.Target.contains(b.dir) || b.Target.contains(a.dir):
		return errno.EINVAL
	}
	a.Target, b.Target = b.Target, a.Target
	d.Open(b.Target) // it has no name for a moment
	d.relink(a, b)
	d.Close(b.Target)
	return 0
}

// Link gives a file another name.
func (d *Disk) Link(n *Inode, to Entry) errno.Errno {
	if err := to.vacant(); err != 0 {
		return err
	}
	if n.Mode.IsDir() {
		return errno.EPERM
	}
	to.Target = n
	d.relink(to)
	return 0
}

// Install writes a durable file, or a directory if the name ends in a slash, with its parents. It
// returns nil if that is impossible.
func (d *Disk) Install(name, content string) *Inode {
	defer d.Sync()
	create := func(name string, mode fs.FileMode) *Inode {
		e, err := d.Resolve(d.root, name, true)
		if err != 0 {
			return nil
		}
		if e.Target == nil {
			e.Target, _ = d.Create(e, mode)
		}
		return e.Target
	}
	for i, c := range name {
		if c == '/' {
			create(name[:i], fs.ModeDir|0o755)
		}
	}
	n := create(name, 0o644)
	if n != nil && n.Mode.IsRegular() {
		d.Truncate(n, 0)
		d.Write(n, []byte(content), 0)
	}
	return n
}
