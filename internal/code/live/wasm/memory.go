package wasm

import (
	"sync"

	"github.com/tetratelabs/wazero/experimental"
)

// maxPooled is the capacity that an idle memory keeps: the pages that nearly every instance uses.
// Any instance may get it next, so without a limit every memory would become as large as the largest.
const maxPooled = 64 << 20

// A memoryPool reuses the linear memories of a program's instances, because page faults would
// otherwise dominate the start of an instance. Bytes beyond the length of a memory are zero.
type memoryPool struct {
	lock   sync.Mutex
	free   [][]byte
	closed bool
}

func (p *memoryPool) get() []byte {
	p.lock.Lock()
	defer p.lock.Unlock()
	if len(p.free) == 0 {
		return nil
	}
	data := p.free[len(p.free)-1]
	p.free = p.free[:len(p.free)-1]
	return data
}

func (p *memoryPool) put(data []byte) {
	if cap(data) > maxPooled {
		data = shrinkMemory(data, maxPooled)
	}
	if cap(data) == 0 {
		return
	}
	clear(data)
	p.lock.Lock()
	defer p.lock.Unlock()
	if p.closed {
		freeMemory(data)
	} else {
		p.free = append(p.free, data[:0])
	}
}

// drain frees the idle memories.
func (p *memoryPool) drain() {
	p.lock.Lock()
	defer p.lock.Unlock()
	for _, data := range p.free {
		freeMemory(data)
	}
	p.free = nil
}

// close also frees the memories that are still in use, when they are returned.
func (p *memoryPool) close() {
	p.lock.Lock()
	p.closed = true
	p.lock.Unlock()
	p.drain()
}

// memory is the linear memory of an instance.
type memory struct {
	data []byte
	err  error // why it could not grow
}

func (m *memory) Allocate(_, _ uint64) experimental.LinearMemory { return m }

func (m *memory) Reallocate(size uint64) []byte {
	if size > uint64(cap(m.data)) {
		grown, err := growMemory(m.data, int(size+size/4))
		if err != nil { // the spare capacity only saves time
			grown, err = growMemory(m.data, int(size))
		}
		if err != nil {
			m.err = err
			return nil
		}
		m.data = grown
	}
	m.data = m.data[:size]
	return m.data
}

// Free does nothing, because the kernel reads the mappings of a process after it has ended.
func (m *memory) Free() {}
