package disk

import (
	"fmt"
	"path"
)

// pathOf returns a path of an inode, for a report.
func (d *Disk) pathOf(n *Inode) string {
	found := "a deleted file"
	d.walk(d.root, "/", map[*Inode]bool{}, func(name string, file *Inode) {
		if file == n {
			found = name
		}
	})
	return found
}

func (d *Disk) reportShortWrite(n *Inode, w change, written int64) {
	if d.OnFailedWrite != nil {
		d.OnFailedWrite(fmt.Sprintf("had a short write to %s (%d of %d bytes from offset %d)",
			d.pathOf(n), written, w.length, w.offset))
	}
}

func (d *Disk) reportRefusedChange(n *Inode, w change) {
	d.reportRefusal(n, func(name string) string {
		switch w.kind {
		case store:
			return fmt.Sprintf("write to %s (%d bytes from offset %d)", name, w.length, w.offset)
		case truncate:
			return fmt.Sprintf("extend %s to %d bytes", name, w.offset)
		}
		return fmt.Sprintf("allocate %d bytes of %s from offset %d", w.length, name, w.offset)
	})
}

func (d *Disk) reportRefusedEntry(e Entry) {
	d.reportRefusal(e.dir, func(dir string) string { return "create " + path.Join(dir, e.name) })
}

// reportRefusal reports the first of consecutive refusals at an inode. action gets its path.
func (d *Disk) reportRefusal(n *Inode, action func(name string) string) {
	if d.OnFailedWrite != nil && !n.refused {
		d.OnFailedWrite("could not " + action(d.pathOf(n)) + ": the disk is full")
	}
	n.refused = true
}
