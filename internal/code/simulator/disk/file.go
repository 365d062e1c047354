package disk

import (
	"slices"

	"molly/internal/code/simulator/errno"
)

// Number returns the inode number.
func (n *Inode) Number() uint64 { return n.number }

// Links returns the number of the inode's names.
func (n *Inode) Links() int { return n.links }

// Size returns the length of a file.
func (n *Inode) Size() int64 { return n.data.size }

// Extent returns a position from which on a file has only zeros.
func (n *Inode) Extent() int64 { return n.data.extent }

// Allocated returns the bytes of a file's pages.
func (n *Inode) Allocated() int64 { return int64(len(n.data.pages)) * PageSize }

// Read returns the number of bytes that it has read at an offset.
func (n *Inode) Read(buffer []byte, offset int64) int { return n.data.read(buffer, offset) }

// Open keeps an inode alive without a name, until Close.
func (d *Disk) Open(n *Inode) { n.open++ }

// Close undoes one Open.
func (d *Disk) Close(n *Inode) {
	n.open--
	d.release(n)
}

// tryChange applies a change or returns its error, and reports nothing.
func (d *Disk) tryChange(n *Inode, w change) errno.Errno {
	switch {
	case w.offset < 0 || w.length < 0:
		return errno.EINVAL
	case w.length > MaxSize || w.offset > MaxSize-w.length:
		return errno.EFBIG
	case !d.change(n, w):
		return errno.ENOSPC
	}
	return 0
}

func (d *Disk) checkedChange(n *Inode, w change) errno.Errno {
	err := d.tryChange(n, w)
	if err == errno.ENOSPC {
		d.reportRefusedChange(n, w)
	}
	return err
}

// Write stores data at an offset.
func (d *Disk) Write(n *Inode, data []byte, offset int64) errno.Errno {
	if len(data) == 0 {
		return 0
	}
	return d.checkedChange(n, storeAt(offset, slices.Clone(data)))
}

// WriteSome is Write, but stores the start of the data if only that fits, as in write(2).
func (d *Disk) WriteSome(n *Inode, data []byte, offset int64) (int, errno.Errno) {
	var err errno.Errno
	w := storeAt(offset, slices.Clone(data))
	if len(data) > 0 {
		err = d.tryChange(n, w)
	}
	if err == 0 {
		n.cutShort = false
		return len(data), 0
	}
	if err != errno.ENOSPC {
		return 0, err
	}
	var length int64
	if !d.Lenient {
		length = d.fit(n, w)
	}
	if length == 0 {
		d.reportRefusedChange(n, w)
		return 0, err
	}
	n.cutShort = true
	d.force(n, storeAt(offset, w.data[:length]))
	d.reportShortWrite(n, w, length)
	return int(length), 0
}

// fit returns how many bytes the disk takes of a store that it has refused.
func (d *Disk) fit(n *Inode, w change) int64 {
	free := d.Free()
	for i, limit := w.pages(); i < limit; i++ {
		if _, allocated := n.data.pages[i]; !allocated {
			free -= PageSize
		}
		if free < 0 {
			return max(0, i*PageSize-w.offset)
		}
	}
	// The store stands for the append that would cross a page; see demand. Records of some sizes
	// never do, or only at a sector.
	if n.cutShort || PageSize%w.length == 0 || w.length%sectorSize == 0 {
		return 0
	}
	return w.length / 2
}

// WriteBack stores data that a process has written to a mapping. That cannot fail any more.
func (d *Disk) WriteBack(n *Inode, data []byte, offset int64) {
	d.force(n, storeAt(offset, slices.Clone(data)))
}

// Truncate sets the size of a file.
func (d *Disk) Truncate(n *Inode, size int64) errno.Errno {
	return d.checkedChange(n, change{kind: truncate, offset: size})
}

// Reserve allocates a range without changing the size.
func (d *Disk) Reserve(n *Inode, offset, length int64) errno.Errno {
	return d.checkedChange(n, change{kind: reserve, offset: offset, length: length})
}

// Punch turns a range into a hole without changing the size.
func (d *Disk) Punch(n *Inode, offset, length int64) errno.Errno {
	return d.checkedChange(n, change{kind: punch, offset: offset, length: length})
}
