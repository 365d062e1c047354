package search

import (
	"context"
	"io"
	"sync/atomic"
	"testing"

	"molly/internal/code/live"
)

// A machine has memory for a number of runs. That of an ended run stays in use until it is freed.
type machine struct {
	capacity    int32
	open, taken atomic.Int32
	opened      atomic.Int32
}

// tenant is a run on a machine.
type tenant struct {
	live.Backend
	machine *machine
	refused bool
}

func (m *machine) Open(ctx context.Context, c live.Config) (live.Backend, error) {
	m.open.Add(1)
	m.opened.Add(1)
	return &tenant{must(openGoroutines(ctx, c)), m, m.taken.Add(1) > m.capacity}, nil
}

func (m *machine) freeIdle() { m.taken.Store(m.open.Load()) }

func (t *tenant) OutOfMemory() bool { return t.refused }

func (t *tenant) Send(node int, line []byte) error {
	if t.refused {
		t.Backend.(*goroutines).outputs <- live.Output{Node: node, Kind: live.Broken, Data: []byte("lacks memory")}
		return nil
	}
	return t.Backend.Send(node, line)
}

func (t *tenant) Close() {
	t.Backend.Close()
	t.machine.open.Add(-1)
}

func TestResultDoesNotDependOnTheMemoryOfOtherRuns(t *testing.T) {
	const runs = 4
	for name, c := range map[string]struct {
		capacity             int32
		tapped               bool
		inconclusive, opened int
	}{
		"enough for all":  {capacity: runs, opened: runs},
		"enough for one":  {capacity: 1, opened: 2*runs - 1},
		"enough for none": {capacity: 0, opened: 2 * runs, inconclusive: runs},
		"logs are kept":   {capacity: 1, tapped: true, opened: runs},
	} {
		bubble(t, name, func(t *testing.T) {
			e, config, o := setup("echo", "correct")
			m := &machine{capacity: c.capacity}
			e.Open, e.FreeIdleMemory = m.Open, m.freeIdle
			o.Runs, o.KeepGoing = runs, true
			if c.tapped {
				config.Tap.Stderr = func(int) io.Writer { return io.Discard }
			}
			r := must(e.Random(t.Context(), config, o))
			if len(r.Inconclusive) != c.inconclusive || int(m.opened.Load()) != c.opened {
				t.Errorf("%d attempts; inconclusive: %v", m.opened.Load(), r.Inconclusive)
			}
		})
	}
}
