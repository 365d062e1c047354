package dedalus

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
)

// Molly reads a directive, an expectation or a lint comment only from one line that begins with "//" and a
// keyword. This file rejects the stray ones: in another form of comment, or continued without the keyword.
// A second "//" disables a line, as it does a clause.

// annotation is a kind of comment that Molly interprets.
type annotation struct {
	keyword string
	code    string // of its errors
	noun    string
}

var (
	directiveComment   = annotation{directiveWord, "directive", "a directive"}
	expectationComment = annotation{"expect", "expect", "an expectation"}
	lintComment        = annotation{lintWord, "ignore", "a lint comment"}
)

const (
	assignmentPattern = `[\w.?-]+=\S`
	verdictPattern    = `(→|->)\s*(certified|vacuous|counterexample|proved|refuted)\b`
)

var (
	beginsWithAssignment = lazy.Regexp(`^` + assignmentPattern)
	// onlyAssignments matches key=value words, whose values can have lists and tuples, and a verdict.
	onlyAssignments = lazy.Regexp(`^((` + assignmentPattern + `(\([^)]*\)( from )?|, |\S)*|` + verdictPattern + `)(\s+|$))+$`)
	statesVerdict   = lazy.Regexp(verdictPattern)
	lintCommand     = lazy.Regexp(`^(?i:lint)[\s:-]+(?:file-)?ignore\s+([a-z-]+)`)
)

// commentLine is one line of a comment.
type commentLine struct {
	text  string           // without the delimiters, decoration and surrounding space
	start datalog.Position // of the comment, or of a later line of it
	at    datalog.Position // of text
	plain bool             // only "//" and space precede the text
	alone bool             // no code precedes it on its line
	block bool
	// width is that of a block comment if it has one line and ends that line. Otherwise it is 0.
	width int
}

func commentLines(s *source, t syntax.Token) (list []commentLine) {
	body, block := strings.CutPrefix(t.Value, "/*")
	if block {
		body = "/*" + strings.TrimSuffix(body, "*/")
	}
	start := ast.Position(t.Pos)
	code := []rune(s.lines.Line(start.Line))
	for i, line := range strings.Split(body, "\n") {
		text := strings.TrimLeftFunc(line, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("/*!#", c) })
		prefix := line[:len(line)-len(text)]
		l := commentLine{start: start, at: start, block: block, plain: strings.TrimSpace(prefix) == "//"}
		l.text = strings.TrimRightFunc(text, func(c rune) bool { return unicode.IsSpace(c) || c == '*' })
		l.at.Column += utf8.RuneCountInString(prefix)
		l.alone = i > 0 || strings.TrimSpace(string(code[:min(start.Column-1, len(code))])) == ""
		if block && strings.HasSuffix(strings.TrimSpace(string(code)), t.Value) {
			l.width = utf8.RuneCountInString(t.Value)
		}
		if i == 0 {
			prefix = strings.TrimLeft(prefix, "/") // the comment's own slashes
		}
		if !strings.Contains(prefix, "//") {
			list = append(list, l)
		}
		start.Line, start.Column = start.Line+1, 1
	}
	return list
}

// meant returns the annotation that a line resembles, and its first word, even if the keyword is mistyped.
func (l commentLine) meant() (_ annotation, first string, ok bool) {
	first, _, _ = strings.Cut(l.text, ":")
	if m := lintCommand().FindStringSubmatch(l.text); m != nil {
		_, known := CodeNamed(m[1])
		return lintComment, first, known
	}
	if rest, ok := strings.CutPrefix(l.text, directiveWord+":"); ok {
		rest = strings.TrimSpace(rest)
		return directiveComment, first, rest == "" || beginsWithAssignment().MatchString(rest)
	}
	if word, ok := resemblesDirective(l.text); ok {
		return directiveComment, word, true
	}
	word, rest := cutWord(strings.Replace(l.text, ":", " ", 1))
	rest = strings.TrimSpace(rest)
	assigns, verdict := onlyAssignments().MatchString(rest), statesVerdict().MatchString(rest)
	if first == expectationComment.keyword {
		return expectationComment, word, assigns || verdict
	}
	return expectationComment, word, assigns && verdict && strings.HasPrefix(strings.ToLower(word), expectationComment.keyword)
}

// honored returns the annotation that Molly reads from a line.
func (l commentLine) honored() (annotation, bool) {
	for _, a := range []annotation{directiveComment, expectationComment, lintComment} {
		if l.plain && !l.block && strings.HasPrefix(l.text, a.keyword+":") {
			return a, true
		}
	}
	return annotation{}, false
}

// checkStrayComments reports the comments that look like annotations but would have no effect.
func checkStrayComments(r *report.Reporter, s *source, comments []syntax.Token) {
	var previous commentLine
	var open annotation // the one that the previous line begins or continues
	indent := 0         // the column of its keyword
	for _, t := range comments {
		for _, l := range commentLines(s, t) {
			if r.Canceled() || len(r.List) >= maxSyntaxErrors {
				return
			}
			follows := previous.at.IsValid() && previous.at.Line == l.at.Line-1
			previous = l
			if !follows {
				open = annotation{}
			}
			if a, ok := l.honored(); ok {
				open, indent = a, l.at.Column
				continue
			}
			if a, first, ok := l.meant(); ok {
				// The parsers of directives and expectations report a mistyped keyword after "//".
				if !l.plain || l.block || a == lintComment {
					l.reportForm(r, a, first)
				}
				open, indent = a, l.at.Column
				continue
			}
			indented := l.at.Column > indent && beginsWithAssignment().MatchString(l.text)
			switch {
			case !l.alone:
				open = annotation{}
			case open != annotation{} && open != lintComment && (indented || onlyAssignments().MatchString(l.text)):
				if statesVerdict().MatchString(l.text) { // a directive has no verdict
					open = expectationComment
				}
				l.reportKeyword(r, open)
			case !follows && onlySettings(l.text):
				l.reportKeyword(r, directiveComment)
			default:
				open = annotation{}
			}
		}
	}
}

// onlySettings reports whether a text would be a valid directive after the keyword.
func onlySettings(text string) bool {
	var s Settings
	words := strings.Fields(text)
	return len(words) > 0 && !slices.ContainsFunc(words, func(word string) bool {
		key, value, _ := strings.Cut(word, "=")
		return s.Set(key, value) != nil
	})
}

const disableHint = "; to disable it, begin the line with `// //`"

// reportForm reports an annotation in the wrong form of comment.
func (l commentLine) reportForm(r *report.Reporter, a annotation, first string) {
	at := ast.Span{Pos: l.at, Width: utf8.RuneCountInString(first)}
	r.Fail(at, a.code, "this comment would be ignored: "+a.noun+` must begin with "// `+a.keyword+`:"`,
		"write it in a `//` comment"+disableHint)
	switch {
	case !strings.HasPrefix(l.text, a.keyword+":"):
	case !l.block:
		r.Fix("write `//`", ast.Span{Pos: l.start, Width: l.at.Column - l.start.Column}.Replace("// "))
	case l.width > 0:
		r.Fix("write `//`", ast.Span{Pos: l.start, Width: l.width}.Replace("// "+l.text))
	}
}

// reportKeyword reports a line that lacks the keyword of an annotation.
func (l commentLine) reportKeyword(r *report.Reporter, a annotation) {
	at := ast.Span{Pos: l.at, Width: utf8.RuneCountInString(l.text)}
	if a == expectationComment {
		r.Fail(at, a.code, `this line would be ignored: an expectation has one line, which begins with "// expect:"`,
			"join it to the previous line, or begin it with `// expect:`"+disableHint)
		return
	}
	r.Fail(at, a.code, `this line would be ignored: each line of a directive begins with "// molly:"`,
		"write `// molly: "+l.text+"`"+disableHint)
	if !l.block {
		r.Fix("write `molly:`", ast.Span{Pos: l.start, Width: l.at.Column - l.start.Column}.Replace("// molly: "))
	}
}

// HasStrayComment reports whether a text has a directive, an expectation or a lint comment in a form that
// Molly rejects.
func HasStrayComment(name, text string) bool {
	s, r := newSource(Source{Name: name, Text: text}, directory{}), report.New()
	r.Add(s.lines)
	checkStrayComments(r, s, syntax.ScanComments(name, s.Text))
	return len(r.List) > 0
}
