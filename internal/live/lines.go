package live

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
)

// ErrBacklog is the error of Backend.Send beyond MaxBacklog.
var ErrBacklog = fmt.Errorf(
	"stopped reading standard input or cannot keep up: %d MiB are waiting", MaxBacklog>>20)

// Lines is a writer that turns a node's stream into outputs.
type Lines struct {
	Node    int
	Kind    OutputKind
	Emit    func(Output)
	partial []byte
}

func (l *Lines) Write(data []byte) (int, error) {
	for part := range bytes.Lines(data) {
		l.partial = append(l.partial, part...)
		if len(l.partial) > MaxLine {
			l.partial = nil
			if l.Kind == Stdout {
				l.Emit(Output{l.Node, Broken, fmt.Appendf(nil, "wrote a line over %d MiB", MaxLine>>20)})
			}
		} else if part[len(part)-1] == '\n' {
			if line := bytes.TrimSpace(l.partial); len(line) > 0 {
				l.Emit(Output{l.Node, l.Kind, line})
			}
			l.partial = nil
		}
	}
	return len(data), nil
}

// Tail is a writer that keeps the end of a log. It is safe for concurrent use.
type Tail struct {
	mu   sync.Mutex
	text []byte
}

func (t *Tail) Write(data []byte) (int, error) {
	const keep = 8 << 10
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.text = append(t.text, data...); len(t.text) > 2*keep {
		t.text = append(t.text[:0], t.text[len(t.text)-keep:]...)
	}
	return len(data), nil
}

// String returns the last lines, each indented and preceded by a newline.
func (t *Tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines := strings.FieldsFunc(string(t.text), func(r rune) bool { return r == '\n' || r == '\r' })
	var b strings.Builder
	for _, line := range lines[max(0, len(lines)-20):] {
		fmt.Fprintf(&b, "\n  %.200s", line)
	}
	return b.String()
}
