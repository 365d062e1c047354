// Package terminal detects terminals and displays progress.
package terminal

import (
	"io"
	"os"

	"golang.org/x/term"
)

// Is reports whether a stream is a terminal.
func Is(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Dynamic reports whether a stream is a terminal that can move its cursor.
func Dynamic(w io.Writer) bool { return Is(w) && os.Getenv("TERM") != "dumb" }

// Clear clears the screen of a terminal.
func Clear(w io.Writer) {
	if Dynamic(w) {
		_, _ = io.WriteString(w, "\x1b[H\x1b[2J") // the next write reports any error
	}
}

// Width returns the number of columns of a terminal, or 0 for any other stream.
func Width(w io.Writer) int {
	if f, ok := w.(*os.File); ok {
		if columns, _, err := term.GetSize(int(f.Fd())); err == nil {
			return columns
		}
	}
	return 0
}
