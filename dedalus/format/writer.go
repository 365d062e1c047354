package format

import (
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// writer writes the elements of one clause as rows.
type writer struct {
	formatter *formatter
	layout    layout
	oneHead   bool // break the line after each head
	rule      bool

	code   strings.Builder // of the current row
	indent int
	first  int  // the current row's first token
	blank  bool // keep a blank line before it
	breaks bool // break the line before the next token

	before element // the last token other than a comment
	last   element // the current row's last token or comment
	sign   bool    // before is a sign, not an operator
	inBody bool
	depth  int  // of parentheses and counts
	value  bool // before is the keyword default

	tooWide []bool // for each open parenthesis or count, whether it does not fit on its line
}

// write renders a clause in one layout. It returns a formatter with only that clause's rows.
func (f *formatter) write(list []element, l layout, oneHead bool) *formatter {
	w := &writer{formatter: &formatter{File: f.File, trailing: -1}, layout: l, oneHead: oneHead}
	w.rule = slices.ContainsFunc(list, func(e element) bool { return e.Type == syntax.Implies })
	for i, e := range list {
		rest := list[i+1:]
		switch {
		case e.forces:
			w.end()
			w.formatter.comment(e.index, w.indentation(), w.blankKept())
		case e.comment && w.breaks && !e.starts && rest[0].starts:
			w.end() // it describes the preceding code
			w.formatter.comment(e.index, 0, false)
		default:
			w.token(e, rest)
		}
	}
	w.end()
	return w.formatter
}

// end ends the current row.
func (w *writer) end() {
	w.breaks = false
	if w.code.Len() == 0 {
		return
	}
	w.formatter.add(w.first, w.indent, w.code.String(), w.blank)
	w.code.Reset()
}

// begin begins a row.
func (w *writer) begin(e element) {
	w.indent, w.first, w.blank = w.indentation(), e.index, w.blankKept()
	if e.isOr() { // a branch is aligned with the premises, as editors indent it
		w.indent = step
	}
}

// blankKept reports whether blank lines are kept here: between premises, if source line breaks are
// kept.
func (w *writer) blankKept() bool {
	return w.layout == sourceBreaks && w.inBody && w.depth == 0 && w.before.Value == ","
}

// The indentation of continuation lines, outside and inside parentheses.
const (
	step    = 4
	deepest = 2 * step
)

// indentation returns the indentation of a new row.
func (w *writer) indentation() int {
	switch {
	case len(w.formatter.list) == 0 && w.code.Len() == 0:
		return 0
	case w.depth > 0:
		return deepest
	case w.rule && !w.inBody && w.before.Value == ",": // heads are aligned, so that the body stands out
		return 0
	default:
		return step
	}
}

// token writes a token, or a comment that is written like one.
func (w *writer) token(e element, rest []element) {
	if w.breaks || (e.isOr() && w.breaksBeforeOr()) {
		w.end()
	}
	if w.code.Len() == 0 {
		w.begin(e)
	} else {
		if w.spaced(e) {
			w.code.WriteByte(' ')
		}
		if w.layout == fillNames && (e.Type == syntax.Ident || e.Type == syntax.String) && w.depth == 0 && w.before.Value == "," &&
			w.indent+width(w.code.String()+e.Value)+columnsWidth(rest)+len(",") > maxWidth {
			code := strings.TrimSuffix(w.code.String(), " ")
			w.code.Reset()
			w.code.WriteString(code)
			w.end()
			w.begin(e)
		}
	}
	if e.comment {
		w.code.WriteString(tidy(e.Value))
		w.last = e
		return
	}
	if e.opens {
		w.tooWide = append(w.tooWide[:w.depth], w.indent+width(w.code.String())+groupWidth(rest) > maxWidth)
	}
	w.code.WriteString(e.Value)
	w.note(e)
	w.breaks = w.breaksAfter(e, rest)
}

// breaksBeforeOr reports whether the line breaks before an or of the innermost disjunction.
func (w *writer) breaksBeforeOr() bool {
	return (w.layout == oneBranch || w.layout == sourceBreaks) && w.tooWide[w.depth-1]
}

// groupWidth is the width of a parenthesis, of the elements that it encloses, and of the `),` after them.
func groupWidth(rest []element) int {
	open := element{Value: "(", opens: true}
	w := &writer{inBody: true, depth: 1, before: open, last: open}
	n := len("(,")
	for _, e := range rest {
		if w.depth == 0 || n > maxWidth {
			break
		}
		if e.comment {
			continue
		}
		if w.spaced(e) {
			n++
		}
		n += width(e.Value)
		w.note(e)
	}
	return n
}

// columnsWidth is the width of the columns, key and options that follow a declared name.
func columnsWidth(rest []element) (n int) {
	depth := 0
	for _, e := range rest {
		switch {
		case e.Value == "(":
			depth++
		case e.Value == ")":
			depth--
		case depth == 0 && (e.Value == "," || e.Value == ";" || e.comment):
			return n
		case depth == 0 || e.Value == ",":
			n++ // a space
		}
		n += width(e.Value)
	}
	return n
}

// note remembers a token.
func (w *writer) note(t element) {
	w.sign = t.Value == "-" && (w.value || !operand(w.before))
	w.value = t.Value == "default" && w.before.Value == ")" && w.depth == 0 && !w.inBody
	w.before, w.last = t, t
	switch {
	case t.opens:
		w.depth++
	case t.closes:
		w.depth--
	case t.Type == syntax.Implies:
		w.inBody = true
	}
}

// breaksAfter reports whether the line breaks after a token.
func (w *writer) breaksAfter(e element, rest []element) bool {
	switch {
	case w.layout == onOneLine || w.layout == fillNames:
		return false
	case e.Type == syntax.Implies:
		return true
	case e.Value != "," || w.depth > 0 || !w.rule:
		return false
	case !w.inBody && (w.oneHead || w.layout != sourceBreaks):
		return w.oneHead
	case w.layout == sourceBreaks:
		next := slices.IndexFunc(rest, func(e element) bool { return !e.comment })
		return e.starts || slices.ContainsFunc(rest[:next+1], func(e element) bool { return e.starts })
	default:
		return w.layout == onePremise || w.layout == oneBranch
	}
}

// operand reports whether an operand ends with a token.
func operand(t element) bool {
	return (t.Type == syntax.Ident && !t.precedesOperand()) || t.Type == syntax.Int || t.Type == syntax.String || t.closes
}

// spaced reports whether a space comes before a token.
func (w *writer) spaced(t element) bool {
	p := w.last
	switch {
	case t.closes || t.Value == "," || t.Value == ";":
		return false
	case p.Type == syntax.Comment:
		return true
	case p.role == syntax.RoleColumn:
		return false
	case p.opens || p.Value == "@" || t.Value == "@" || (w.sign && p.Value == "-"):
		return false
	case t.opens:
		return p.Type != syntax.Ident || w.value || p.precedesOperand()
	case t.Type == syntax.Dots:
		return p.Type == syntax.Ident // a name can have dots
	case p.Type == syntax.Dots:
		return t.Type == syntax.Ident
	case !w.inBody && (t.Type == syntax.Compare || p.Type == syntax.Compare):
		return false // of an aggregate
	default:
		return true
	}
}
