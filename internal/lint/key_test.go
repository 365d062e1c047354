package lint_test

import (
	"slices"
	"testing"
)

func TestKeyConflictBlamesWriters(t *testing.T) {
	const base = `// molly: eot=4 eff=0 crashes=0 nodes=a
persistent val(N, V) key(N); put("a", 1)@2; put("a", 2)@2;
val(N, 0) :- boot(N);
`
	for rules, want := range map[string][]int{
		"val(N, V)@next :- put(N, V);":                                    {4},
		"val(N, V) :- put(N, V);":                                         {4},
		"val(N, max<V>)@next :- put(N, V);":                               nil,
		"val(N, max<V>)@next :- put(N, V);\nval(N, 7)@next :- put(N, _);": {4, 5},
		"val(N, choose<V>) :- put(N, V);\nval(N, 7) :- boot(N);":          {3, 5},
	} {
		var got []int
		_, found := codesOf(t, base+rules)
		for _, d := range found {
			if d.Code == "key-conflict" {
				got = append(got, d.Pos.Line)
				for _, note := range d.Notes {
					got = append(got, note.Pos.Line)
				}
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got lines %v, want %v", rules, got, want)
		}
	}
}
