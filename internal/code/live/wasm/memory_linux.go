package wasm

import (
	"errors"
	"sync"

	"golang.org/x/sys/unix"

	"molly/internal/base/memlimit"
)

// heapReserve is the address space that memories leave to Molly's own heap. A memory that cannot grow
// ends one run, but a heap that cannot grow ends the process, without a report.
const heapReserve = 128 << 20

var errAddressSpace = errors.New("raise the limit on address space (ulimit -v or -d)")

// growing keeps concurrent runs from counting on the same free address space.
var growing sync.Mutex

// growMemory raises the capacity of a memory without touching its pages. Most of a large file
// mapping is never used, and so costs nothing.
func growMemory(data []byte, capacity int) (grown []byte, err error) {
	const hugePage = 2 << 20
	capacity = (capacity + hugePage - 1) &^ (hugePage - 1)
	growing.Lock()
	defer growing.Unlock()
	if free, limited := memlimit.Unmapped(); limited && free < int64(capacity-cap(data))+heapReserve {
		return nil, errAddressSpace
	}
	if cap(data) == 0 {
		grown, err = unix.Mmap(-1, 0, capacity, unix.PROT_READ|unix.PROT_WRITE,
			unix.MAP_PRIVATE|unix.MAP_ANON|unix.MAP_NORESERVE)
	} else {
		grown, err = unix.Mremap(data[:cap(data)], capacity, unix.MREMAP_MAYMOVE)
	}
	if err != nil {
		return nil, err
	}
	_ = unix.Madvise(grown, unix.MADV_HUGEPAGE) // it saves page faults, if the system allows it
	return grown[:len(data)], nil
}

// shrinkMemory lowers the capacity of a memory, and returns the rest to the system. It may free all.
func shrinkMemory(data []byte, capacity int) []byte {
	shrunk, err := unix.Mremap(data[:cap(data)], capacity, 0)
	if err != nil {
		freeMemory(data)
		return nil
	}
	return shrunk[:min(len(data), capacity)]
}

func freeMemory(data []byte) {
	_ = unix.Munmap(data[:cap(data)]) // it fails only for an empty memory
}
