package prove

import (
	"testing"

	"molly/internal/proof/portfolio"
)

func TestUniqueKeys(t *testing.T) {
	const source = `persistent v(N, X) key(N); may first("a")@1..; second(N)@next :- first(N);
		v(N, 1)@next :- first(N); v(N, 2)@next :- second(N); never(N) :- v(N, _), notin began(N);
		persistent began; began(N) :- first(N);`
	for more, want := range map[string]int{"": 1, `first("a")@9;`: 0} {
		for _, only := range []portfolio.Selection{portfolio.OnlyIC3, portfolio.OnlyEnumeration} {
			r, err := Prove(t.Context(), parse(t, source+more).Datalog(), Options{Nodes: []string{"a"}, engines: only})
			must(t, err)
			if r.Verdict != Proved || len(r.UniqueKeys) != want {
				t.Errorf("search %d with %q: %s, with the unique keys %v", only, more, r.Verdict, r.UniqueKeys)
			}
		}
	}
}
