package dedalus_test

import (
	"strings"
	"testing"

	"molly/dedalus"
)

// Each form of another dialect gets a hint, and the clause that the hint describes is valid.
func TestDialectHints(t *testing.T) {
	const (
		pair    = `q("a", 1)@1; `
		triple  = `q("a", "b", 1)@1; `
		stored  = pair + `p("a", 1)@1; `
		next    = "p(N, X)@next :- q(N, X);"
		send    = "p(To, X)@async :- q(N, To, X);"
		input   = `peers("a", 1)@1..;`
		removal = "delete p(N, X)@next :- q(N, X);"
	)
	for _, c := range []struct{ facts, foreign, hint, ported string }{
		{pair, "p(x) :+ q(x)", next, next},
		{triple, "p@to(x) :~ q(to, x)", send, send},
		{triple, "p(to, x) :~ q(to, x)", send, send},
		{pair, ".input peers `source()`", input, input},
		{pair, ".output q `sink()`", "remove this line", ""},
		{pair, ".async q `sink()` `source()`", "remove this line", ""},
		{pair, ".persist q", "`persistent q;`", "persistent q;"},
		{pair, "# state\n.persist q", "`//`; for Hydro's dialect", "// state\npersistent q;"},
		{pair, "p(N, X)@next ← q(N, X);", "`:-`", next},
		{pair, "p(N) :- q(N, _), ¬q(N, 2);", "`notin`", "p(N) :- q(N, _), notin q(N, 2);"},
		{pair, "p(#N, X)@next :- q(N, X);", "remove `#`:", next},
		{pair, "p(N, X)@next :- q(#N, X);", "remove `#`:", next},
		{pair, "p(X, #N)@next :- q(N, X);", "move N to the first column", next},
		{stored, "persist[p, 2];", "`persistent p;`", "persistent p;"},
		{stored, "persist[p, q, 2]", removal, "persistent p; " + removal},

		// Similar mistakes keep their own hints.
		{pair, "p(N, #the value\nX) :- q(N, X);", "a comment begins", "p(N, //the value\nX) :- q(N, X);"},
		{pair, "p(N) :- q(N, _).input(N) :- p(N);", "ends with `;`", "p(N) :- q(N, _);input(N) :- p(N);"},
	} {
		_, found := dedalus.ParseString("foreign.ded", c.facts+c.foreign)
		if len(found) == 0 || !strings.Contains(found[0].Hint, c.hint) {
			t.Errorf("%s: got %#v, want a hint with %q", c.foreign, found, c.hint)
		}
		if _, found := dedalus.ParseString("ported.ded", c.facts+c.ported); found.HasErrors() {
			t.Errorf("%s: %v", c.ported, found)
		}
	}
}
