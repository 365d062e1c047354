package repair

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/decide/mutate"
)

// Sampled runs can miss a conflict, so the solver must find it, and only if it is reachable.
func TestConflictingIsExact(t *testing.T) {
	p, found := dedalus.ParseString("p.ded", `// molly: eot=3 eff=0 nodes=a
		persistent both(N, V) key(N), either(N, V) key(N);
		may x("a")@1; may y("a")@1;
		both(N, 1)@next :- x(N);
		both(N, 2)@next :- y(N);
		either(N, 1)@next :- x(N);
		either(N, 2)@next :- y(N), notin x(N);`)
	if p == nil {
		t.Fatal(found)
	}
	setting, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	s := &search{ctx: t.Context()}
	names, err := s.conflicting(p, mutate.Options{Spec: setting.Spec, Nodes: setting.Nodes})
	if err != nil || !slices.Equal(names, []string{"both"}) {
		t.Errorf("got %q, %v", names, err)
	}
}
