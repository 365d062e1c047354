package disk

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/tetratelabs/wazero/experimental/sys"
	"github.com/tetratelabs/wazero/experimental/sysfs"

	"molly/internal/dev/volume"
)

func newFS() *FS { return &FS{Disk: New(func() time.Time { return time.Unix(1, 0) })} }

// contents maps each path to the data of its file, or to "dir".
func contents(f sys.FS, dir string) map[string]string {
	all := map[string]string{}
	d, _ := f.OpenFile(dir, sys.O_RDONLY, 0)
	defer d.Close()
	for {
		list, _ := d.Readdir(2)
		if len(list) == 0 {
			return all
		}
		for _, e := range list {
			name := dir + "/" + e.Name
			all[name] = "dir"
			if e.IsDir() {
				maps.Copy(all, contents(f, name))
				continue
			}
			file, _ := f.OpenFile(name, sys.O_RDONLY, 0)
			buffer := make([]byte, 1<<16)
			n, _ := file.Read(buffer)
			all[name] = string(buffer[:n])
			file.Close()
		}
	}
}

// randomCall returns a call that reports whether it succeeded.
func randomCall(r *rand.Rand) (string, func(sys.FS) bool) {
	names := []string{"a", "b", "d", "d/a", "d/e", "d/e/a"}
	name, other, kind := names[r.IntN(6)], names[r.IntN(6)], r.IntN(9)
	flag := sys.O_RDWR | []sys.Oflag{0, sys.O_CREAT, sys.O_CREAT | sys.O_EXCL, sys.O_CREAT | sys.O_TRUNC,
		sys.O_CREAT | sys.O_APPEND}[r.IntN(5)]
	offset, data := int64(r.IntN(600)), bytes.Repeat([]byte{byte('a' + r.IntN(26))}, 1+r.IntN(700))
	return fmt.Sprint(kind, " ", name, " ", other, " ", flag), func(f sys.FS) bool {
		switch kind {
		case 0:
			return f.Mkdir(name, 0o700) == 0
		case 1:
			return f.Rename(name, other) == 0
		case 2:
			return f.Unlink(name) == 0
		case 3:
			return f.Rmdir(name) == 0
		case 4:
			return f.Link(name, other) == 0
		}
		file, errno := f.OpenFile(name, flag, 0o600)
		if errno != 0 {
			return false
		}
		defer file.Close()
		if kind == 5 {
			return file.Truncate(offset) == 0
		}
		file.Seek(offset, io.SeekStart)
		_, errno = file.Write(data)
		return errno == 0
	}
}

func TestAgreesWithHostFileSystem(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the disk follows Linux")
	}
	for seed := range uint64(volume.Tiered(10, 30, 2000)) {
		dir := filepath.Join(t.TempDir(), "root")
		os.Mkdir(dir, 0o700)
		r, own, host := rand.New(rand.NewPCG(seed, 1)), newFS(), sysfs.DirFS(dir)
		for range 60 {
			text, call := randomCall(r)
			if got, want := call(own), call(host); got != want && !strings.HasPrefix(text, "1 ") {
				t.Fatalf("seed %d: call %s: success is %v, want %v", seed, text, got, want)
			}
			if got, want := contents(own, "."), contents(host, "."); !maps.Equal(got, want) {
				t.Fatalf("seed %d: after %s: got %q, want %q", seed, text, got, want)
			}
		}
		used, want := own.used, contents(own, ".")
		own.Sync()
		if lost := own.PowerFail(seed); lost != nil || !maps.Equal(contents(own, "."), want) || own.used != used {
			t.Fatalf("seed %d: a synced disk lost %q; it uses %d bytes instead of %d", seed, lost, own.used, used)
		}
	}
}

// A power failure reports a loss whenever it changes anything.
func TestLossesAreReported(t *testing.T) {
	changed := 0
	for seed := range uint64(300) {
		r, f := rand.New(rand.NewPCG(seed, 2)), newFS()
		f.Strict = seed%2 == 0
		for range 3 {
			for range 15 {
				_, call := randomCall(r)
				call(f)
			}
			before := contents(f, ".")
			if lost := f.PowerFail(seed); !maps.Equal(before, contents(f, ".")) {
				changed++
				if lost == nil {
					t.Fatalf("seed %d: a silent loss", seed)
				}
			}
		}
	}
	if changed < 300 {
		t.Errorf("only %d power failures had an effect", changed)
	}
}

func TestPowerFailure(t *testing.T) {
	put := func(f *FS, name, data string, sync bool) {
		file, _ := f.OpenFile(name, sys.O_CREAT|sys.O_WRONLY|sys.O_APPEND, 0)
		file.Write([]byte(data))
		if sync {
			file.Sync()
		}
		file.Close()
	}
	syncRoot := func(f *FS) {
		dir, _ := f.OpenFile(".", sys.O_RDONLY, 0)
		dir.Sync()
		dir.Close()
	}
	long := strings.Repeat("x", 600)
	for name, c := range map[string]struct {
		strict bool
		do     func(*FS)
		want   string // all outcomes for the file a, by length
	}{
		"synced":             {false, func(f *FS) { put(f, "a", "12", true) }, "[2]"},
		"unsynced":           {false, func(f *FS) { put(f, "a", "12", false) }, "[-1 0 2]"},
		"torn at a sector":   {false, func(f *FS) { put(f, "a", "12", true); put(f, "a", long, false) }, "[2 512 602]"},
		"strict entry":       {true, func(f *FS) { put(f, "a", "12", true) }, "[-1 2]"},
		"strict, dir synced": {true, func(f *FS) { put(f, "a", "12", true); syncRoot(f) }, "[2]"},
		"atomic replacement": {false, func(f *FS) { put(f, "a", "1", true); put(f, "b", "22", true); f.Rename("b", "a") }, "[1 2]"},
		"rename before sync": {false, func(f *FS) { put(f, "a", "1", true); put(f, "b", "22", false); f.Rename("b", "a") }, "[0 1 2]"},
	} {
		seen := map[int]bool{}
		for seed := range uint64(200) {
			f := newFS()
			f.Strict = c.strict
			c.do(f)
			f.PowerFail(seed)
			stat, errno := f.Stat("a")
			if errno != 0 {
				stat.Size = -1
			}
			seen[int(stat.Size)] = true
		}
		var sizes []int
		for size := -1; size < 1000; size++ {
			if seen[size] {
				sizes = append(sizes, size)
			}
		}
		if got := fmt.Sprint(sizes); got != c.want {
			t.Errorf("%s: sizes %s, want %s", name, got, c.want)
		}
	}
}

func TestNoSpace(t *testing.T) {
	f, refusals := newFS(), 0
	f.OnFull = func() { refusals++ }
	file, _ := f.OpenFile("a", sys.O_CREAT|sys.O_RDWR, 0)
	file.Write([]byte("old"))
	if errno := file.Truncate(1 << 50); errno != ErrNoSpace {
		t.Errorf("beyond the capacity: %v", errno)
	}
	f.Full = true
	_, appended := file.Write([]byte("more"))
	_, overwritten := file.Pwrite([]byte("new"), 0)
	if appended != ErrNoSpace || overwritten != 0 || f.Mkdir("d", 0) != ErrNoSpace || refusals != 3 {
		t.Error(appended, overwritten, refusals)
	}
	f.Unlink("a")
	file.Close()
	if f.used != 0 {
		t.Errorf("%d bytes are still in use", f.used)
	}
}
