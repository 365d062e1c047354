package kernel

import (
	"bytes"
	"fmt"
	"slices"

	"molly/internal/live"
	"molly/internal/live/sim/disk"
	"molly/internal/live/sim/errno"
	"molly/internal/live/wasm"
)

// WebAssembly has no page tables, so a mapping is a copy of its file. Every change of the file is
// copied to it. Stores to it are found by comparison, before anything can observe or overwrite them.
type mapping struct {
	kernel  *Kernel
	address uint64
	length  int64 // as requested
	// backed is how many bytes of memory the mapping has. It is less than length for a large mapping
	// of a small file: no program may touch the rest, and etcd would not fit otherwise.
	backed int64
	used   int64 // bytes of the memory that may be nonzero

	inode            *disk.Inode // nil if anonymous
	offset           int64
	writable, shared bool
	mayWrite         bool // the file was open for writing
}

const protectionWrite = 2

func roundUp(size int64) int64 { return (size + disk.PageSize - 1) &^ (disk.PageSize - 1) }

func (m *mapping) bytes() []byte { return m.kernel.guest.Memory()[m.address:][:m.backed] }

// tracksFile reports whether the mapping shows later changes of a file.
func (m *mapping) tracksFile() bool { return m.inode != nil && (m.shared || !m.writable) }

// window returns the memory for a range of the file, and the position in the file at which it starts.
func (m *mapping) window(from, to int64) ([]byte, int64) {
	limit := m.offset + min(m.backed, m.length)
	from = min(max(from, m.offset), limit)
	to = min(max(to, from), limit)
	return m.bytes()[from-m.offset : to-m.offset], from
}

// refresh copies a range of the file to the mapping.
func (m *mapping) refresh(from, to int64) {
	data, start := m.window(from, min(to, max(m.inode.Size(), m.offset+m.used)))
	clear(data[m.inode.Read(data, start):])
	if len(data) > 0 {
		m.used = max(m.used, start-m.offset+int64(len(data)))
	}
}

// differences visits the pages in a range of the file in which the mapping has other data.
func (m *mapping) differences(from, to int64, visit func(page []byte, offset int64)) {
	var stored [disk.PageSize]byte
	data, offset := m.window(from&^(disk.PageSize-1), min(roundUp(min(to, disk.MaxSize)), m.inode.Size()))
	for page := range slices.Chunk(data, disk.PageSize) {
		if !bytes.Equal(page, stored[:m.inode.Read(stored[:len(page)], offset)]) {
			visit(page, offset)
		}
		offset += disk.PageSize
	}
}

// collect turns the stores to the shared mappings of a file into unsynced writes.
func (h *Host) collect(n *disk.Inode, from, to int64) {
	for _, m := range h.mappings[n] {
		if !m.writable {
			continue
		}
		m.differences(from, to, func(page []byte, offset int64) {
			h.disk.WriteBack(n, page, offset)
			m.used = max(m.used, offset-m.offset+int64(len(page)))
			for _, other := range h.mappings[n] {
				other.refresh(offset, offset+int64(len(page)))
			}
		})
	}
}

func (h *Host) collectAll() {
	for _, k := range h.processes {
		for _, m := range k.regions {
			h.collect(m.inode, 0, disk.MaxSize)
		}
	}
}

// modify applies a change to a range of a file, and to its mappings.
func (k *Kernel) modify(n *disk.Inode, from, to int64, change func() errno.Errno) {
	k.collect(n, from, to)
	check(change())
	for _, m := range k.mappings[n] {
		m.refresh(from, to)
		if m.backed < m.length && n.Size() > m.offset+m.backed {
			k.Unsupported(fmt.Sprintf("growing a mapped file beyond %d MiB", m.backed>>20))
		}
	}
}

// audit looks for stores that Linux would have answered with a signal.
func (m *mapping) audit() {
	const margin = 16 * disk.PageSize // how far it looks beyond the end of the file
	k := m.kernel
	if !m.tracksFile() || k.fault != "" {
		return
	}
	end := roundUp(m.inode.Size())
	beyond, start := m.window(end, end+margin)
	if i := slices.IndexFunc(beyond, func(b byte) bool { return b != 0 }); i >= 0 {
		k.fault = fmt.Sprintf("SIGBUS: it wrote to a mapping at offset %d, beyond the end of the file", start+int64(i))
	}
	if !m.writable {
		m.differences(0, disk.MaxSize, func(_ []byte, offset int64) {
			k.fault = fmt.Sprintf("SIGSEGV: it wrote to a read-only mapping, in the page at offset %d", offset)
		})
	}
}

// Fault describes an access to a mapping that would have killed the process on Linux, or is "".
func (k *Kernel) Fault() string {
	for _, m := range k.regions {
		m.audit()
	}
	return k.fault
}

func (k *Kernel) mmap(a args) result {
	const shared, fixed, anonymous, maxLength = 1, 0x10, 0x20, 1 << 47
	flags := a.int(3)
	require(a[1] > 0 && flags&3 != 0 && a[5]%disk.PageSize == 0 && int64(a[5]) >= 0, errno.EINVAL)
	require(a[1] < maxLength, errno.ENOMEM)
	if flags&fixed != 0 {
		return k.unsupported("mmap with MAP_FIXED", errno.EINVAL)
	}
	m := &mapping{
		kernel: k, length: roundUp(int64(a[1])), offset: int64(a[5]),
		writable: a[2]&protectionWrite != 0, shared: flags&shared != 0, mayWrite: true,
	}
	m.backed = m.length
	if flags&anonymous == 0 {
		f := k.file(a.int(4), errno.ENODEV)
		m.inode, m.mayWrite = f.inode, f.description.writable() || !m.shared
		require(f.description.readable() && (m.mayWrite || !m.writable), errno.EACCES)
		require(m.inode.Mode.IsRegular(), errno.ENODEV)
		m.backed = min(m.length, max(disk.Capacity, roundUp(m.inode.Size())))
	}
	if k.reuse(m) {
		return k.establish(m)
	}
	return result{m.backed, wasm.Allocate, func(address int64) result {
		if address == 0 {
			return k.unsupported("mapping more than the memory limit of 2 GiB", errno.ENOMEM)
		}
		m.address = uint64(address)
		return k.establish(m)
	}}
}

// reuse gives a mapping the memory of an earlier one. The latest small ones stay poisoned.
func (k *Kernel) reuse(m *mapping) bool {
	const quarantine, small = 4, 4 << 20
	for i, old := range k.unmapped {
		available := old.backed > small || i < len(k.unmapped)-quarantine
		if available && m.backed <= old.backed && old.backed <= 2*m.backed {
			clear(old.bytes()[:old.used])
			m.address, m.backed = old.address, old.backed
			k.unmapped = slices.Delete(k.unmapped, i, i+1)
			return true
		}
	}
	return false
}

func (k *Kernel) establish(m *mapping) result {
	k.regions = append(k.regions, m)
	if m.inode != nil {
		k.disk.Open(m.inode)
		k.collect(m.inode, 0, disk.MaxSize)
		m.refresh(0, disk.MaxSize)
	}
	k.track(m)
	return value(m.address)
}

// track brings the host's list of mappings up to date with one mapping.
func (k *Kernel) track(m *mapping) {
	others := slices.DeleteFunc(k.mappings[m.inode], func(other *mapping) bool { return other == m })
	if m.tracksFile() && slices.Contains(k.regions, m) {
		for _, other := range others {
			overlap := m.offset < other.offset+other.length && other.offset < m.offset+m.length
			if overlap && (m.writable || other.writable) {
				k.Unsupported("two mappings of the same pages if one is writable")
			}
		}
		others = append(others, m)
	}
	k.mappings[m.inode] = others
	if len(others) == 0 {
		delete(k.mappings, m.inode)
	}
}

func (k *Kernel) unmap(m *mapping) {
	m.audit()
	k.collect(m.inode, 0, disk.MaxSize)
	k.regions = slices.DeleteFunc(k.regions, func(other *mapping) bool { return other == m })
	k.track(m)
	if m.inode != nil {
		k.disk.Close(m.inode)
	}
}

// region returns the mapping that has a page, or nil.
func (k *Kernel) region(address uint64) *mapping {
	require(address%disk.PageSize == 0, errno.EINVAL)
	for _, m := range k.regions {
		if m.address <= address && address < m.address+uint64(m.backed) {
			return m
		}
	}
	return nil
}

func (m *mapping) isWhole(a args) bool { return a[0] == m.address && roundUp(int64(a[1])) >= m.length }

// munmap fills the memory with a pattern, so that a later read does not find the old data.
func (k *Kernel) munmap(a args) result {
	const poison = 0xdb
	m := k.region(a[0])
	switch {
	case m == nil:
		return value(0)
	case !m.isWhole(a) && m.inode == nil: // allocators trim their regions
		return value(0)
	case !m.isWhole(a):
		return k.unsupported("munmap of a part of a file mapping", errno.EINVAL)
	}
	k.unmap(m)
	if m.inode == nil {
		m.used = m.backed
	} else if m.writable {
		m.used = min(m.backed, max(m.used, roundUp(m.inode.Size())))
	}
	data := m.bytes()[:m.used]
	for i := range data {
		data[i] = poison
	}
	k.unmapped = append(k.unmapped, m)
	return value(0)
}

func (k *Kernel) mprotect(a args) result {
	m, writable := k.region(a[0]), a[2]&protectionWrite != 0
	if m == nil || m.inode == nil || !m.isWhole(a) || !m.shared {
		return k.unsupported("mprotect of anything but a whole shared file mapping", errno.ENOSYS)
	}
	require(m.mayWrite || !writable, errno.EACCES)
	m.audit()
	k.collect(m.inode, 0, disk.MaxSize)
	m.writable = writable
	k.track(m)
	return value(0)
}

func (k *Kernel) msync(a args) result {
	const synchronous = 4
	m := k.region(a[0])
	require(m != nil, errno.ENOMEM)
	if m.inode == nil || !m.shared {
		return value(0)
	}
	k.beforeDisk(live.DiskWrite)
	from := m.offset + int64(a[0]-m.address)
	to := from + int64(min(a[1], uint64(m.length)))
	k.collect(m.inode, from, to)
	if a[2]&synchronous == 0 {
		return value(0)
	}
	return k.synchronize(0, func(begun disk.Mark) { k.disk.SyncRange(m.inode, begun, disk.DataOnly, from, to) })
}

func (k *Kernel) madvise(a args) result {
	const discard, remove = 4, 9
	m := k.region(a[0])
	switch {
	case a.int(2) == remove || a.int(2) == discard && m == nil:
		return k.unsupported(fmt.Sprint("madvise ", a.int(2), " for this memory"), errno.EINVAL)
	case a.int(2) == discard && !m.shared:
		data := m.bytes()[a[0]-m.address:]
		data = data[:min(int64(len(data)), roundUp(int64(min(a[1], uint64(m.length)))))]
		clear(data)
		if m.inode != nil {
			m.inode.Read(data, m.offset+int64(a[0]-m.address))
		}
	}
	return value(0) // other advice affects only performance
}
