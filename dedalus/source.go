package dedalus

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/alecthomas/participle/v2/lexer"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/textfile"
)

// Source is a source file of a program.
type Source struct {
	// Name is the name that positions use: as given, or as found by an include.
	Name string
	// Path is the file's real path. It is empty for standard input, strings and bundled files.
	Path string
	// Library means that the file is bundled.
	Library bool
	// Named means that the file was loaded directly, not included.
	Named bool
	// Text is the decoded content: UTF-8 with LF line endings.
	Text string
	// Marked means that the file begins with a byte order mark, which Text omits.
	Marked bool

	raw string // the content before decoding
}

// Bytes returns the exact bytes of the source.
func (s Source) Bytes() []byte {
	if s.raw != "" {
		return []byte(s.raw)
	}
	if s.Marked {
		return []byte(byteOrderMark + s.Text)
	}
	return []byte(s.Text)
}

// source is a Source with a line index.
type source struct {
	Source
	name   string
	dir    directory // where its includes are looked up first
	starts []int     // the byte offset of each line
	order  int       // its index in load order
}

const byteOrderMark = "\uFEFF"

func newSource(s Source, f directory) *source {
	s.raw, s.Marked = s.Text, strings.HasPrefix(s.Text, byteOrderMark)
	s.Text = syntax.Decode(s.Text)
	src := &source{Source: s, name: s.Name, dir: f, starts: []int{0}}
	for i := 0; i < len(s.Text); i++ {
		if s.Text[i] == '\n' {
			src.starts = append(src.starts, i+1)
		}
	}
	return src
}

// line returns line n, counted from 1, without its terminator.
func (s *source) line(n int) string {
	if n < 1 || n > len(s.starts) {
		return ""
	}
	if n == len(s.starts) {
		return s.Text[s.starts[n-1]:]
	}
	return s.Text[s.starts[n-1] : s.starts[n]-1]
}

// at returns the position of a byte offset.
func (s *source) at(offset int) datalog.Position {
	n := len(s.starts)
	for n > 1 && s.starts[n-1] > offset {
		n--
	}
	column := utf8.RuneCountInString(s.Text[s.starts[n-1]:offset]) + 1
	return datalog.Position{File: s.name, Line: n, Column: column}
}

func (f fileRef) source(text string, named bool) Source {
	s := Source{Name: f.path, Named: named, Text: text, Library: f.library != nil}
	if !s.Library {
		s.Path = f.real()
	}
	return s
}

func position(p lexer.Position) datalog.Position {
	return datalog.Position{File: p.Filename, Line: p.Line, Column: p.Column}
}

func spanOf(t syntax.Token) span { return span{position(t.Pos), syntax.Width(t)} }

// checkEncoding reports an oversized text, or the first byte that is not UTF-8.
func (s *source) checkEncoding(r *reporter) bool {
	if len(s.raw) > textfile.MaxSize {
		r.fail(span{pos: datalog.Position{File: s.name}}, "file", reason(&textfile.SizeError{Limit: textfile.MaxSize}), "")
		return false
	}
	if utf8.ValidString(s.Text) {
		return true
	}
	for i := 0; i < len(s.Text); {
		c, size := utf8.DecodeRuneInString(s.Text[i:])
		if c == utf8.RuneError && size == 1 {
			r.fail(span{s.at(i), 1}, "encoding",
				fmt.Sprintf("byte 0x%02X is not UTF-8", s.Text[i]),
				"save the file as UTF-8")
			return false
		}
		i += size
	}
	return true
}
