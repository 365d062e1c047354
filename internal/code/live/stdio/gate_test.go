package stdio

import (
	"bytes"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// worker is busy for a fixed time after each write.
type worker struct {
	bytes.Buffer
	work     time.Duration
	until    time.Time
	overlaps int
}

func (w *worker) busy() bool { return time.Now().Before(w.until) }

func (w *worker) Write(data []byte) (int, error) {
	if w.busy() || bytes.Count(data, []byte("\n")) > 1 {
		w.overlaps++
	}
	w.until = time.Now().Add(w.work)
	return w.Buffer.Write(data)
}

func TestGate(t *testing.T) {
	for _, c := range []struct {
		name                  string
		patience, work, limit time.Duration
		overlap               bool
	}{
		{"open", 0, time.Millisecond, 0, true},
		{"slow handlers", time.Second, 30 * time.Millisecond, 2 * time.Second, false},
		{"never idle", time.Second, time.Hour, 3 * time.Second, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			w, start, lines := &worker{work: c.work}, time.Now(), []byte("a\nb\nc\n")
			g := &gate{life: t.Context(), pipe: w, busy: w.busy, patience: new(atomic.Int64)}
			g.patience.Store(int64(c.patience))
			for range 20 {
				if n, err := g.Write(lines); n != len(lines) || err != nil {
					t.Fatal(n, err)
				}
			}
			elapsed := time.Since(start)
			if !bytes.Equal(w.Bytes(), bytes.Repeat(lines, 20)) || w.overlaps > 0 != c.overlap || elapsed > c.limit {
				t.Errorf("%s: %d overlaps in %v: %q", c.name, w.overlaps, elapsed, w.Bytes())
			}
		})
	}
}
