// Command variants is a set with one of several bugs, which the argument "fixed" removes.
package main

import (
	"bytes"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"unsafe"

	"faults/kit"
)

var fixed = kit.Has("fixed")

func main() {
	kit.Client()
	name := os.Args[3] + "/state"
	map[string]func(string){
		"mmap-unsynced": mmapUnsynced, "msync-range": msyncRange, "mmap-readonly": mmapReadOnly,
		"mmap-beyond": mmapBeyond, "sync-file-range": syncFileRange, "two-synchronous-writes": twoWrites,
		"remove-then-rename": removeThenRename, "recovery": recovery,
		"unrelated-sync": unrelatedSync, "short-write": shortWrite,
		"channel-gap": channelGap, "atomic-gap": atomicGap, "pointer-gap": pointerGap, "rwmutex-gap": rwmutexGap,
	}[os.Args[4]](name)
}

// serve runs one operation at a time.
func serve(add func(v string), read func() []byte) {
	var mu sync.Mutex
	kit.Serve(func(v string, ack func()) {
		mu.Lock()
		defer mu.Unlock()
		add(v + "\n")
		ack()
	}, func() string {
		mu.Lock()
		defer mu.Unlock()
		return string(bytes.ReplaceAll(read(), []byte{0}, nil))
	})
}

func open(name string, flags int) *os.File {
	return kit.Must(os.OpenFile(name, os.O_CREATE|os.O_RDWR|flags, 0o644))
}

func content(name string) func() []byte {
	return func() []byte {
		data, _ := os.ReadFile(name)
		return data
	}
}

const page, size = 4096, 8 * 4096

func mapFile(name string, fileSize int64, protection int) (*os.File, []byte) {
	f := open(name, 0)
	kit.Must(0, f.Truncate(fileSize))
	kit.Must(0, f.Sync())
	return f, kit.Must(syscall.Mmap(int(f.Fd()), 0, size, protection, syscall.MAP_SHARED))
}

func msync(data []byte) {
	syscall.Syscall(syscall.SYS_MSYNC, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), syscall.MS_SYNC)
}

// serveMapped appends to a part of a mapping, and then calls flush.
func serveMapped(name string, part []byte, flush func()) {
	serve(func(v string) {
		copy(part[bytes.IndexByte(part, 0):], v)
		flush()
	}, content(name))
}

// Stores to a mapping survive a kill, but not a power failure.
func mmapUnsynced(name string) {
	f, data := mapFile(name, size, syscall.PROT_READ|syscall.PROT_WRITE)
	serveMapped(name, data, func() {
		if fixed {
			syscall.Fdatasync(int(f.Fd()))
		}
	})
}

func msyncRange(name string) {
	_, data := mapFile(name, size, syscall.PROT_READ|syscall.PROT_WRITE)
	synced := data[:page]
	if fixed {
		synced = data
	}
	serveMapped(name, data[page:], func() { msync(synced) })
}

func mmapReadOnly(name string) {
	_, data := mapFile(name, size, syscall.PROT_READ)
	serve(func(v string) { copy(data[bytes.IndexByte(data, 0):], v) }, func() []byte { return data })
}

func mmapBeyond(name string) {
	_, data := mapFile(name, 0, syscall.PROT_READ|syscall.PROT_WRITE)
	serve(func(v string) { copy(data[bytes.IndexByte(data, 0):], v) }, func() []byte { return data })
}

func syncFileRange(name string) {
	f := open(name, os.O_APPEND)
	serve(func(v string) {
		kit.Must(f.WriteString(v))
		kit.Must(0, syscall.SyncFileRange(int(f.Fd()), 0, 0, 7))
	}, content(name))
}

// Each write is durable, but the second one is needed to keep the earlier values.
func twoWrites(name string) {
	f := open(name, syscall.O_DSYNC)
	serve(func(v string) {
		old := content(name)()
		if !fixed {
			kit.Must(f.WriteAt(make([]byte, len(old)), 0))
		}
		kit.Must(f.WriteAt(append(old, v...), 0))
	}, content(name))
}

func removeThenRename(name string) {
	serve(func(v string) {
		kit.Must(0, os.WriteFile(name+".new", append(content(name)(), v...), 0o644))
		if !fixed {
			os.Remove(name)
		}
		kit.Must(0, os.Rename(name+".new", name))
	}, content(name))
}

// The log is rewritten in place at start-up, so only a crash during recovery loses it.
func recovery(name string) {
	kit.Must(0, os.WriteFile(name, content(name)(), 0o644))
	f := open(name, os.O_APPEND)
	serve(func(v string) { kit.Must(f.WriteString(v)) }, content(name))
}

// The overwrite of a counter does not make the rename durable.
func unrelatedSync(name string) {
	counter := open(name+".counter", 0)
	serve(func(v string) {
		f := open(name+".new", os.O_TRUNC)
		defer f.Close()
		kit.Must(f.Write(append(content(name)(), v...)))
		kit.Must(0, f.Sync())
		kit.Must(0, os.Rename(name+".new", name))
		kit.Must(counter.WriteAt([]byte(v), 0))
		kit.Must(0, syscall.Fdatasync(int(counter.Fd())))
		if fixed {
			kit.Must(0, f.Sync())
		}
	}, content(name))
}

// A failed append can leave a part of its record, which then swallows the next one.
func shortWrite(name string) {
	f := open(name, os.O_APPEND)
	kit.Serve(func(v string, ack func()) {
		size := kit.Must(f.Stat()).Size()
		if _, err := f.WriteString("add " + v + "\n"); err == nil {
			ack()
		} else if fixed {
			kit.Must(0, f.Truncate(size))
		}
	}, func() (values string) {
		for line := range bytes.Lines(content(name)()) {
			if len(line) == len("add 7000010\n") {
				values += string(line[len("add "):])
			}
		}
		return values
	})
}

func serveGap(get func() string, set func(string)) {
	var mu sync.Mutex
	kit.Serve(func(v string, ack func()) {
		if fixed {
			mu.Lock()
			defer mu.Unlock()
		}
		set(get() + " " + v)
		ack()
	}, get)
}

func channelGap(string) {
	gets, sets := make(chan string), make(chan string)
	go func() {
		for state := ""; ; {
			select {
			case gets <- state:
			case state = <-sets:
			}
		}
	}()
	serveGap(func() string { return <-gets }, func(s string) { sets <- s })
}

func atomicGap(string) {
	var state atomic.Value
	state.Store("")
	serveGap(func() string { return state.Load().(string) }, func(s string) { state.Store(s) })
}

func pointerGap(string) {
	state := unsafe.Pointer(new(string))
	serveGap(func() string { return *(*string)(atomic.LoadPointer(&state)) },
		func(s string) { atomic.StorePointer(&state, unsafe.Pointer(&s)) })
}

func rwmutexGap(string) {
	var mu sync.RWMutex
	var state string
	serveGap(func() string {
		mu.RLock()
		defer mu.RUnlock()
		return state
	}, func(s string) {
		mu.Lock()
		defer mu.Unlock()
		state = s
	})
}
