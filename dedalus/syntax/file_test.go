package syntax

import "testing"

const text = `// title

// about p
/* more */
p("a")@1; // first
// not about q

q(X) :- // why
	p(X);
r(`

// The cursor can be in a token, after one, between clauses or in an incomplete clause.
func TestCursor(t *testing.T) {
	f := Parse("x", text)
	for _, c := range []struct {
		line, column int
		token        string // or empty
		clause       int    // or -1
	}{
		{1, 1, "// title", -1}, {2, 1, "", -1}, {5, 1, "p", 0}, {5, 2, "(", 0}, {5, 9, ";", 0}, {5, 10, ";", 0}, {5, 11, "// first", -1},
		{8, 5, ")", 1}, {8, 5 + 1, ":-", 1}, {8, 90, "// why", 1}, {9, 1, "", 1}, {10, 3, "(", 2}, {99, 1, "(", 2},
	} {
		at := f.Offset(c.line, c.column)
		token := ""
		if i := f.TokenAt(at); i >= 0 {
			token = f.Tokens[i].Value
		}
		clause := -1
		for i := range f.Clauses {
			if f.Clauses[i] == f.ClauseAt(at) {
				clause = i
			}
		}
		if token != c.token || clause != c.clause {
			t.Errorf("%d:%d: token %q, clause %d", c.line, c.column, token, clause)
		}
	}
}
