package wasm

import (
	"cmp"
	"slices"
)

// blockingForever names the functions of os/signal that spin on wasip1, where no signal arrives.
var blockingForever = []string{"os_signal.loop", "os_signal.signalWaitUntilIdle"}

// emptyFunction returns at once in Go's calling convention: it pops the return address from the
// stack, whose pointer is global 0.
var emptyFunction = []byte{0, opGlobalGet, 0, opI32Const, 8, opI32Add, opGlobalSet, 0, opI32Const, 0, opEnd}

// functionsNamed returns the indices of the functions that have one of the names.
func functionsNamed(module []byte, wanted []string) (indices []uint64) {
	const functionNames = 1
	for r := findCustom(module, "name"); r.more(); {
		if id, names := r.byte(), r.block(); id == functionNames {
			for names.number(); names.more(); {
				if index := names.number(); slices.Contains(wanted, string(names.block().data)) {
					indices = append(indices, index)
				}
			}
		}
	}
	return indices
}

// mergeData joins neighbouring data segments. Go's linker emits up to 100,000 of them to omit zeros,
// and each costs time at every instantiation. A section of another form is returned unchanged.
func mergeData(section []byte) []byte {
	const maxGap = 4096
	type segment struct {
		offset uint64
		data   []byte
	}
	var segments, merged []segment
	r := &reader{section, new(error)}
	for r.number(); r.more(); {
		memory, op, offset, last := r.byte(), r.byte(), r.signed(), r.byte()
		data := r.block().data
		if memory != 0 || op != opI32Const || last != opEnd || offset < 0 || *r.err != nil {
			return section
		}
		segments = append(segments, segment{uint64(offset), data})
	}
	slices.SortFunc(segments, func(a, b segment) int { return cmp.Compare(a.offset, b.offset) })
	var end uint64
	for _, next := range segments {
		if next.offset < end { // their order matters
			return section
		}
		if merged == nil || next.offset-end > maxGap {
			merged, end = append(merged, segment{offset: next.offset}), next.offset
		}
		s := &merged[len(merged)-1]
		s.data = append(append(s.data, make([]byte, next.offset-end)...), next.data...)
		end = s.offset + uint64(len(s.data))
	}
	out := leb(uint64(len(merged)))
	for _, s := range merged {
		offset := leb(s.offset)
		if last := &offset[len(offset)-1]; *last&0x40 != 0 { // it would read as negative
			*last |= 0x80
			offset = append(offset, 0)
		}
		out = append(out, slices.Concat([]byte{0, opI32Const}, offset, []byte{opEnd}, sized(s.data))...)
	}
	return out
}

// signed reads a LEB128 number, and returns -1 for any negative one.
func (r *reader) signed() int64 {
	start := r.data
	n := r.number()
	if size := len(start) - len(r.data); size == 0 || start[size-1]&0x40 != 0 {
		return -1
	}
	return int64(n)
}
