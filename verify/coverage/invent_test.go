package coverage_test

import (
	"slices"
	"testing"
)

func TestInventedValues(t *testing.T) {
	const protocol = `// molly: eot=4 eff=0 nodes=a,b
persistent want, got;
want("a", "x")@1;
got("b", X)@async :- want("a", X);
never("agreement") :- got(_, X), got(_, Y), X != Y;
`
	for property, want := range map[string][]string{
		``:                                   {`got("b", "invented")`},
		`sometimes("arrives") :- got(_, _);`: {`got("b", "invented")`},
		`never("reserved") :- got(_, "invented");`:                                   {`got("b", "invented!")`},
		`sometimes("x arrives") :- got(_, "x");`:                                     nil,
		`peer(N, M) :- member(N, M); never("alone") :- got(N, _), notin peer(N, _);`: {`got("b", "invented")`},
		`never("validity") :- got(_, X), notin want(_, X);`:                          nil,
	} {
		var got []string
		for _, found := range analyze(t, protocol+property).Invented {
			got = append(got, found.Tuple)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with %q: got %q, want %q", property, got, want)
		}
	}
}
