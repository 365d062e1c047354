package disk

import "slices"

// Mark returns the current position. A sync that begins now covers the changes up to it, and not
// those that other threads make while it runs.
func (d *Disk) Mark() Mark { return d.sequence }

// UnsyncedSince reports whether a change after a mark is not yet durable.
func (d *Disk) UnsyncedSince(mark Mark) bool {
	found := len(d.relinks) > 0 && d.relinks[len(d.relinks)-1].sequence > mark
	d.walk(d.root, "/", map[*Inode]bool{}, func(_ string, n *Inode) {
		found = found || (len(n.writes) > 0 && n.writes[len(n.writes)-1].sequence > mark)
	})
	return found
}

// A Scope is the metadata that a sync covers.
type Scope int

// The scopes.
const (
	Everything Scope = iota // as for fsync and O_SYNC
	DataOnly                // what is needed to read the data, as for fdatasync, O_DSYNC and msync
)

// SyncFile completes an fsync or fdatasync that began at a mark.
func (d *Disk) SyncFile(n *Inode, begun Mark, scope Scope) {
	d.commitRelinks(n, d.journalMark(n, begun, scope))
	d.flush(n, begun)
}

// journalMark returns how far a sync commits the journal. It follows fs/ext4/fsync.c, which waits
// only for the transaction that has last changed the inode.
func (d *Disk) journalMark(n *Inode, begun Mark, scope Scope) Mark {
	// Blocks are allocated when the sync writes them, in the newest transaction.
	allocates := func(w change) bool { return w.allocates && w.sequence <= begun }
	switch {
	case d.Lenient || n.Mode.IsDir() || slices.ContainsFunc(n.writes, allocates):
		return begun
	case scope == DataOnly:
		return min(begun, n.reshaped)
	}
	return min(begun, n.changed)
}

// SyncRange completes a sync of the pages between two positions, as for msync or a write with O_SYNC.
func (d *Disk) SyncRange(n *Inode, begun Mark, scope Scope, from, to int64) {
	d.commitRelinks(n, d.journalMark(n, begun, scope))
	from, to = from/PageSize*PageSize, (to+PageSize-1)/PageSize*PageSize
	for _, w := range slices.Backward(n.writes) {
		if w.sequence <= begun && w.kind != store { // the journal orders these
			d.flush(n, w.sequence)
			break
		}
	}
	var pending []change
	for _, w := range n.writes {
		if w.sequence > begun || w.end() <= from || to <= w.offset {
			pending = append(pending, w)
			continue
		}
		synced := w.slice(from, to)
		n.durableData.apply(synced)
		d.dirty = max(0, d.dirty-len(synced.data)-sectorSize)
		for _, rest := range []change{w.slice(0, from), w.slice(to, MaxSize)} {
			if rest.length > 0 {
				pending = append(pending, rest)
			}
		}
	}
	n.writes = pending
}

// SyncAll completes a sync of the whole disk that began at a mark.
func (d *Disk) SyncAll(begun Mark) {
	for len(d.relinks) > 0 && d.relinks[0].sequence <= begun {
		d.relinks[0].commit()
		d.relinks = d.relinks[1:]
	}
	d.walk(d.root, "/", map[*Inode]bool{}, func(_ string, n *Inode) { d.flush(n, begun) })
}

// Sync makes everything durable.
func (d *Disk) Sync() {
	d.SyncAll(d.sequence)
	d.dirty = 0
}

// flush makes the changes of a file durable, up to a mark.
func (d *Disk) flush(n *Inode, mark Mark) {
	for len(n.writes) > 0 && n.writes[0].sequence <= mark {
		w := n.writes[0]
		n.durableData.apply(w)
		d.dirty = max(0, d.dirty-len(w.data)-sectorSize)
		n.writes = n.writes[1:]
	}
}

// commitRelinks makes the changes of directories durable that a sync of an inode covers.
func (d *Disk) commitRelinks(n *Inode, mark Mark) {
	d.relinks = slices.DeleteFunc(d.relinks, func(r relink) bool {
		inside := slices.ContainsFunc(r.entries, func(e Entry) bool { return e.dir == n })
		synced := r.sequence <= mark && (inside || !d.Strict)
		if synced {
			r.commit()
		}
		return synced
	})
}

func (r relink) commit() {
	for _, e := range r.entries {
		e.applyTo(e.dir.durableEntries)
	}
}
