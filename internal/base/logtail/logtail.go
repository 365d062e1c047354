// Package logtail keeps the part of a log that explains why a process has ended.
package logtail

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"sync"
)

// A Tail prints tailLines lines, or traceLines lines of a longer stack trace after the traceContext
// lines that precede it.
const tailLines, traceLines, traceContext = 20, 30, 5

// lineWidth limits the length of a printed line.
const lineWidth = 300

// Tail is a writer that keeps the end of a log, and the beginning of a stack trace that ends it. It is
// safe for concurrent use.
type Tail struct {
	mu   sync.Mutex
	text []byte
}

func (t *Tail) Write(data []byte) (int, error) {
	const keep = 8 << 10
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, data...)
	if len(t.text) <= 4*keep {
		return len(data), nil
	}
	// The last line may be incomplete.
	end := bytes.LastIndexByte(t.text, '\n') + 1
	var kept []byte
	for _, line := range excerpt(t.text[:end], true) {
		kept = fmt.Appendf(kept, "%.*s\n", lineWidth, line)
	}
	t.text = append(kept, t.text[end:min(len(t.text), end+keep)]...)
	return len(data), nil
}

// excerpt selects the lines of a log to print. If more text may follow, it includes the last lines.
func excerpt(text []byte, more bool) []string {
	lines := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
	start, tail := TraceStart(lines), max(0, len(lines)-tailLines)
	if start < 0 || start-traceContext >= tail {
		return lines[tail:]
	}
	first, end := max(0, start-traceContext), start+traceLines
	if !more && !slices.ContainsFunc(lines[tail:], isOutsideTrace) {
		tail = len(lines)
	}
	if end >= tail {
		return lines[first:]
	}
	return slices.Concat(lines[first:end], []string{"…"}, lines[tail:])
}

func isOutsideTrace(line string) bool { return !InTrace(line) }

// Reset forgets the log.
func (t *Tail) Reset() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = t.text[:0]
}

// String returns the last lines, each indented and preceded by a newline.
func (t *Tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return indent(excerpt(t.text, false))
}

func indent(lines []string) string {
	var b strings.Builder
	for _, line := range lines {
		fmt.Fprintf(&b, "\n  %.*s", lineWidth, strings.ToValidUTF8(line, "?"))
	}
	return b.String()
}
