package kernel

import (
	"bytes"
	"fmt"
	"slices"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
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

const (
	protectionWrite = 2
	maxMapping      = 1 << 47 // the address space of a process
)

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
	data, start := m.window(from, min(to, max(m.inode.Extent(), m.offset+m.used)))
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
		m.checkBacking()
	}
}

// checkBacking reports a mapping that lacks the memory for a part of its file.
func (m *mapping) checkBacking() {
	if m.backed < m.length && m.inode.Size() > m.offset+m.backed {
		m.kernel.Unsupported(fmt.Sprintf("access to a mapped file beyond its first %d MiB", m.backed>>20))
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
	const shared, fixed, anonymous = 1, 0x10, 0x20
	flags := a.int(3)
	require(a[1] > 0 && flags&3 != 0 && a[5]%disk.PageSize == 0 && int64(a[5]) >= 0, errno.EINVAL)
	require(a[1] < maxMapping, errno.ENOMEM)
	if flags&fixed != 0 {
		return k.unsupported("mmap with MAP_FIXED", errno.EINVAL)
	}
	m := &mapping{
		kernel: k, length: roundUp(int64(a[1])), offset: int64(a[5]),
		writable: a[2]&protectionWrite != 0, shared: flags&shared != 0, mayWrite: true,
	}
	if flags&anonymous == 0 {
		f := k.file(a.int(4), errno.ENODEV)
		m.inode, m.mayWrite = f.inode, f.description.writable() || !m.shared
		require(f.description.readable() && (m.mayWrite || !m.writable), errno.EACCES)
		require(m.inode.Mode.IsRegular(), errno.ENODEV)
	}
	m.backed = m.demand()
	return k.allocate(m, func() result { return k.establish(m) })
}

// demand returns how much memory a mapping should have.
func (m *mapping) demand() int64 {
	if m.inode == nil {
		return m.length
	}
	return min(m.length, max(disk.Capacity, roundUp(m.inode.Size())))
}

// allocate finds the memory of a mapping, and then continues the call.
func (k *Kernel) allocate(m *mapping, then func() result) result {
	if k.reuse(m) {
		return then()
	}
	return result{m.backed, wasm.Allocate, func(address int64) result {
		switch {
		case address != 0:
			m.address = uint64(address)
			return then()
		case m.inode != nil && m.backed > disk.Capacity && m.inode.Extent() <= m.offset+disk.Capacity:
			// A log that fills a huge sparse file from its start runs out of disk space first.
			m.backed = disk.Capacity
			return k.allocate(m, then)
		}
		return k.unsupported("mapping more than the memory limit of 2 GiB", errno.ENOMEM)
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
		m.checkBacking()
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

func (k *Kernel) munmap(a args) result {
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
	k.retire(m)
	return value(0)
}

// retire fills the memory of a former mapping with a pattern, so that a later read does not find
// the old data.
func (k *Kernel) retire(m *mapping) {
	const poison = 0xdb
	if m.inode == nil {
		m.used = m.backed
	} else if !m.tracksFile() { // its stores have not been collected
		m.used = min(m.backed, max(m.used, roundUp(m.inode.Size())))
	}
	data := m.bytes()[:m.used]
	for i := range data {
		data[i] = poison
	}
	k.unmapped = append(k.unmapped, m)
}

// mremap replaces a mapping by one of another length, in the same memory if that suffices.
func (k *Kernel) mremap(a args) result {
	const mayMove = 1
	old := k.region(a[0])
	require(old != nil, errno.EFAULT)
	require(a[2] > 0 && a[2] < maxMapping, errno.EINVAL)
	if !old.isWhole(a) || a.int(3)&^mayMove != 0 {
		return k.unsupported("mremap of a part of a mapping, or to a fixed address", errno.EINVAL)
	}
	m := new(*old)
	m.length = roundUp(int64(a[2]))
	if m.demand() <= old.backed || m.length <= old.length {
		return k.replace(old, m)
	}
	require(a.int(3) == mayMove, errno.ENOMEM)
	m.backed, m.used = m.demand(), 0
	return k.allocate(m, func() result {
		defer k.retire(old)
		return k.replace(old, m)
	})
}

func (k *Kernel) replace(old, m *mapping) result {
	var private []byte // the stores that no file has
	if !old.tracksFile() {
		private = slices.Clone(old.bytes()[:min(old.backed, old.length, m.length)])
		old.used = max(old.used, min(old.backed, old.length))
	}
	if m.inode != nil {
		k.disk.Open(m.inode) // it may have no name
		defer k.disk.Close(m.inode)
	}
	k.unmap(old)
	if m.address == old.address {
		clear(old.bytes()[:old.used])
		m.used = 0
	}
	r := k.establish(m)
	copy(m.bytes(), private)
	return r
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
	case a.int(2) == remove || (a.int(2) == discard && m == nil):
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
