// Package wasmtest assembles tiny WebAssembly modules for tests. Each runs a fixed list of steps,
// and compiles in milliseconds, whereas a Go program takes seconds.
package wasmtest

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"molly/internal/code/live/wasm"
)

// A Step is a statement of a module.
type Step func(*assembler)

// Print writes a line to standard output.
func Print(line string) Step {
	return func(a *assembler) { a.write(1, a.vector([]byte(line+"\n"))) }
}

// Receive waits for standard input and copies it to standard error.
func Receive(a *assembler) {
	const readEvent = 1
	a.call(pollOneoff, a.words(0, readEvent, 0, 0, 0, 0), scratch, 1, scratch)
	vector := a.vector(make([]byte, bufferSize))
	a.call(fdRead, 0, vector, 1, vector+4) // the count replaces the length
	a.write(2, vector)
}

// Sleep blocks for a time.
func Sleep(d time.Duration) Step {
	return func(a *assembler) { a.sleep(a.words(int64(d))) }
}

// Random writes eight random bytes to standard error.
func Random(a *assembler) {
	a.call(randomGet, scratch, 8)
	a.write(2, a.words(8<<32|scratch))
}

// Spin counts down from n in a loop that does not block.
func Spin(n int64) Step {
	return func(a *assembler) {
		a.push(n)
		a.code += globalSet + loop + globalGet
		a.push(1)
		a.code += subtract + globalSet + globalGet + branchIf + "\x00" + end
	}
}

// Recurse calls a function that calls itself without end.
func Recurse(a *assembler) { a.code += recurse }

// Syscall makes a system call of Linux. Its arguments are ints and strings.
func Syscall(trap int64, arguments ...any) Step {
	return func(a *assembler) {
		request := [9]int64{trap}
		for i, argument := range arguments {
			if text, ok := argument.(string); ok {
				request[1+i] = a.allocate([]byte(text + "\x00"))
			} else {
				request[1+i] = int64(argument.(int))
			}
		}
		a.syscall(request)
	}
}

// Cat copies one read of a Linux descriptor to standard output.
func Cat(fd int64) Step {
	return func(a *assembler) {
		buffer := a.allocate(make([]byte, bufferSize))
		vector := a.words(buffer, 0)
		a.move(vector+4, a.syscall([9]int64{0, fd, buffer, bufferSize}))
		a.write(1, vector)
	}
}

// Write creates a module that exits with status 0 after its steps. The manifest may be nil.
func Write(t testing.TB, file string, manifest *wasm.Manifest, steps ...Step) {
	t.Helper()
	a := &assembler{data: make([]byte, 64)}
	for _, step := range steps {
		step(a)
	}
	module := a.module()
	if manifest != nil {
		module = manifest.AppendTo(module)
	}
	if err := os.WriteFile(file, module, 0o600); err != nil {
		t.Fatal(err)
	}
}

// Compile returns a program without a manifest, and closes it after the test.
func Compile(t testing.TB, steps ...Step) *wasm.Program {
	t.Helper()
	file := filepath.Join(t.TempDir(), "node.wasm")
	Write(t, file, nil, steps...)
	p, err := wasm.Compile(t.Context(), file, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

const (
	scratch    = 8 // the address of temporary results
	bufferSize = 512

	// Instructions.
	loop, ifTrue, end, branch, branchIf = "\x03\x40", "\x04\x40", "\x0b", "\x0c", "\x0d"
	drop, subtract, load64, store64     = "\x1a", "\x6b", "\x29\x00\x00", "\x37\x00\x00"
	globalGet, globalSet                = "\x23\x00", "\x24\x00"
	// Calls of the imported functions.
	fdRead, fdWrite, pollOneoff = "\x10\x00", "\x10\x01", "\x10\x02"
	randomGet, linuxCall        = "\x10\x03", "\x10\x04"
	// The call of the function that follows _start.
	recurse = "\x10\x06"
)

type assembler struct {
	code string // of _start
	data []byte // the initial memory
}

func (a *assembler) allocate(data []byte) (address int64) {
	a.data = append(a.data, data...)
	return int64(len(a.data) - len(data))
}

func (a *assembler) words(words ...int64) (address int64) {
	data, _ := binary.Append(nil, binary.LittleEndian, words) // they have a fixed size
	return a.allocate(data)
}

// vector allocates a buffer and its iovec.
func (a *assembler) vector(data []byte) int64 {
	return a.words(int64(len(data))<<32 | a.allocate(data))
}

// push emits i32.const for numbers below 1<<20.
func (a *assembler) push(numbers ...int64) {
	for _, n := range numbers {
		a.code += string([]byte{0x41, byte(n) | 0x80, byte(n>>7) | 0x80, byte(n >> 14)})
	}
}

func (a *assembler) call(function string, arguments ...int64) {
	a.push(arguments...)
	a.code += function + drop
}

func (a *assembler) move(to, from int64) {
	a.push(to, from)
	a.code += load64 + store64
}

func (a *assembler) write(fd, vector int64) { a.call(fdWrite, fd, vector, 1, scratch) }

// sleep blocks for the duration at an address.
func (a *assembler) sleep(address int64) {
	subscription := a.allocate(make([]byte, 48))
	a.move(subscription+24, address)
	a.call(pollOneoff, subscription, scratch, 1, scratch)
}

// syscall repeats a wasm.Request after each wasm.Sleep, and returns the address of its value.
func (a *assembler) syscall(request [9]int64) (value int64) {
	address := a.words(request[:]...)
	value = address + 64
	a.code += loop
	a.push(address)
	a.code += linuxCall + ifTrue
	a.sleep(value)
	a.code += branch + "\x01" + end + end
	return value
}

func (a *assembler) module() []byte {
	sized := func(s string) string { return string(binary.AppendUvarint(nil, uint64(len(s)))) + s }
	section := func(id byte, entries ...string) []byte {
		content := []byte{byte(len(entries))}
		for _, entry := range entries {
			content = append(content, entry...)
		}
		return append([]byte{id}, sized(string(content))...)
	}
	const i32, zero = "\x7f", "\x41\x00" + end
	signature := func(in, out string) string { return "\x60" + sized(in) + sized(out) }
	function := func(name string, index byte) string { return sized(name) + string([]byte{0, index}) }
	wasi := sized("wasi_snapshot_preview1")
	return slices.Concat([]byte("\x00asm\x01\x00\x00\x00"),
		section(1, signature("", ""), signature(i32, i32), signature(i32+i32, i32),
			signature(i32+i32+i32+i32, i32)),
		section(2, wasi+function("fd_read", 3), wasi+function("fd_write", 3), // imports, with types
			wasi+function("poll_oneoff", 3), wasi+function("random_get", 2),
			sized("molly")+function("syscall", 1)),
		section(3, "\x00", "\x00"),        // the types of _start and recurse
		section(5, "\x00\x01"),            // one page of memory
		section(6, i32+"\x01"+zero),       // the counter of Spin
		section(7, function("_start", 5)), // exports
		section(10, sized("\x00"+a.code+end), sized("\x00"+recurse+end)),
		section(11, "\x00"+zero+sized(string(a.data))))
}
