package lsp

import (
	"sort"
	"strings"
	"unicode/utf8"
)

// Encoding is the unit in which a client counts columns.
type Encoding string

// The protocol's position encodings. The default is UTF-16.
const (
	UTF8  Encoding = "utf-8"
	UTF16 Encoding = "utf-16"
	UTF32 Encoding = "utf-32"
)

// units returns the number of code units of r, whose UTF-8 encoding has size bytes.
func (e Encoding) units(r rune, size int) int {
	switch {
	case e == UTF8:
		return size
	case e == UTF16 && r >= 0x10000:
		return 2
	}
	return 1
}

const byteOrderMark = "\uFEFF"

// lines is the immutable content of a file, indexed by line. Lines end with \n, \r\n or \r.
type lines struct {
	content string
	source  string // content with each lone \r replaced by \n, so that offsets stay the same
	starts  []int  // offset of each line, as the protocol counts
	rows    []int  // like starts, but as the parser counts: line 1 begins after the byte order mark
	enc     Encoding
}

func newLines(content string, enc Encoding) *lines {
	t := &lines{content: content, source: content, enc: enc, starts: []int{0}, rows: []int{0}}
	if strings.HasPrefix(content, byteOrderMark) {
		t.rows[0] = len(byteOrderMark)
	}
	if strings.Contains(content, "\r") {
		t.source = strings.NewReplacer("\r\n", "\r\n", "\r", "\n").Replace(content)
	}
	for i := range len(t.source) {
		if t.source[i] == '\n' {
			t.rows, t.starts = append(t.rows, i+1), append(t.starts, i+1)
		}
	}
	return t
}

// offset converts a protocol position to a byte offset. Positions past the end of a line or of the
// text are clamped.
func (t *lines) offset(p Position) int {
	if p.Line < 0 {
		return 0
	}
	if p.Line >= len(t.starts) {
		return len(t.content)
	}
	i, end := t.starts[p.Line], len(t.content)
	if p.Line+1 < len(t.starts) {
		end = t.starts[p.Line+1]
	}
	line := strings.TrimRight(t.content[i:end], "\r\n")
	for left := p.Character; left > 0 && line != ""; {
		r, size := utf8.DecodeRuneInString(line)
		left -= t.enc.units(r, size)
		if left < 0 {
			break // in the middle of a character
		}
		i, line = i+size, line[size:]
	}
	return i
}

// position converts a byte offset to a protocol position.
func (t *lines) position(offset int) Position {
	offset = min(max(offset, 0), len(t.content))
	n := sort.SearchInts(t.starts, offset+1) - 1
	p := Position{Line: n}
	for i, r := range t.content[t.starts[n]:offset] {
		size := utf8.RuneLen(r)
		if r == utf8.RuneError {
			_, size = utf8.DecodeRuneInString(t.content[t.starts[n]+i:])
		}
		p.Character += t.enc.units(r, size)
	}
	return p
}

// between converts two byte offsets to a protocol range.
func (t *lines) between(from, to int) Range { return Range{t.position(from), t.position(to)} }

// sourceOffset converts a parser position to a byte offset. Line and column start at 1, and columns
// count characters.
func (t *lines) sourceOffset(line, column int) int {
	if line < 1 || line > len(t.rows) {
		return min(t.rows[0], len(t.content))
	}
	i, end := t.rows[line-1], len(t.content)
	if line < len(t.rows) {
		end = t.rows[line] - 1
	}
	for rest := t.content[i:end]; column > 1 && rest != ""; column-- {
		_, size := utf8.DecodeRuneInString(rest)
		i, rest = i+size, rest[size:]
	}
	return i
}

// row converts a protocol line to a parser line, which starts at 1.
func (t *lines) row(line int) int {
	return sort.SearchInts(t.rows, t.offset(Position{Line: line})+1)
}

// body returns the text that the parser sees, and its offset in the content.
func (t *lines) body() (string, int) { return t.source[t.rows[0]:], t.rows[0] }

// replace returns the text with a range replaced.
func (t *lines) replace(r Range, with string) *lines {
	from, to := t.offset(r.Start), t.offset(r.End)
	if to < from {
		from, to = to, from
	}
	return newLines(t.content[:from]+with+t.content[to:], t.enc)
}
