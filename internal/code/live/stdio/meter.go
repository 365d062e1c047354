package stdio

import (
	"io"
	"slices"
	"sync/atomic"

	"molly/internal/code/live/child"
)

// A meter counts the bytes that pass through a pipe.
type meter struct {
	pipe    io.Writer
	written atomic.Int64
}

func (m *meter) Write(data []byte) (n int, err error) {
	// A larger write to a full pipe would hide the reader's progress until it returns.
	const atomicWrite = 4096
	for chunk := range slices.Chunk(data, atomicWrite) {
		size, err := m.pipe.Write(chunk)
		m.written.Add(int64(size))
		n += size
		if err != nil {
			return n, err
		}
	}
	return n, nil
}

// Consumed implements live.InputMeter.
func (b *Backend) Consumed(i int) int64 {
	m := b.nodes[i].meter
	if m == nil {
		return 0
	}
	unread, known := child.Unread(m.pipe)
	if !known {
		return 0
	}
	return m.written.Load() - int64(unread)
}
