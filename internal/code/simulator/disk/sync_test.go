package disk

import (
	"bytes"
	"io/fs"
	"math/rand/v2"
	"testing"
	"time"

	"molly/internal/code/simulator/errno"
)

func sparseFile() (*Disk, *Inode) {
	d := New(func() time.Time { return time.Unix(1, 0) })
	d.Sparse = true
	return d, d.Install("/f", "")
}

// outcomes returns the contents that the file can have after a power failure.
func outcomes(prepare func(*Disk, *Inode)) map[string]bool {
	seen := map[string]bool{}
	for seed := range uint64(40) {
		d, n := sparseFile()
		prepare(d, n)
		d.PowerFail(seed)
		seen[string(bytes.ReplaceAll(n.data.prefix(Capacity), []byte{0}, nil))] = true
	}
	return seen
}

func TestSyncCoversOnlyEarlierWrites(t *testing.T) {
	seen := outcomes(func(d *Disk, n *Inode) {
		d.Write(n, []byte("a"), 0)
		begun := d.Mark()
		d.Write(n, []byte("b"), 1)
		d.SyncFile(n, begun, Everything)
	})
	if len(seen) != 2 || !seen["a"] || !seen["ab"] {
		t.Error(seen)
	}
}

func TestSyncCoversOnlyEarlierNames(t *testing.T) {
	d, _ := sparseFile()
	begun := d.Mark()
	e, _ := d.Resolve(d.Root(), "g", true)
	d.Create(e, fs.ModeDir)
	d.SyncFile(d.Root(), begun, Everything)
	if d.root.durableEntries["g"] != nil {
		t.Error("a name that was created during the sync is durable")
	}
}

func TestSyncRangeCoversOnlyItsPages(t *testing.T) {
	seen := outcomes(func(d *Disk, n *Inode) {
		d.Write(n, []byte("ab"), PageSize-1)
		d.SyncRange(n, d.Mark(), DataOnly, PageSize+9, PageSize+10)
	})
	if len(seen) != 2 || !seen["b"] || !seen["ab"] {
		t.Error(seen)
	}
}

func TestOnlyReservedSpaceIsWritableWhenFull(t *testing.T) {
	d, n := sparseFile()
	d.Write(n, []byte("a"), 0)
	d.Reserve(n, PageSize, PageSize)
	if err := d.Reserve(n, 0, 2*Capacity); err != errno.ENOSPC {
		t.Errorf("reserving more than the disk: error %d", err)
	}
	d.Full = true
	for _, c := range []struct {
		offset int64
		want   errno.Errno
	}{{0, 0}, {1, errno.ENOSPC}, {PageSize, 0}, {2 * PageSize, errno.ENOSPC}} {
		if err := d.Write(n, []byte("b"), c.offset); err != c.want {
			t.Errorf("offset %d: error %d, want %d", c.offset, err, c.want)
		}
	}
}

func TestSparseContentAgreesWithSlice(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	var c content
	var want []byte
	extend := func(size int64) { want = append(want, make([]byte, max(0, int(size)-len(want)))...) }
	for i := range 2000 {
		w := change{kind: changeKind(r.IntN(4)), offset: r.Int64N(3 * PageSize), length: 1 + r.Int64N(2*PageSize)}
		switch size := int64(len(want)); w.kind {
		case store:
			w.data = bytes.Repeat([]byte{byte(i)}, int(w.length))
			extend(w.end())
			copy(want[w.offset:], w.data)
		case truncate:
			w.length = 0
			extend(w.offset)
			want = want[:w.offset]
		case punch:
			clear(want[min(w.offset, size):min(w.end(), size)])
		}
		c.apply(w)
		if !bytes.Equal(c.prefix(Capacity), want) {
			t.Fatalf("change %d of kind %d at %d differs", i, w.kind, w.offset)
		}
	}
}
