package format

import (
	"strings"
	"unicode/utf8"
)

// row is an output line: code, a comment, or both.
//
// Invariant: code or comment is not empty.
type row struct {
	blank       bool // an empty line comes before it
	indent      int
	code        string // or a comment on a line of its own
	commentOnly bool   // code is such a comment
	comment     string // a trailing comment, or the continuation of the one above
}

// width is the number of columns up to the end of the code.
func (r row) width() int {
	if r.code == "" {
		return 0
	}
	return r.indent + utf8.RuneCountInString(r.code)
}

// aligned reports whether the row's trailing comment is aligned with its neighbors'.
func (r row) aligned() bool {
	return r.comment != "" && !strings.Contains(r.comment, "\n") && !strings.Contains(r.code, "\n")
}

// commentGap is the number of spaces before a trailing comment.
const commentGap = 2

// join renders rows, aligning the trailing comments of consecutive rows.
func join(list []row) string {
	var b strings.Builder
	for i := 0; i < len(list); {
		end, width := i, 0
		for end < len(list) && list[end].aligned() && (end == i || !list[end].blank) {
			width = max(width, list[end].width())
			if list[end].code == "" {
				width = max(width, deepest)
			}
			end++
		}
		if end == i {
			width = list[i].width()
			end++
		}
		for _, r := range list[i:end] {
			r.write(&b, width+commentGap)
		}
		i = end
	}
	return b.String()
}

// write writes a row with its comment at a column, from 0.
func (r row) write(b *strings.Builder, column int) {
	if r.blank {
		b.WriteByte('\n')
	}
	if r.code != "" {
		b.WriteString(strings.Repeat(" ", r.indent) + r.code)
	}
	if r.comment != "" {
		b.WriteString(strings.Repeat(" ", max(commentGap, column-r.width())) + r.comment)
	}
	b.WriteByte('\n')
}
