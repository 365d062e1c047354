package format

import (
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// maxWidth is the preferred maximum line width.
const maxWidth = 100

// Error holds the syntax errors that prevent formatting.
type Error struct {
	Diagnostics dedalus.Diagnostics
}

// Error renders the diagnostics with their source lines.
func (e *Error) Error() string {
	var b strings.Builder
	_ = e.Diagnostics.Render(&b) // writes to a Builder cannot fail
	return strings.TrimSuffix(b.String(), "\n")
}

// Source formats a program; name is the file name for errors. It preserves a byte order mark, and
// uses CRLF throughout if the first line does. UTF-16 becomes UTF-8, and CR becomes LF. The error
// is an *Error.
func Source(name, text string) (string, error) {
	out, err := source(name, text)
	if err != nil {
		return "", err
	}
	return out, nil
}

func source(name, text string) (string, *Error) {
	if found := dedalus.Malformed(name, text); len(found) > 0 {
		return "", &Error{found}
	}
	const mark = "\uFEFF"
	marked := strings.HasPrefix(text, mark)
	first := strings.IndexByte(text, '\n')
	windows := first > 0 && text[first-1] == '\r'
	text = syntax.Decode(text)

	f := formatter{File: syntax.Parse(name, text), trailing: -1}
	f.rows()
	out := join(f.list)
	if windows {
		out = strings.ReplaceAll(out, "\n", "\r\n")
	}
	if marked {
		out = mark + out
	}
	return out, nil
}

// formatter converts a file to rows.
type formatter struct {
	*syntax.File
	list []row

	trailing int  // the last token if it is, or continues, a trailing comment; else -1
	column   int  // the source column of that trailing comment
	ends     bool // the last comment takes the rest of its line
}

// rows converts the clauses and the comments between them to rows.
func (f *formatter) rows() {
	next := 0
	var last *syntax.Clause
	for _, c := range f.Clauses {
		for ; next < c.First; next++ {
			f.comment(next, 0, true)
			last = nil
		}
		f.clause(c, last)
		next, last = c.Last, c
	}
	for ; next < len(f.Tokens); next++ {
		f.comment(next, 0, true)
	}
}

// add starts a row with token i, keeping a preceding blank line if blank is set.
func (f *formatter) add(i, indent int, code string, blank bool) {
	blank = blank && len(f.list) > 0 && f.BlankLines(i) > 0
	f.list = append(f.list, row{blank: blank, indent: indent, code: code})
}

// comment keeps a comment's placement: on its own line, continuing a trailing comment, or trailing
// its line.
func (f *formatter) comment(i, indent int, blank bool) {
	text := tidy(f.Tokens[i].Value)
	last := &row{commentOnly: true}
	if len(f.list) > 0 {
		last = &f.list[len(f.list)-1]
	}
	alone := last.commentOnly || last.comment != ""
	switch {
	case f.StartsLine(i) && f.continues(i):
		f.list = append(f.list, row{comment: text})
		f.trailing = i
	case f.StartsLine(i), alone && f.ends:
		f.add(i, indent, text, blank)
		f.list[len(f.list)-1].commentOnly = true
		f.trailing = -1
	case last.commentOnly:
		last.code += " " + text
	case last.comment != "":
		last.comment += " " + text
		f.trailing = i
	default:
		last.comment = text
		f.trailing, f.column = i, f.Tokens[i].Pos.Column
	}
	f.ends = strings.HasPrefix(text, "//")
}

// continues reports whether a comment on its own line continues the trailing comment above it: both
// start in the same column, beyond any normal indentation.
func (f *formatter) continues(i int) bool {
	return i > 0 && f.trailing == i-1 && f.BlankLines(i) == 0 && f.list[len(f.list)-1].aligned() &&
		f.Tokens[i].Pos.Column == f.column && f.column > deepest+1 && lines(f.Tokens[i]) == 1
}

// tidy removes white space at the ends of a comment's lines.
func tidy(comment string) string {
	list := strings.Split(comment, "\n")
	for i := range list {
		list[i] = strings.TrimRight(list[i], " \t\r\f\v")
	}
	return strings.Join(list, "\n")
}

// lines is the number of lines of a token.
func lines(t syntax.Token) int { return strings.Count(t.Value, "\n") + 1 }
