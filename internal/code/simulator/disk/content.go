package disk

import "bytes"

// PageSize is the unit in which files take space.
const PageSize = 4096

// content is the data of a file. It is sparse, because servers preallocate large logs.
type content struct {
	size   int64
	extent int64          // at most size; bytes beyond it are zero
	pages  map[int64]page // by index
}

type page struct {
	data     *[PageSize]byte // nil if all are zero
	reserved bool            // by fallocate, so that writes succeed on a full disk
}

type changeKind int

const (
	store    changeKind = iota // data at offset
	truncate                   // set the size to offset
	reserve                    // allocate length bytes at offset, and keep the size
	punch                      // deallocate length bytes at offset, and keep the size
)

// A change is a write or another change of a file's content.
type change struct {
	kind     changeKind
	offset   int64
	length   int64
	data     []byte
	sequence Mark
	// allocates marks a store that grows the file or fills a hole.
	allocates bool
}

func storeAt(offset int64, data []byte) change {
	return change{offset: offset, length: int64(len(data)), data: data}
}

func (w change) end() int64 { return w.offset + w.length }

// pages returns the indices of the first page that a change touches and of the one after its last.
func (w change) pages() (first, limit int64) {
	return w.offset / PageSize, (w.end() + PageSize - 1) / PageSize
}

// slice returns the part of a store between two positions in the file. It may be empty.
func (w change) slice(from, to int64) change {
	from, to = min(max(from, w.offset), w.end()), min(max(to, w.offset), w.end())
	w.data = w.data[from-w.offset : to-w.offset]
	w.offset, w.length = from, to-from
	return w
}

// lacksBlocks reports whether a change is a store that is not a plain overwrite.
func (c *content) lacksBlocks(w change) bool {
	if w.kind != store {
		return false
	}
	for i, limit := w.pages(); i < limit; i++ {
		if c.pages[i].data == nil {
			return true
		}
	}
	return w.end() > c.size
}

func (c *content) apply(w change) {
	if c.pages == nil {
		c.pages = map[int64]page{}
	}
	switch first, limit := w.pages(); w.kind {
	case store:
		for i, rest := first, w.data; i < limit; i++ {
			p := c.pages[i]
			if p.data == nil {
				p.data = new([PageSize]byte)
				c.pages[i] = p
			}
			rest = rest[copy(p.data[max(0, w.offset-i*PageSize):], rest):]
		}
		c.size, c.extent = max(c.size, w.end()), max(c.extent, w.end())
	case truncate:
		if w.offset <= c.size {
			c.deallocate(w.offset, MaxSize)
		}
		c.size, c.extent = w.offset, min(c.extent, w.offset)
	case reserve:
		for i := first; i < limit; i++ {
			c.pages[i] = page{c.pages[i].data, true}
		}
	case punch:
		c.deallocate(w.offset, w.end())
	}
}

func (c *content) deallocate(from, to int64) {
	for i, p := range c.pages {
		start, end := max(from-i*PageSize, 0), min(to-i*PageSize, PageSize)
		if start == 0 && end == PageSize {
			delete(c.pages, i)
		} else if start < end && p.data != nil {
			clear(p.data[start:end])
		}
	}
}

// read returns how many bytes the content has at an offset, up to the length of the buffer.
func (c *content) read(buffer []byte, offset int64) int {
	buffer = buffer[:max(0, min(int64(len(buffer)), c.size-offset))]
	for rest := buffer; len(rest) > 0; {
		start := int(offset % PageSize)
		n := min(len(rest), PageSize-start)
		if p := c.pages[offset/PageSize]; p.data != nil {
			copy(rest, p.data[start:])
		} else {
			clear(rest[:n])
		}
		rest, offset = rest[n:], offset+int64(n)
	}
	return len(buffer)
}

// prefix returns at most limit bytes from the start.
func (c *content) prefix(limit int64) []byte {
	data := make([]byte, min(c.size, limit))
	c.read(data, 0)
	return data
}

func (c *content) clone() content {
	pages := make(map[int64]page, len(c.pages))
	for i, p := range c.pages {
		if p.data != nil {
			p.data = (*[PageSize]byte)(bytes.Clone(p.data[:]))
		}
		pages[i] = p
	}
	return content{c.size, c.extent, pages}
}
