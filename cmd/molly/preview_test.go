package main

import (
	"errors"
	"io"
	"strings"
	"testing"

	"molly"
	"molly/internal/front/process"
)

func TestTyposPrecedeTheSearch(t *testing.T) {
	const spec = `// molly: nodes=a
phase("a", "start")@1;
ready(N) :- phase(N, "strat"), notin phaze(N, _);
never(N) :- ready(N), phase(N, Unused);
`
	var stderr strings.Builder
	var before string
	var f searchFlags
	f.choose = func(*tool, *molly.Program, molly.Options) (*molly.Question, error) {
		before = stderr.String()
		return nil, errors.New("no search")
	}
	invocation := newTool(process.New("molly", strings.NewReader(spec), io.Discard, &stderr).Within(t.Context()))
	c := specCommand("search", "", &f, nil)
	f.register(c)
	_, _ = f.begin(invocation, c, []string{"-"})
	for _, code := range []string{"[misspelled]", "[undefined]", "[single-use]"} {
		if !strings.Contains(before, code) || strings.Count(stderr.String(), code) != 1 {
			t.Errorf("%s is not printed once, before the search:\n%s", code, &stderr)
		}
	}
}
