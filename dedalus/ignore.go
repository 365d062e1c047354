package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Ignore is a comment that suppresses warnings, with a reason:
//
//	// lint:ignore CODE REASON        above a clause, after it on its line, or inside it
//	// lint:file-ignore CODE REASON   anywhere, for the whole file
//
// Errors cannot be ignored.
type Ignore struct {
	Pos    datalog.Position // the position of the comment's opening slashes
	Code   string
	Reason string
	Whole  bool // it applies to the whole file

	width   int
	line    string
	named   bool // its file was loaded directly, not included
	clauses []extent
	spaces  int // the number of spaces between a clause and the comment on the same line
}

// extent is the source range of a clause, from its first to its last character.
type extent struct{ first, last datalog.Position }

func (e extent) has(at datalog.Position) bool {
	return at.File == e.first.File && !before(at, e.first) && !before(e.last, at)
}

func before(a, b datalog.Position) bool {
	return a.Line < b.Line || (a.Line == b.Line && a.Column < b.Column)
}

// extents returns the source range of each clause.
func extents(name, text string) []extent {
	var list []extent
	for c := range syntax.ScanClauses(name, text) {
		first, last := c.End, c.End
		if n := len(c.Tokens); n > 0 {
			first = c.Tokens[0]
			if !c.Ended {
				last = c.Tokens[n-1]
			}
		}
		end := ast.Position(last.Pos)
		end.Column += max(0, utf8.RuneCountInString(last.Value)-1)
		list = append(list, extent{ast.Position(first.Pos), end})
	}
	return list
}

// lintWord begins a lint comment.
const lintWord = "lint"

// readIgnores parses a file's lint comments. Malformed ones are errors.
func readIgnores(r *report.Reporter, s *source, comments []syntax.Token) []Ignore {
	var list []Ignore
	var clauses []extent
	for _, t := range comments {
		text, ok := lineComment(t)
		if !ok {
			continue
		}
		rest, ok := strings.CutPrefix(strings.TrimLeftFunc(text, unicode.IsSpace), lintWord+":")
		if !ok {
			continue
		}
		verb, rest := cutWord(rest)
		code, reason := cutWord(rest)
		at := ast.SpanOf(t)
		ig := Ignore{Pos: at.Pos, Code: code, Reason: strings.TrimSpace(reason), Whole: verb == "file-ignore", width: at.Width, line: s.lines.Line(at.Pos.Line), named: s.Named}
		if problem, hint, near := ig.problem(verb); problem != "" {
			r.Fail(at, "ignore", problem, hint)
			if before, _, found := strings.Cut(t.Value, ig.Code); near != "" && found {
				from := at
				from.Pos.Column += utf8.RuneCountInString(before)
				from.Width = utf8.RuneCountInString(ig.Code)
				r.FixWith(near, from.Replace(near))
			}
			continue
		}
		if clauses == nil {
			clauses = extents(s.Name, s.Text)
		}
		ig.attach(clauses)
		list = append(list, ig)
	}
	return list
}

// cutWord splits off the first word of text.
func cutWord(text string) (word, rest string) {
	text = strings.TrimLeftFunc(text, unicode.IsSpace)
	if i := strings.IndexFunc(text, unicode.IsSpace); i >= 0 {
		return text[:i], text[i:]
	}
	return text, ""
}

// problem validates the comment. It returns the error message, a hint and a suggested code.
func (ig Ignore) problem(verb string) (problem, hint, near string) {
	const form = "write `// lint:ignore CODE REASON`, or file-ignore for the whole file"
	if verb != "ignore" && verb != "file-ignore" {
		hint := form
		if near := nearest.Word(verb, []string{"ignore", "file-ignore"}); near != "" {
			hint = fmt.Sprintf("did you mean `// lint:%s`?", near)
		}
		return fmt.Sprintf("unknown lint command %s", syntax.Brief(verb)), hint, ""
	}
	code, known := CodeNamed(ig.Code)
	switch {
	case ig.Code == "":
		return "missing diagnostic code to ignore", form, ""
	case !known:
		var names []string
		for _, c := range allCodes {
			if c.Warns() && c.Name != unusedIgnore {
				names = append(names, c.Name)
			}
		}
		near = nearest.Word(ig.Code, names)
		hint = cmp.Or(ast.DidYouMean(near), "the code appears in brackets after each warning")
		return fmt.Sprintf("unknown diagnostic code %s", syntax.Brief(ig.Code)), hint, near
	case !code.Warns():
		return fmt.Sprintf("%s is an error, which cannot be ignored", ig.Code), "fix the error instead", ""
	case ig.Code == unusedIgnore:
		return unusedIgnore + " cannot be ignored", "remove the unused comment", ""
	case ig.Reason == "":
		return fmt.Sprintf("missing reason for ignoring %s", ig.Code), "write the reason after the code", ""
	}
	return "", "", ""
}

// attach finds the clauses that the comment applies to: those that span its line, or else those on
// the next line that starts a clause.
func (ig *Ignore) attach(clauses []extent) {
	for _, c := range clauses {
		if c.first.Line <= ig.Pos.Line && ig.Pos.Line <= c.last.Line {
			ig.clauses = append(ig.clauses, c)
		}
	}
	if len(ig.clauses) > 0 {
		head := []rune(ig.line)[:ig.Pos.Column-1]
		for ig.spaces < len(head) && unicode.IsSpace(head[len(head)-1-ig.spaces]) {
			ig.spaces++
		}
		return
	}
	for _, c := range clauses {
		if before(ig.Pos, c.first) && (len(ig.clauses) == 0 || c.first.Line == ig.clauses[0].first.Line) {
			ig.clauses = append(ig.clauses, c)
		}
	}
}

// ignores reports whether the comment suppresses a diagnostic. Any file-ignore can suppress one
// without a position, except that an included file does not know the network of the spec.
func (ig Ignore) ignores(d Diagnostic) bool {
	// A premise without a match is the usual reason why a rule is unreachable.
	covered := d.Code == ig.Code || (d.Code == report.CodeNoMatch && ig.Code == "unreachable")
	switch {
	case d.Severity != Warning || !covered:
		return false
	case d.Code == "late-message":
		return ig.Whole && ig.named
	case ig.Whole:
		return d.Pos.File == ig.Pos.File || !d.Pos.IsValid()
	}
	return slices.ContainsFunc(ig.clauses, func(e extent) bool { return e.has(d.Pos) })
}

// withoutIgnored returns the diagnostics that no comment suppresses.
func withoutIgnored(ignores []Ignore, found Diagnostics) Diagnostics {
	if len(ignores) == 0 {
		return found
	}
	return slices.DeleteFunc(slices.Clone(found), func(d Diagnostic) bool {
		return slices.ContainsFunc(ignores, func(ig Ignore) bool { return ig.ignores(d) })
	})
}

// Unignored returns the diagnostics that no comment of the program suppresses. Accepted doubts become harmless.
func (p *Program) Unignored(found Diagnostics) Diagnostics {
	list := slices.Clone(withoutIgnored(p.ignores, p.withoutCaused(found)))
	for i, d := range list {
		list[i].Harmless = d.Harmless || p.Accepts(d.Code)
	}
	return list
}

// Ignores returns the program's lint comments.
func (p *Program) Ignores() []Ignore { return p.ignores }

// IgnoreComment returns the comment that suppresses a warning, and whether it belongs on the warning's line.
// Otherwise the warning is about no clause, and the comment can be anywhere in the file.
func (p *Program) IgnoreComment(d Diagnostic) (comment string, onLine bool) {
	if file := p.byName[d.Pos.File]; file != nil {
		onLine = slices.ContainsFunc(extents(file.Name, file.Text), func(e extent) bool { return e.has(d.Pos) })
	}
	verb := "file-ignore"
	if onLine {
		verb = "ignore"
	}
	return fmt.Sprintf("// %s:%s %s REASON", lintWord, verb, d.Code), onLine
}

// unusedIgnore is the code of a comment that ignores nothing.
const unusedIgnore = "unused-ignore"

// UnusedIgnores warns about lint:ignore comments that suppress nothing in found. It checks only codes
// for which judged is true; found must have all their diagnostics, ignored or not. Included files are
// skipped, because other programs may need their comments.
func (p *Program) UnusedIgnores(found Diagnostics, judged func(code string) bool) Diagnostics {
	var list Diagnostics
	for _, ig := range p.ignores {
		if !ig.named || !judged(ig.Code) || slices.ContainsFunc(found, ig.ignores) {
			continue
		}
		d := Diagnostic{
			Severity: Warning, Pos: ig.Pos, Code: unusedIgnore, Line: ig.line, Width: ig.width,
			Message: fmt.Sprintf("unused ignore comment: there is no %s warning here", ig.Code),
			Hint:    "remove it",
		}
		start := ig.Pos
		start.Column -= ig.spaces
		d.Fixes = []Fix{{"remove the comment", []Edit{{start, ig.width + ig.spaces, ""}}}}
		list = append(list, d)
	}
	return list
}
