package logtail

import (
	"bytes"
	"slices"
	"strings"
	"sync"

	"molly/internal/base/lazy"
)

const pythonOpening = "Traceback (most recent call last):"

var (
	// traceOpening matches a line that certainly begins a stack trace. A logged error may be any other
	// traceHeader, so that needs a callFrame on the next line.
	traceOpening = lazy.Regexp(`^(Traceback \(most recent call last\):|panic: |fatal error: |` +
		`goroutine \d+ \[running\]:|thread '.*panicked at |Exception in thread )`)
	callFrame = lazy.Regexp(`^\s+at \S`)
)

// FirstTrace is a writer that keeps the first stack trace of a log. A program may survive the death of
// a thread, and its later output then pushes the trace out of a Tail. It is safe for concurrent use.
type FirstTrace struct {
	mu       sync.Mutex
	partial  []byte // the beginning of an unfinished line
	previous string // the last finished line
	lines    []string
	foreign  int  // the lines since the opening that are not a part of the trace
	python   bool // the trace still lacks the exception that follows its frames
}

func (f *FirstTrace) Write(data []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for part := range bytes.Lines(data) {
		if f.foreign > maxForeign {
			break
		}
		f.partial = append(f.partial, part[:min(len(part), lineWidth-len(f.partial))]...)
		if bytes.HasSuffix(part, []byte("\n")) {
			f.add(strings.TrimRight(string(f.partial), "\r\n"))
			f.partial = f.partial[:0]
		}
	}
	return len(data), nil
}

func (f *FirstTrace) add(line string) {
	if line == "" {
		return
	}
	previous := f.previous
	f.previous = line
	switch {
	case traceOpening().MatchString(line) && f.lines == nil, line == pythonOpening && f.foreign == 0:
		f.python = line == pythonOpening
	case f.lines == nil:
		if !callFrame().MatchString(line) || !traceHeader().MatchString(previous) {
			return
		}
		f.lines = []string{previous}
	case traceOpening().MatchString(line) && !goStack().MatchString(line): // a second trace
		f.foreign = maxForeign + 1
		return
	case InTrace(line):
	case f.python && (traceHeader().MatchString(line) || (f.foreign == 0 && InTrace(previous))):
		f.python = !traceHeader().MatchString(line) // otherwise the line may be from another thread
	case len(f.lines) == 1 && strings.HasSuffix(previous, ":"): // the message of a panic in Rust
	default:
		f.foreign++
		return
	}
	f.lines = append(f.lines, line)
	if len(f.lines) > traceLines { // the innermost frame is at either end
		f.lines = slices.Replace(f.lines, traceLines/2, traceLines/2+2, "…")
	}
}

// String returns the lines of the trace as a Tail does, or "".
func (f *FirstTrace) String() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return indent(f.lines)
}
