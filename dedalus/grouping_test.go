package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

func TestSingleUseHintNamesTheMissingGroup(t *testing.T) {
	for rule, want := range map[string]string{
		`won(N) :- count<M : vote(N, M, T)> >= 2;`:                              "count is not grouped by T; to group it, use T outside",
		`won(N, count<M>) :- vote(N, M, T);`:                                    "count is not grouped by T; to group it, use T in the head",
		`won(N, max<M>) :- vote(N, M, T);`:                                      "max is not grouped by T;",
		`won(N) :- count<T : vote(N, _, T)> > 0, count<M : vote(N, M, T)> > 1;`: "not grouped by T;",
		`won(N) :- vote(N, _, T), count<M : vote(N, M, _)> >= 2;`:               "use `_`",
	} {
		_, found := dedalus.ParseString("a.ded", `vote("a", "b", 1)@1;`+rule)
		i := slices.IndexFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == "single-use" })
		if i < 0 || !strings.Contains(found[i].Hint, want) {
			t.Errorf("%s: got %v, want %q", rule, found, want)
		} else if strings.Contains(want, "grouped") && found[i].Fixes != nil {
			t.Errorf("%s: a fix would hide the missing group", rule)
		}
	}
}
