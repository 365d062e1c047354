package kernel

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

const synchronous = 4 // MS_SYNC

// outcomes returns the contents that a file can have after some calls and a power failure. The calls
// get a descriptor of the file f, which durably has "old". So does the file g.
func outcomes(t *testing.T, name string, lenient bool, calls func(p *process, f int64)) string {
	seen := map[string]bool{}
	for seed := range uint64(24) {
		h := newHost()
		h.disk.Lenient = lenient
		h.disk.Install("/f", "old")
		h.disk.Install("/g", "old")
		p := start(t, h)
		calls(p, p.open("f", 0))
		p.kernel.Release()
		h.disk.PowerFail(seed)
		seen[content(h.disk, name)] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(seen)), " ")
}

func TestDurabilityOfData(t *testing.T) {
	then := func(trap uint64) func(*process, int64) {
		return func(p *process, f int64) { p.write(f, "new", 0); p.call(trap, f) }
	}
	stored := func(flags int) func(*process, int64) {
		return func(p *process, f int64) {
			address := p.mapFile(f, 3)
			copy(p.memory[address:], "new")
			p.call(sysMsync, address, 3, flags)
		}
	}
	for _, c := range []struct {
		name, want string
		calls      func(p *process, f int64)
	}{
		{"fsync", "new", then(sysFsync)},
		{"fdatasync", "new", then(sysFdatasync)},
		{"sync", "new", then(sysSync)},
		{"close", "new old", then(sysClose)},
		{"sync_file_range", "new old", then(sysSyncFileRange)},
		{"MS_SYNC", "new", stored(synchronous)},
		{"MS_ASYNC", "new old", stored(1)},
		{"fsync of a mapping", "new", func(p *process, f int64) { stored(1)(p, f); p.call(sysFsync, f) }},
		{"fsync of a mapping without msync", "new", func(p *process, f int64) {
			address := p.mapFile(f, 3)
			copy(p.memory[address:], "new")
			p.call(sysFsync, f)
		}},
		{"O_DSYNC", "new", func(p *process, _ int64) { p.write(p.open("f", oDataSync), "new", 0) }},
		{"O_DSYNC of another page", "new! old!", func(p *process, f int64) {
			p.write(f, "new", 0)
			p.write(p.open("f", oDataSync), "!", disk.PageSize)
		}},
		{"fsync of another file", "new old", func(p *process, f int64) {
			p.write(f, "new", 0)
			p.call(sysFsync, p.open("g", 0))
		}},
		{"write during fsync", "new new!", func(p *process, f int64) {
			p.asleep = func() { p.write(f, "!", 3) }
			then(sysFsync)(p, f)
		}},
		{"power failure during fsync", "new old", func(p *process, f int64) {
			p.write(f, "new", 0)
			p.kernel.fsync(args{uint64(f)}) // it never continues
		}},
	} {
		if got := outcomes(t, "f", false, c.calls); got != c.want {
			t.Errorf("%s: the file can be %q, want %q", c.name, got, c.want)
		}
	}
}

// Each case follows the rename of g to h.
func TestDurabilityOfARename(t *testing.T) {
	const saved, atRisk = "old", "missing old"
	change := func(offset int, trap uint64) func(*process, int64) {
		return func(p *process, f int64) { p.write(f, "x", offset); p.call(trap, f) }
	}
	opened := func(flags int) func(*process, int64) {
		return func(p *process, _ int64) { p.write(p.open("f", flags), "x", 0) }
	}
	for _, c := range []struct {
		name, want string
		calls      func(p *process, f int64)
	}{
		{"fdatasync of an overwrite", atRisk, change(0, sysFdatasync)},
		{"O_DSYNC overwrite", atRisk, opened(oDataSync)},
		{"fsync of an unchanged file", atRisk, func(p *process, f int64) { p.call(sysFsync, f) }},
		{"fdatasync of the renamed file", atRisk, func(p *process, _ int64) { p.call(sysFdatasync, p.open("h", 0)) }},
		{"msync of an overwrite", atRisk, func(p *process, f int64) {
			address := p.mapFile(f, 3)
			p.memory[address] = 'x'
			p.call(sysMsync, address, 3, synchronous)
		}},
		{"fsync of an overwrite", saved, change(0, sysFsync)},
		{"O_SYNC overwrite", saved, opened(oDataSync | oSync)},
		{"fdatasync of an append", saved, change(3, sysFdatasync)},
		{"fdatasync of a truncation", saved, func(p *process, f int64) {
			p.call(sysFtruncate, f, 1)
			p.call(sysFdatasync, f)
		}},
		{"fdatasync of a new file", saved, func(p *process, _ int64) { p.call(sysFdatasync, p.open("new", 0)) }},
		{"fsync of the renamed file", saved, func(p *process, _ int64) { p.call(sysFsync, p.open("h", 0)) }},
		{"fsync of a directory", saved, func(p *process, _ int64) { p.call(sysFsync, p.call(sysOpen, "dev", 0)) }},
	} {
		calls := func(p *process, f int64) { p.rename("g", "h"); c.calls(p, f) }
		if got := outcomes(t, "h", false, calls); got != c.want {
			t.Errorf("%s: the new name can have %q, want %q", c.name, got, c.want)
		}
		if got := outcomes(t, "h", true, calls); got != saved {
			t.Errorf("%s in the model of earlier releases: the new name can have %q", c.name, got)
		}
	}
}

func TestStrictDiskNeedsTheSyncOfTheDirectory(t *testing.T) {
	for dir, want := range map[string]string{"/": "old", "dev": "missing old"} {
		got := outcomes(t, "h", false, func(p *process, _ int64) {
			p.kernel.disk.Strict = true
			p.rename("g", "h")
			p.call(sysFsync, p.call(sysOpen, dir, 0))
		})
		if got != want {
			t.Errorf("after a sync of %s, the new name can have %q, want %q", dir, got, want)
		}
	}
}

func TestShortAndRefusedWritesAreReported(t *testing.T) {
	h, notes := newHost(), ""
	h.disk.Install("/f", strings.Repeat("a", disk.PageSize-3))
	h.disk.Full, h.disk.OnFailedWrite = true, func(text string) { notes += text + "\n" }
	p := start(t, h)
	fd := p.open("f", oAppend)
	p.call(sysWrite, fd, "12345678", 8)
	p.expectError(errno.ENOSPC, sysWrite, fd, "45678", 5)
	p.expectError(errno.ENOSPC, sysWrite, fd, "45678", 5) // a retry is not reported
	want := "had a short write to /f (3 of 8 bytes from offset 4093)\n" +
		"could not write to /f (5 bytes from offset 4096): the disk is full\n"
	if notes != want {
		t.Errorf("got %q, want %q", notes, want)
	}
}

func TestShortWrite(t *testing.T) {
	for _, c := range []struct {
		size, length int
		lenient      bool
		want         int64 // 0 for ENOSPC
	}{
		{size: disk.PageSize - 3, length: 8, want: 3},
		{size: disk.PageSize, length: 10},
		{size: 10, length: 10, want: 5},
		{size: 8, length: 8}, // such records never cross a page
		{size: disk.PageSize - 3, length: 8, lenient: true},
	} {
		h := newHost()
		h.disk.Install("/f", strings.Repeat("a", c.size))
		h.disk.Full, h.disk.Lenient = true, c.lenient
		p, record := start(t, h), strings.Repeat("b", c.length)
		fd := p.open("f", oAppend)
		if c.want > 0 {
			if n := p.call(sysWrite, fd, record, c.length); n != c.want {
				t.Errorf("%+v: wrote %d bytes", c, n)
			}
		}
		p.expectError(errno.ENOSPC, sysWrite, fd, record, c.length-int(c.want))
		if got := content(h.disk, "f")[c.size:]; got != record[:c.want] {
			t.Errorf("%+v: the file ends with %q", c, got)
		}
		p.expectError(errno.ENOSPC, sysMkdirat, -100, "d")
	}
}

func TestStatReportsTheSize(t *testing.T) {
	const sysStat, sysFstat, sysLstat, sizeOffset = 4, 5, 6, 48
	p := start(t, newHost())
	fd := p.open("f", 0)
	p.write(fd, "abc", 0)
	for trap, file := range map[uint64]any{sysStat: "f", sysFstat: fd, sysLstat: "f"} {
		address := p.allocate(page)
		p.call(trap, file, address)
		p.expectMemory(address+sizeOffset, "\x03\x00")
	}
}
