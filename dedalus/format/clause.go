package format

import (
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// layout selects the line breaks of a clause, apart from those that comments force.
type layout int

const (
	onOneLine    layout = iota
	bodyBelow           // after :-
	onePremise          // after :- and each premise
	oneBranch           // as onePremise, and before each or of a disjunction that does not fit
	fillNames           // in a list of names, before a name that does not fit
	sourceBreaks        // after :- and where the source broke between premises
)

// element is a token or a comment of a clause.
type element struct {
	syntax.Token
	index   int  // of the token in the file
	starts  bool // first on its line
	comment bool
	forces  bool // a comment that forces a line break
	opens   bool // a parenthesis, or the < of a count
	closes  bool
	role    syntax.Role
}

func (e element) isOr() bool { return e.role == syntax.RoleWord && e.Value == "or" }

// precedesOperand reports whether a parenthesis or a sign after a keyword begins something new.
func (e element) precedesOperand() bool {
	return e.role == syntax.RoleWord && slices.Contains([]string{"or", "after", "every", "from"}, e.Value)
}

// clause adds the rows of a clause. A fact that shares a line with the previous one, last, stays
// there if it fits.
func (f *formatter) clause(c, last *syntax.Clause) {
	if c.Tree().Observe != nil {
		f.verbatim(c)
		return
	}
	list, outside := f.elements(c)
	rows := f.render(list)
	if last != nil && !f.StartsLine(c.First) && !hasBody(last) && !hasBody(c) && len(rows) == 1 {
		above := &f.list[len(f.list)-1]
		code := above.code + "  " + rows[0].code
		if !above.commentOnly && above.comment == "" && above.indent == 0 && width(code) <= maxWidth {
			above.code = code
			above.comment = rows[0].comment
			rows = nil
		}
	}
	if len(rows) > 0 {
		rows[0].blank = len(f.list) > 0 && f.BlankLines(c.First) > 0
	}
	f.list = append(f.list, rows...)
	for _, i := range outside {
		f.comment(i, 0, true)
	}
}

// verbatim adds a clause as it is written.
func (f *formatter) verbatim(c *syntax.Clause) {
	text := f.Text[c.Tokens[0].Pos.Offset : c.End.Pos.Offset+1]
	for i, line := range strings.Split(tidy(text), "\n") {
		f.add(c.First, 0, line, i == 0)
	}
	f.trailing, f.ends = -1, false
}

func width(code string) int { return row{code: code}.width() }

func hasBody(c *syntax.Clause) bool {
	return slices.ContainsFunc(c.Tokens, func(t syntax.Token) bool { return t.Type == syntax.Implies })
}

// elements returns a clause's tokens and comments. A comma, a semicolon or :- moves before the
// comments that precede it if one of them ends a line. Comments that end up after the semicolon are
// outside the clause.
func (f *formatter) elements(c *syntax.Clause) (list []element, outside []int) {
	counts, roles := c.Tree().Body.Counts(), c.Roles()
	for i := c.First; i < c.Last; i++ {
		t := f.Tokens[i]
		e := element{Token: t, index: i, starts: f.StartsLine(i), comment: t.Type == syntax.Comment}
		e.forces = e.comment && (strings.HasPrefix(t.Value, "//") || lines(t) > 1)
		e.opens = t.Value == "(" || slices.ContainsFunc(counts, func(n *syntax.Count) bool { return n.Open == t })
		e.closes = t.Value == ")" || slices.ContainsFunc(counts, func(n *syntax.Count) bool { return n.Close == t })
		if !e.comment && len(roles) > 0 { // the semicolon has no role
			e.role, roles = roles[0], roles[1:]
		}
		at := len(list)
		if t.Value == "," || t.Value == ";" || t.Type == syntax.Implies {
			for at > 0 && list[at-1].comment {
				at--
			}
			if !slices.ContainsFunc(list[at:], func(e element) bool { return e.forces }) {
				at = len(list)
			}
		}
		list = slices.Insert(list, at, e)
	}
	end := len(list)
	for list[end-1].comment {
		end--
	}
	for _, e := range list[end:] {
		outside = append(outside, e.index)
	}
	return list[:end], outside
}

// render lays a clause out.
func (f *formatter) render(list []element) []row {
	forced, body := false, false
	for _, e := range list {
		forced = forced || e.forces
		body = body || e.Type == syntax.Implies
	}
	layouts := []layout{onOneLine, bodyBelow, onePremise, oneBranch}
	switch {
	case forced:
		layouts = []layout{sourceBreaks}
	case !body && list[1].Type == syntax.Ident && syntax.OpenerOf(list[0].Value).List:
		layouts = []layout{onOneLine, fillNames}
	case !body:
		layouts = []layout{onOneLine}
	}
	var draft *formatter
	for _, l := range layouts {
		draft = f.write(list, l, false)
		if body && l != onOneLine && draft.list[0].width() > maxWidth {
			draft = f.write(list, l, true)
		}
		if !slices.ContainsFunc(draft.list, func(r row) bool { return r.width() > maxWidth }) {
			break
		}
	}
	f.trailing, f.column, f.ends = draft.trailing, draft.column, draft.ends
	return draft.list
}
