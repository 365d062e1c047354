// Package disk simulates a file system that can lose power.
//
// Each file and directory has a current and a durable state, and a list of the changes in between.
// A sync makes changes durable; a power failure keeps a random part of the others.
package disk

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"time"
)

const (
	// Capacity is the size of a disk in bytes. Each file and directory takes inodeSize more.
	Capacity = 256 << 20
	// MaxSize limits the size of a sparse file, as in ext4.
	MaxSize   = 16 << 40
	inodeSize = 4 << 10
	// A write of one sector is atomic.
	sectorSize = 512
	// Beyond these amounts, the kernel writes changes back without being asked.
	maxDirtyBytes, maxRelinks = 64 << 20, 1024
)

// Disk is the storage of one host.
type Disk struct {
	// Strict makes a directory entry durable only when its directory is synced, and lets writes
	// reach the disk out of order. By default entries are committed in order, as in ext4's journal.
	Strict bool
	// Lenient is the model of earlier releases: any sync commits all entries, and no write is short.
	Lenient bool
	// Sparse charges a file for its allocated pages instead of its size. Set it before any write.
	Sparse bool
	// Full makes every allocation fail.
	Full bool
	// OnFull, if set, is called when an allocation fails.
	OnFull func()
	// OnFailedWrite, if set, receives the description of each short write, and of each change that is
	// refused for lack of space. A refusal is omitted if the file or directory has had no success since
	// its previous one, because programs retry.
	OnFailedWrite func(text string)
	// ValuesIn, if set, returns the values that the description of lost data names.
	ValuesIn func(data []byte) []int

	now       func() time.Time
	root      *Inode
	relinks   []relink // not yet durable, oldest first
	used      int64
	dirty     int // bytes of unsynced writes
	lastInode uint64
	sequence  Mark // of the latest change
}

// A Mark is a position in the sequence of a disk's changes.
type Mark uint64

// Inode is a file of any type. Changes of its exported fields are durable at once.
type Inode struct {
	Mode               fs.FileMode
	Owner, Group       uint32
	Modified, Accessed time.Time
	Target             string // of a symbolic link; the name of a device

	number uint64
	links  int // directory entries
	open   int // descriptors and mappings

	parent                  *Inode            // of a directory
	entries, durableEntries map[string]*Inode // nil unless it is a directory

	data, durableData content
	writes            []change // not yet durable, oldest first
	cutShort          bool     // the latest write that had an effect was short
	refused           bool     // the latest change, or new entry of a directory, has failed for lack of space

	// The latest change of the inode, and the latest that is needed to find its data. ext4 calls
	// them i_sync_tid and i_datasync_tid.
	changed, reshaped Mark
}

// A relink is an atomic change of directories.
type relink struct {
	entries  []Entry
	sequence Mark
}

// An Entry is a name in a directory. Its Target is nil if the name is free. Its directory is nil if
// the path has no last element of its own, as with "/" and "..".
type Entry struct {
	dir    *Inode
	name   string
	Target *Inode
}

// New returns an empty disk that takes modification times from a clock.
func New(now func() time.Time) *Disk {
	d := &Disk{now: now}
	d.root = d.newInode(fs.ModeDir | 0o755)
	d.root.links, d.root.parent = 1, d.root
	return d
}

// Root returns the directory "/".
func (d *Disk) Root() *Inode { return d.root }

// Free returns how many bytes can be allocated.
func (d *Disk) Free() int64 {
	if d.Full {
		return 0
	}
	return max(0, Capacity-d.used)
}

func (d *Disk) newInode(mode fs.FileMode) *Inode {
	d.lastInode++
	n := &Inode{number: d.lastInode, Mode: mode, Modified: d.now(), Accessed: d.now()}
	if mode.IsDir() {
		n.entries, n.durableEntries = map[string]*Inode{}, map[string]*Inode{}
	}
	return n
}

// hasRoom reports whether an allocation would succeed.
func (d *Disk) hasRoom(size int64) bool {
	if size <= d.Free() {
		return true
	}
	if d.OnFull != nil {
		d.OnFull()
	}
	return false
}

// usage returns the space that the content of a file takes.
func (d *Disk) usage(n *Inode) int64 {
	if d.Sparse {
		return n.Allocated()
	}
	return n.data.size
}

// demand returns the space that a change needs.
func (d *Disk) demand(n *Inode, w change) (size int64) {
	switch {
	case !d.Sparse:
		return w.end() - n.data.size
	case w.kind == truncate || w.kind == punch:
		return 0
	case w.length > Capacity:
		return w.length
	}
	first, limit := w.pages()
	for i := first; i < limit; i++ {
		if _, allocated := n.data.pages[i]; !allocated {
			size += PageSize
		}
	}
	// A full disk also refuses an append that fits into the last page, or short logs would never
	// get an error.
	if w.kind == store && w.end() > n.data.size && !n.data.pages[limit-1].reserved {
		size = max(size, 1)
	}
	return size
}

// release frees an inode that has lost its last entry and descriptor.
func (d *Disk) release(n *Inode) {
	if n.links == 0 && n.open == 0 {
		d.used -= inodeSize + d.usage(n)
	}
}

// change applies a change if the disk has room for it.
func (d *Disk) change(n *Inode, w change) bool {
	if !d.hasRoom(d.demand(n, w)) {
		return false
	}
	d.force(n, w)
	n.refused = false
	return true
}

func (d *Disk) force(n *Inode, w change) {
	d.sequence++
	w.sequence, w.allocates = d.sequence, n.data.lacksBlocks(w)
	n.changed = d.sequence
	if w.kind != store || w.allocates {
		n.reshaped = d.sequence
	}
	d.used -= d.usage(n)
	n.data.apply(w)
	d.used += d.usage(n)
	n.writes, n.Modified = append(n.writes, w), d.now()
	d.dirty += len(w.data) + sectorSize
	if d.dirty > maxDirtyBytes {
		d.Sync()
		d.flush(n, d.sequence) // it may have no name
	}
}

func (e Entry) applyTo(entries map[string]*Inode) {
	if e.Target == nil {
		delete(entries, e.name)
	} else {
		entries[e.name] = e.Target
	}
}

func (d *Disk) relink(changes ...Entry) {
	d.sequence++
	for _, e := range changes {
		if e.Target != nil {
			e.Target.links++
			e.Target.parent, e.Target.changed = e.dir, d.sequence
		}
		if old := e.dir.entries[e.name]; old != nil {
			old.links--
			old.changed = d.sequence
			d.release(old)
		}
		e.applyTo(e.dir.entries)
		e.dir.Modified = d.now()
	}
	d.relinks = append(d.relinks, relink{changes, d.sequence})
	if len(d.relinks) > maxRelinks {
		d.relinks[0].commit()
		d.relinks = d.relinks[1:]
	}
}

// walk visits each path, before it reads the entries of a directory there.
func (d *Disk) walk(n *Inode, name string, seen map[*Inode]bool, visit func(string, *Inode)) {
	visit(name, n)
	if seen[n] {
		return
	}
	seen[n] = true
	for _, child := range slices.Sorted(maps.Keys(n.entries)) {
		if !seen[n.entries[child]] { // a power failure can leave a directory with two names
			n.entries[child].parent = n
		}
		d.walk(n.entries[child], path.Join(name, child), seen, visit)
	}
}
