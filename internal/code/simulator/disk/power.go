package disk

import (
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"path"
	"slices"

	"molly/internal/base/numeral"
)

// PowerFail discards a random part of the changes that are not durable, and describes the losses.
// No file may be open.
func (d *Disk) PowerFail(seed uint64) (losses []string) {
	// Each file has its own generator, so that its fate survives minimization.
	random := func(name string) *rand.Rand {
		return rand.New(rand.NewPCG(seed, uint64(crc32.ChecksumIEEE([]byte(name)))))
	}
	before, after := map[string]*Inode{}, map[string]*Inode{}
	d.walk(d.root, "/", map[*Inode]bool{}, func(name string, n *Inode) { before[name] = n })
	for _, r := range d.relinks[:surviving(len(d.relinks), random("/"))] {
		r.commit()
	}
	d.walk(d.root, "/", map[*Inode]bool{}, func(name string, n *Inode) {
		if lost, torn := d.tear(n, random(name)); len(lost) > 0 {
			losses = append(losses, d.describeLoss(name, lost, torn))
		}
		n.entries, n.data, n.links = maps.Clone(n.durableEntries), n.durableData.clone(), 0
		after[name] = n
	})
	d.relinks, d.used, d.dirty = nil, 0, 0
	for name, n := range after {
		n.links++
		if n.links == 1 && name != "/" {
			d.used += inodeSize + d.usage(n)
		}
	}
	return append(losses, d.describeEntries(before, after)...)
}

// surviving returns how many of n ordered changes reach the disk. Half of the time, none do.
func surviving(n int, random *rand.Rand) int { return random.IntN(2) * random.IntN(n+1) }

// tear applies some unsynced writes of a file and returns the others. If the first of those is torn,
// it also returns how many of its bytes survive.
func (d *Disk) tear(n *Inode, random *rand.Rand) (lost []change, torn int) {
	kept, reordered := surviving(len(n.writes), random), d.Strict && random.IntN(4) == 0
	for i, w := range n.writes {
		if i < kept || (reordered && random.IntN(2) == 0) {
			n.durableData.apply(w)
			continue
		}
		first, last := w.offset/sectorSize, (w.offset+int64(len(w.data))-1)/sectorSize
		if i == kept && first < last && random.IntN(2) == 0 {
			torn = int((first+1+int64(random.IntN(int(last-first))))*sectorSize - w.offset)
			n.durableData.apply(storeAt(w.offset, w.data[:torn]))
		}
		lost = append(lost, w)
	}
	n.writes = nil
	return lost, torn
}

// describeData gives the size of some data, and the last values of the workload in it.
func (d *Disk) describeData(size int, data []byte, position string) string {
	const maxValues = 5
	text := numeral.Count(size, "byte") + position
	if d.ValuesIn == nil {
		return text
	}
	values := d.ValuesIn(data)
	if len(values) > 0 {
		text += ", with"
	}
	if len(values) > maxValues {
		text, values = text+" …", values[len(values)-maxValues:]
	}
	for _, value := range values {
		text += fmt.Sprint(" ", value)
	}
	return text
}

func (d *Disk) describeLoss(name string, lost []change, torn int) string {
	var data []byte
	for _, w := range lost {
		data = append(data, w.data...)
	}
	if len(data) == 0 {
		return fmt.Sprintf("lost %s to the size or allocation of %s", numeral.Count(len(lost), "unsynced change"), name)
	}
	first := lost[slices.IndexFunc(lost, func(w change) bool { return w.kind == store })]
	details := d.describeData(len(data), data, fmt.Sprint(" from offset ", first.offset))
	if torn > 0 {
		details += fmt.Sprintf("; the first is torn after %d of %d bytes", torn, len(lost[0].data))
	}
	return fmt.Sprintf("lost %s to %s (%s)", numeral.Count(len(lost), "unsynced write"), name, details)
}

// describeEntries lists the outermost paths that name another file than before.
func (d *Disk) describeEntries(before, after map[string]*Inode) (losses []string) {
	all := maps.Clone(before)
	maps.Copy(all, after)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		change := "replacement"
		if before[name] == nil {
			change = "removal"
		} else if after[name] == nil {
			change = "creation"
		}
		if parent := path.Dir(name); before[name] != after[name] && before[parent] == after[parent] {
			text := "lost the unsynced " + change + " of " + name
			if n := before[name]; n != nil && n.Size() > 0 {
				text += " (" + d.describeData(int(n.Size()), n.data.prefix(Capacity), "") + ")"
			}
			losses = append(losses, text)
		}
	}
	return losses
}
