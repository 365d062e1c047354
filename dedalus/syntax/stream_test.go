package syntax

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

// checkStreaming compares the streaming functions with Parse.
func checkStreaming(t *testing.T, text string) {
	t.Helper()
	file := Parse("x", text)
	rest := file.Clauses
	for c := range ScanClauses("x", text) {
		if len(rest) == 0 || !slices.Equal(c.Tokens, rest[0].Tokens) || c.End != rest[0].End || c.Ended != rest[0].Ended {
			t.Fatalf("%q: unexpected clause %v", text, c.Tokens)
		}
		rest = rest[1:]
	}
	if len(rest) > 0 || !slices.Equal(ScanComments("x", text), file.Comments()) {
		t.Fatalf("%q: clauses or comments are missing", text)
	}
}

func TestParseFactAgreesWithGrammar(t *testing.T) {
	accepted := 0
	var try func(args string, depth int)
	try = func(args string, depth int) {
		list, end := scan("x", "may("+args+")@2")
		if got := (&Clause{Tokens: list, Ended: true}).parseFact(); got != nil {
			accepted++
			if want, err := parseTokens(list, end.Pos); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s: the trees differ (%v)", args, err)
			}
		}
		for piece := range strings.FieldsSeq(`1 "a" - , X )`) {
			if depth > 0 {
				try(args+" "+piece, depth-1)
			}
		}
	}
	try("", 5)
	if accepted != 20 { // 3 with one argument, 9 with two, 8 with three
		t.Errorf("accepted %d facts, want 20", accepted)
	}
}

func TestClauseLimit(t *testing.T) {
	var problems []string
	for c := range ScanClauses("x", "p("+strings.Repeat("1+", maxTokens)+"1)@1; q(1)@1;") {
		if p := c.Problem(); p != nil {
			problems = append(problems, p.Message)
		}
	}
	if !slices.Equal(problems, []string{"clause has more than 500000 tokens"}) {
		t.Errorf("got %q", problems)
	}
}
