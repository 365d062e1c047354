package mutate_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/decide/mutate"
)

// An edit of one premise must leave the other premises and the rule's limit in place.
func TestEditsChangeOnePremise(t *testing.T) {
	const declarations = "const K = 2; p(\"a\", 1)@1; q(\"a\")@1;\n"
	for _, c := range []struct {
		rule              string
		premises          []string
		deleted, disabled string // the rule without its last premise, and with a false one
	}{
		{
			"may r(N) :- p(N, _), q(N) up to 1 times;", []string{"p(N, _)", "q(N)"},
			"may r(N) :- p(N, _) up to 1 times;", "may r(N) :- p(N, _), q(N), 0 > 1 up to 1 times;",
		},
		{
			"fault r(N) :- q(N), count<X : p(N, X), X > 0> >= K up to K times;",
			[]string{"q(N)", "count<X : p(N, X), X > 0> >= K"},
			"fault r(N) :- q(N) up to K times;",
			"fault r(N) :- q(N), count<X : p(N, X), X > 0> >= K, 0 > 1 up to K times;",
		},
		{
			"may r(N) up to 2 times :- p(N, X), (X, 1) < (2, X), q(N)@1;",
			[]string{"p(N, X)", "(X, 1) < (2, X)", "q(N)@1"},
			"may r(N) up to 2 times :- p(N, X), (X, 1) < (2, X);",
			"may r(N) up to 2 times :- p(N, X), (X, 1) < (2, X), q(N)@1, 0 > 1;",
		},
	} {
		p, found := dedalus.ParseString("p.ded", declarations+c.rule)
		if p == nil {
			t.Fatal(found)
		}
		s := mutate.Parse(p)
		r := s.Rules[0]
		var premises []string
		for _, at := range r.Premises {
			premises = append(premises, s.Text(at))
		}
		if !slices.Equal(premises, c.premises) {
			t.Errorf("%s: got premises %q", c.rule, premises)
		}
		for want, e := range map[string]mutate.Edit{c.deleted: mutate.DeleteItem(r.Premises, len(r.Premises)-1), c.disabled: s.Disable(r)[0]} {
			if got := s.Edited(0, []mutate.Edit{e}); got != declarations+want {
				t.Errorf("got %s, want %s", got, want)
			}
		}
	}
}
