package live

import (
	"bytes"
	"fmt"
)

// LimitError is an error of Backend.Send that makes a run inconclusive, because no node is at fault.
type LimitError string

func (e LimitError) Error() string { return string(e) }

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
