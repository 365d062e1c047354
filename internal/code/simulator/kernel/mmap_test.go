package kernel

import (
	"strings"
	"testing"

	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

const page = disk.PageSize

func (p *process) expectMemory(address int64, want string) {
	p.t.Helper()
	if got := string(p.memory[address:][:len(want)]); got != want {
		p.t.Errorf("the memory has %q, want %q", got, want)
	}
}

func TestMappingFollowsItsFile(t *testing.T) {
	p := start(t, newHost())
	fd := p.open("f", 0)
	p.write(fd, "abc", 0)
	address := p.mapFile(fd, page)
	p.memory[address] = 'A'
	p.write(fd, "B", 1)
	p.expectMemory(address, "ABc")
	p.call(sysFtruncate, fd, 2)
	p.expectMemory(address, "AB\x00")
	p.call(sysMunmap, address, page)
	p.expectMemory(address, "\xdb")
	if got := content(p.kernel.disk, "f"); got != "AB" || p.kernel.Fault() != "" {
		t.Errorf("the file has %q; fault %q", got, p.kernel.Fault())
	}
}

func TestStoreBeyondTheFile(t *testing.T) {
	p := start(t, newHost())
	address := p.mapFile(p.open("f", 0), page)
	p.memory[address] = 1
	if fault := p.kernel.Fault(); !strings.HasPrefix(fault, "SIGBUS") {
		t.Errorf("fault %q", fault)
	}
}

func TestRemapOfAFile(t *testing.T) {
	const mayMove = 1
	p := start(t, newHost())
	fd := p.open("f", 0)
	p.write(fd, "z", 3*page)
	address := p.mapFile(fd, 2*page)
	p.memory[address], p.memory[address+page] = 'a', 'b'
	if shrunk := p.call(sysMremap, address, 2*page, page, 0); shrunk != address {
		t.Errorf("a mapping that shrinks has moved from %d to %d", address, shrunk)
	}
	p.expectError(errno.ENOMEM, sysMremap, address, page, 4*page, 0)
	moved := p.call(sysMremap, address, page, 4*page, mayMove)
	p.expectMemory(moved, "a")
	p.expectMemory(moved+page, "b")
	p.expectMemory(moved+3*page, "z")
	p.expectError(errno.EFAULT, sysMremap, address, page, page, 0)
	p.memory[moved+2*page] = 'c'
	p.kernel.Release()
	if got := content(p.kernel.disk, "f"); got != "abcz" || p.unsupported != nil {
		t.Errorf("the file has %q; not simulated: %q", got, p.unsupported)
	}
}

func TestRemapOfAnonymousMemory(t *testing.T) {
	const privateAnonymous, mayMove = 0x22, 1
	p := start(t, newHost())
	address := p.call(sysMmap, 0, 2*page, 3, privateAnonymous, -1, 0)
	p.memory[address], p.memory[address+page] = 'a', 'b'
	p.call(sysMremap, address, 2*page, page, 0)
	p.call(sysMremap, address, page, 2*page, 0)
	p.expectMemory(address+page, "\x00")
	p.expectMemory(p.call(sysMremap, address, 2*page, 9*page, mayMove), "a")
}

func TestReadOnlyMappingFaultsOnlyAfterAStore(t *testing.T) {
	const readOnly, shared = 1, 1
	p := start(t, newHost())
	fd := p.open("f", 0)
	p.write(fd, "abc", 0)
	p.expectError(errno.EINVAL, sysMmap, 0, page, readOnly, shared, fd, 1) // unaligned offset
	address := p.call(sysMmap, 0, page, readOnly, shared, fd, 0)
	if fault := p.kernel.Fault(); fault != "" {
		t.Errorf("fault %q before the store", fault)
	}
	p.memory[address+2] = 'C'
	if fault := p.kernel.Fault(); !strings.HasPrefix(fault, "SIGSEGV") {
		t.Errorf("fault %q, want SIGSEGV", fault)
	}
}
