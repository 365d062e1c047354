package wasm

import (
	"sync"

	"github.com/tetratelabs/wazero/experimental"
)

// A memoryPool reuses the linear memories of a program's instances, because page faults would
// otherwise dominate the start of an instance. Bytes beyond the length of a memory are zero.
type memoryPool struct{ sync.Pool }

type memory struct {
	pool *memoryPool
	data []byte
}

func (p *memoryPool) Allocate(_, _ uint64) experimental.LinearMemory {
	if m, ok := p.Get().(*memory); ok {
		return m
	}
	return &memory{pool: p}
}

func (m *memory) Reallocate(size uint64) []byte {
	if size > uint64(cap(m.data)) {
		m.data = append(make([]byte, 0, size+size/4), m.data...)
	}
	m.data = m.data[:size]
	return m.data
}

func (m *memory) Free() {
	clear(m.data)
	m.data = m.data[:0]
	m.pool.Put(m)
}
