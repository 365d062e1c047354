package dedalus

import (
	"context"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// Comment is a line comment. This package interprets directives (Settings); others interpret
// comments such as expectations.
type Comment struct {
	Pos  datalog.Position // the position of the comment's opening slashes
	Text string           // what follows the slashes
	Line string           // the whole line, without its terminator
}

// Comments returns the line comments of a text, in order, or nil if it is not UTF-8. If ctx, which
// may be nil, ends, the list is incomplete.
func Comments(ctx context.Context, name, text string) []Comment {
	s := newSource(Source{Name: name, Text: text}, directory{})
	r := report.New()
	r.Ctx = ctx
	if !s.checkEncoding(r) {
		return nil
	}
	return commentsOf(syntax.ScanComments(name, s.Text), s.lines.Line, r)
}

// CommentsOf returns the line comments of a parsed file.
func CommentsOf(f *syntax.File) []Comment { return commentsOf(f.Tokens, f.Line, report.New()) }

func commentsOf(tokens []syntax.Token, line func(int) string, r *report.Reporter) []Comment {
	var list []Comment
	for _, t := range tokens {
		if r.Canceled() {
			break
		}
		if text, ok := lineComment(t); ok && t.Type == syntax.Comment {
			list = append(list, Comment{ast.Position(t.Pos), text, line(t.Pos.Line)})
		}
	}
	return list
}

// lineComment returns the text of a // comment.
func lineComment(t syntax.Token) (text string, ok bool) {
	text, ok = strings.CutPrefix(t.Value, "//")
	return strings.TrimSuffix(text, "\r"), ok
}
