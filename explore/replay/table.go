package replay

import (
	"fmt"
	"io"
	"strings"
)

// Table writes one line per trace, in aligned columns.
type Table struct {
	W io.Writer
	// Paint, if not nil, colors a status.
	Paint func(Status, string) string

	width int
}

// NewTable returns a table whose first column fits the file names.
func NewTable(w io.Writer, files []File) *Table {
	t := &Table{W: w}
	for _, f := range files {
		t.width = max(t.width, len([]rune(f.Name)))
	}
	return t
}

// Add writes the line of a trace.
func (t *Table) Add(r *Result) error {
	const statuses = len(Unreadable)
	status := fmt.Sprintf("%-*s", statuses, r.Status)
	if t.Paint != nil {
		status = t.Paint(r.Status, status)
	}
	text := strings.ReplaceAll(r.String(), "\n", "\n    ")
	if r.Accepted {
		text += "; accepted"
	}
	_, err := fmt.Fprintf(t.W, "%-*s  %s  %s\n", t.width, r.Name, status, text)
	return err
}
