// Package disk simulates a file system that can lose power.
//
// Each file and directory has a current and a durable state, and a list of the changes in between.
// A sync makes changes durable; a power failure keeps a random part of the others.
package disk

import (
	"maps"
	"path"
	"slices"
	"time"
)

const (
	// Capacity is the size of a disk in bytes. Each file and directory takes inodeSize more.
	Capacity  = 256 << 20
	inodeSize = 4 << 10
	// A write of one sector is atomic.
	sectorSize = 512
	// Beyond these amounts, the kernel writes changes back without being asked.
	maxDirtyBytes, maxRelinks = 64 << 20, 1024
)

// Disk is the storage of one host.
type Disk struct {
	// Strict makes a directory entry durable only when its directory is synced, and lets writes
	// reach the disk out of order. By default any sync commits all entries, as in ext4.
	Strict bool
	// Full makes every allocation fail.
	Full bool
	// OnFull, if set, is called when an allocation fails.
	OnFull func()

	now       func() time.Time
	root      *inode
	relinks   []relink // not yet durable, oldest first
	used      int
	dirty     int // bytes of unsynced writes
	lastInode uint64
}

type inode struct {
	number   uint64
	modified time.Time
	links    int // directory entries
	open     int // descriptors

	entries, durableEntries map[string]*inode // nil for a file

	data, durableData []byte
	writes            []write // not yet durable, oldest first
}

// A write stores data at an offset. Without data it truncates the file there.
type write struct {
	offset int
	data   []byte
}

// A relink is an atomic change of directories.
type relink []entry

// An entry sets a name in a directory to an inode, or removes it.
type entry struct {
	dir    *inode
	name   string
	target *inode
}

// New returns an empty disk that takes modification times from a clock.
func New(now func() time.Time) *Disk {
	d := &Disk{now: now}
	d.root = d.newInode(true)
	d.root.links = 1
	return d
}

func (d *Disk) newInode(dir bool) *inode {
	d.lastInode++
	n := &inode{number: d.lastInode, modified: d.now()}
	if dir {
		n.entries, n.durableEntries = map[string]*inode{}, map[string]*inode{}
	}
	return n
}

// allocate reserves space, or frees it if size is negative.
func (d *Disk) allocate(size int) bool {
	if size > 0 && (d.Full || size > Capacity-d.used) {
		if d.OnFull != nil {
			d.OnFull()
		}
		return false
	}
	d.used += size
	return true
}

// release frees an inode that has lost its last entry and descriptor.
func (d *Disk) release(n *inode) {
	if n.links == 0 && n.open == 0 {
		d.used -= inodeSize + len(n.data)
	}
}

func (w write) applyTo(data []byte) []byte {
	end := w.offset + len(w.data)
	if data = append(data, make([]byte, max(0, end-len(data)))...); w.data == nil {
		return data[:end]
	}
	copy(data[w.offset:], w.data)
	return data
}

func (d *Disk) write(n *inode, w write) bool {
	growth := w.offset + len(w.data) - len(n.data)
	if w.data != nil {
		growth = max(growth, 0)
	}
	if !d.allocate(growth) {
		return false
	}
	n.data, n.writes, n.modified = w.applyTo(n.data), append(n.writes, w), d.now()
	if d.dirty += len(w.data) + sectorSize; d.dirty > maxDirtyBytes {
		d.Sync()
		d.flush(n) // it may have no name
	}
	return true
}

func (e entry) applyTo(entries map[string]*inode) {
	if entries[e.name] = e.target; e.target == nil {
		delete(entries, e.name)
	}
}

func (d *Disk) relink(changes ...entry) {
	for _, e := range changes {
		if e.target != nil {
			e.target.links++
		}
		if old := e.dir.entries[e.name]; old != nil {
			old.links--
			d.release(old)
		}
		e.applyTo(e.dir.entries)
		e.dir.modified = d.now()
	}
	if d.relinks = append(d.relinks, changes); len(d.relinks) > maxRelinks {
		d.relinks[0].commit()
		d.relinks = d.relinks[1:]
	}
}

func (r relink) commit() {
	for _, e := range r {
		e.applyTo(e.dir.durableEntries)
	}
}

func (d *Disk) flush(n *inode) {
	for _, w := range n.writes {
		n.durableData, d.dirty = w.applyTo(n.durableData), max(0, d.dirty-len(w.data)-sectorSize)
	}
	n.writes = nil
}

// sync is fsync.
func (d *Disk) sync(n *inode) {
	d.flush(n)
	d.relinks = slices.DeleteFunc(d.relinks, func(r relink) bool {
		synced := !d.Strict || slices.ContainsFunc(r, func(e entry) bool { return e.dir == n })
		if synced {
			r.commit()
		}
		return synced
	})
}

// Sync makes everything durable.
func (d *Disk) Sync() {
	for _, r := range d.relinks {
		r.commit()
	}
	d.walk(d.root, "/", map[*inode]bool{}, func(_ string, n *inode) { d.flush(n) })
	d.relinks, d.dirty = nil, 0
}

// walk visits each path, before it reads the entries of a directory there.
func (d *Disk) walk(n *inode, name string, seen map[*inode]bool, visit func(string, *inode)) {
	if visit(name, n); seen[n] {
		return
	}
	seen[n] = true
	for _, child := range slices.Sorted(maps.Keys(n.entries)) {
		d.walk(n.entries[child], path.Join(name, child), seen, visit)
	}
}
