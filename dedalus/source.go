package dedalus

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/textfile"
	"molly/protocols"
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

	raw        string    // the content before decoding
	includedBy inclusion // the clause that has loaded it, unless Named
	bundled    bool      // it was loaded with the text that Molly ships; Library is also set for other file systems
	confined   string    // its constants that are named like a variable of a bundled file
}

// inclusion identifies an include clause by its file and its quoted name, which survive edits.
type inclusion struct{ file, name string }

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
	lines *report.File
	dir   directory // where its includes are looked up first
}

const byteOrderMark = "\uFEFF"

func newSource(s Source, f directory) *source {
	s.raw, s.Marked = s.Text, strings.HasPrefix(s.Text, byteOrderMark)
	s.Text = syntax.Decode(s.Text)
	return &source{Source: s, lines: report.NewFile(s.Name, s.Text), dir: f}
}

func (f fileRef) source(text string, named bool) Source {
	s := Source{Name: f.path, Named: named, Text: text, Library: f.library != nil}
	if s.Library {
		s.bundled = protocols.IsBundled(f.path, text)
	} else {
		s.Path = f.real()
	}
	return s
}

// checkEncoding reports an oversized text, or the first byte that is not UTF-8.
func (s *source) checkEncoding(r *report.Reporter) bool {
	if len(s.raw) > textfile.MaxSize {
		r.Fail(ast.Span{Pos: datalog.Position{File: s.Name}}, "file", reason(&textfile.SizeError{Limit: textfile.MaxSize}), "")
		return false
	}
	if utf8.ValidString(s.Text) {
		return true
	}
	for i := 0; i < len(s.Text); {
		c, size := utf8.DecodeRuneInString(s.Text[i:])
		if c == utf8.RuneError && size == 1 {
			r.Fail(ast.Span{Pos: s.lines.At(i), Width: 1}, "encoding",
				fmt.Sprintf("byte 0x%02X is not UTF-8", s.Text[i]),
				"save the file as UTF-8")
			return false
		}
		i += size
	}
	return true
}
