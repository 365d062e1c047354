package wasm

import (
	"bytes"
	"slices"
)

// threadJumps makes the forward jumps of a function direct. Go compiles a function to
//
//	loop; block; …; block; local.get 0; br_table …; end; CODE; end; CODE; …
//
// and each jump to "i32.const N; local.set 0; br LOOP". wazero makes that an indirect branch, which
// is slow. If block N is still open, leaving it has the same effect. Other code is not changed.
func threadJumps(r *reader) *reader {
	var (
		out    []byte
		recent [2][]byte // the previous two instructions
		labels []byte    // the opcodes of the enclosing constructs
		table  []uint64  // of the dispatch
		nested int       // labels around the dispatch
		open   int       // those of them that have not ended
		loop   = -1      // the label from which only blocks lead to the dispatch
	)
	start := r.data
	r.skip(2 * r.number()) // locals
	out = append(out, start[:len(start)-len(r.data)]...)
	getTarget, setTarget := []byte{opLocalGet, 0}, []byte{opLocalSet, 0}
	for r.more() {
		start = r.data
		op := r.byte()
		r.skipImmediates(op)
		code := start[:len(start)-len(r.data)]
		operands := reader{code[1:], r.err}
		switch {
		case op == opBlock, op == opLoop, op == opIf:
			labels = append(labels, op)
		case op == opEnd && len(labels) > 0:
			labels = labels[:len(labels)-1]
			open = min(open, len(labels))
		case op == opBranchTable && table == nil && bytes.Equal(recent[1], getTarget) && operands.more():
			for operands.number(); operands.more(); {
				table = append(table, operands.number())
			}
			nested, open = len(labels), len(labels)
			if i := bytes.LastIndexByte(labels, opLoop); i >= 0 {
				blocks := bytes.Repeat([]byte{opBlock, typeEmpty}, nested-1-i)
				if bytes.HasSuffix(out, slices.Concat([]byte{opLoop, typeEmpty}, blocks, getTarget)) {
					loop = i
				}
			}
			if len(table) > 0 { // a call starts at entry 0, unless it resumes a goroutine
				code = slices.Concat([]byte{opI32IsZero, opBranchIf}, leb(table[0]), getTarget, code)
			}
		case op == opBranch && loop >= 0 && bytes.Equal(recent[1], setTarget) && recent[0][0] == opI32Const:
			constant := reader{recent[0][1:], r.err}
			negative := recent[0][len(recent[0])-1]&0x40 != 0
			n := constant.number()
			if negative || n >= uint64(len(table)) || operands.number() != uint64(len(labels)-1-loop) {
				break
			}
			if target := nested - 1 - int(table[n]); loop < target && target < open {
				code = append([]byte{opBranch}, leb(uint64(len(labels)-1-target))...)
			}
		}
		out, recent = append(out, code...), [2][]byte{recent[1], code}
	}
	return &reader{out, r.err}
}
