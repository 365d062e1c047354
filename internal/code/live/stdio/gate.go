package stdio

import (
	"bytes"
	"context"
	"io"
	"sync/atomic"
	"time"
)

const (
	// pollInterval is also the least gap between lines, which orders them if busy is always false.
	pollInterval = time.Millisecond
	// handoverTime bounds how long all threads may sleep while one passes a line to another.
	handoverTime = 20 * time.Millisecond
)

// A gate writes each line only once the process has handled the previous one. A process with a
// thread per message then handles messages in the order of their delivery.
type gate struct {
	life     context.Context
	pipe     io.Writer
	busy     func() bool
	patience *atomic.Int64 // the longest delay of a Write, as a duration; 0 opens the gate
	paused   atomic.Bool

	written time.Time
	// timeouts counts consecutive writes that ran out of patience. Each halves the patience, so
	// that a process that is never idle does not slow down a replay.
	timeouts int
}

func (g *gate) Write(lines []byte) (n int, err error) {
	patience := time.Duration(g.patience.Load())
	if patience == 0 {
		return g.pipe.Write(lines)
	}
	for g.paused.Load() && g.life.Err() == nil {
		time.Sleep(pollInterval)
	}
	deadline := time.Now().Add(patience >> g.timeouts)
	for line := range bytes.Lines(lines) {
		if !g.awaitIdle(deadline) {
			g.timeouts++
			line = lines[n:]
		} else if n+len(line) == len(lines) {
			g.timeouts = 0
		}
		size, err := g.pipe.Write(line)
		g.written = time.Now()
		n += size
		if err != nil || n == len(lines) {
			return n, err
		}
	}
	return 0, nil
}

func (g *gate) awaitIdle(deadline time.Time) bool {
	for wasIdle := time.Since(g.written) > handoverTime; ; time.Sleep(pollInterval) {
		idle := !g.busy()
		if idle && wasIdle {
			return true
		}
		wasIdle = idle
		if !time.Now().Before(deadline) || g.life.Err() != nil {
			return false
		}
	}
}
