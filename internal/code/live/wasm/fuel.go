package wasm

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// fuelExport names the global that counts the remaining loop iterations.
const fuelExport = "molly.fuel"

// Codes of the WebAssembly binary format.
const (
	magic = "\x00asm\x01\x00\x00\x00"

	customSection, importSection, globalSection, exportSection = 0, 2, 6, 7
	codeSection, dataSection, dataCountSection                 = 10, 11, 12

	opUnreachable, opLoop, opIf, opEnd, opBranchTable = 0x00, 0x03, 0x04, 0x0b, 0x0e
	opBlock, opBranch, opBranchIf                     = 0x02, 0x0c, 0x0d
	opLocalGet, opLocalSet                            = 0x20, 0x21
	opI32Const, opI32IsZero, opI32Add                 = 0x41, 0x45, 0x6a
	opGlobalGet, opGlobalSet                          = 0x23, 0x24
	opI64Const, opI64IsZero, opI64Sub                 = 0x42, 0x50, 0x7d

	typeEmpty, typeI64, mutable, kindGlobal = 0x40, 0x7e, 1, 3
)

// instrument makes every loop of a module decrement a counter and trap at zero. Machine code cannot be
// preempted, so an endless loop would otherwise hang Molly. wazero's own check leaves the machine
// code on every iteration, which halves the speed, and depends on real time. instrument also applies
// threadJumps, so that forward jumps use no fuel, merges data segments and disables os/signal.
func instrument(module []byte) ([]byte, error) {
	rest, ok := bytes.CutPrefix(module, []byte(magic))
	if !ok {
		return nil, errors.New("invalid header")
	}
	var global []byte   // the counter's index
	var function uint64 // the index of the next body; Go imports only functions
	inert, countsData := functionsNamed(module, blockingForever), false
	out, r := []byte(magic), &reader{rest, new(error)}
	for r.more() {
		id, section := r.byte(), r.block()
		content := section.data
		switch id {
		case importSection:
			function = section.number()
		case dataCountSection:
			countsData = true
		case dataSection:
			if !countsData {
				content = mergeData(content)
			}
		case globalSection:
			n := section.number()
			global = leb(n)
			content = slices.Concat(leb(n+1), section.data, []byte{typeI64, mutable, opI64Const, 0, opEnd})
		case exportSection:
			n := section.number()
			content = slices.Concat(leb(n+1), section.data, sized([]byte(fuelExport)), []byte{kindGlobal}, global)
		case codeSection:
			get := append([]byte{opGlobalGet}, global...)
			charge := slices.Concat(
				get, []byte{opI64IsZero, opIf, typeEmpty, opUnreachable, opEnd},
				get, []byte{opI64Const, 1, opI64Sub, opGlobalSet}, global)
			for content = leb(section.number()); section.more(); function++ {
				body := chargeLoops(threadJumps(section.block()), charge)
				if slices.Contains(inert, function) {
					body = emptyFunction
				}
				content = append(content, sized(body)...)
			}
		}
		out = append(append(out, id), sized(content)...)
	}
	if global == nil {
		r.fail(errors.New("no global section"))
	}
	return out, *r.err
}

// chargeLoops inserts code at the start of each loop of a function.
func chargeLoops(r *reader, charge []byte) (out []byte) {
	uncopied := r.data
	r.skip(2 * r.number()) // locals
	for r.more() {
		op := r.byte()
		r.skipImmediates(op)
		if op == opLoop {
			out = append(append(out, uncopied[:len(uncopied)-len(r.data)]...), charge...)
			uncopied = r.data
		}
	}
	return append(out, uncopied...)
}

func (r *reader) skipImmediates(op byte) {
	// Saturating conversions, then bulk memory operations.
	prefixed := [...]uint64{8: 2, 9: 1, 10: 2, 11: 1}
	switch {
	case op <= 0x01, op == 0x05, op == opEnd, op == 0x0f, op == 0x1a, op == 0x1b, 0x45 <= op && op <= 0xc4:
	case op <= opIf, op == 0x0c, op == 0x0d, op == 0x10, 0x20 <= op && op <= 0x26, 0x3f <= op && op <= 0x42:
		r.skip(1) // blocks, branches, call, variables, memory size and integer constants
	case op == 0x11, 0x28 <= op && op <= 0x3e:
		r.skip(2) // indirect call, loads and stores
	case op == opBranchTable:
		r.skip(r.number() + 1)
	case op == 0x43: // f32.const
		r.take(4)
	case op == 0x44: // f64.const
		r.take(8)
	case op == 0xfc && r.more() && int(r.data[0]) < len(prefixed):
		r.skip(prefixed[r.byte()])
	default:
		r.fail(fmt.Errorf("unsupported instruction %#x", op))
	}
}

func leb(n uint64) []byte      { return binary.AppendUvarint(nil, n) }
func sized(data []byte) []byte { return append(leb(uint64(len(data))), data...) }

// A reader shares its first error with the readers of its blocks, and then returns zeros.
type reader struct {
	data []byte
	err  *error
}

func (r *reader) fail(err error) {
	if *r.err == nil {
		*r.err = err
	}
}

func (r *reader) more() bool     { return len(r.data) > 0 && *r.err == nil }
func (r *reader) byte() byte     { return r.take(1)[0] }
func (r *reader) block() *reader { return &reader{r.take(r.number()), r.err} }

func (r *reader) take(n uint64) (taken []byte) {
	if n > uint64(len(r.data)) {
		r.fail(errors.New("unexpected end"))
		return []byte{0}
	}
	taken, r.data = r.data[:n], r.data[n:]
	return taken
}

// number reads a LEB128 number. The value is only meaningful if it is unsigned.
func (r *reader) number() (n uint64) {
	for shift := 0; ; shift += 7 {
		b := r.byte()
		n |= uint64(b&0x7f) << shift
		if b < 0x80 {
			return n
		}
	}
}

func (r *reader) skip(numbers uint64) {
	for ; numbers > 0 && r.more(); numbers-- {
		r.number()
	}
}
