package edition_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/edition"
	"molly/internal/spec/frozen"
	"molly/protocols"
)

// A stored result must not apply to a copy whose rules were edited.
func TestOnlyTheBundledClausesHaveAFirstEdition(t *testing.T) {
	text, _ := protocols.Text("consensus/multi-paxos")
	for edit, want := range map[string]bool{"> K; // a majority": true, "> 0;": false} {
		p, problems := dedalus.ParseString("multi-paxos.ded", strings.Replace(text, "> K;", edit, 1))
		if p == nil {
			t.Fatal(problems)
		}
		if got := edition.First(t.Context(), p) != nil; got != want || edition.Named(p) {
			t.Errorf("with %q: first edition %t, named %t", edit, got, edition.Named(p))
		}
	}
}

// names lists the constants, relations and invariants of a text.
func names(t *testing.T, text string) (list []string) {
	t.Helper()
	p, problems := dedalus.ParseString("spec.ded", text)
	if p == nil {
		t.Fatal(problems)
	}
	for _, k := range p.Constants() {
		list = append(list, k.Name)
	}
	for _, r := range p.Datalog().Relations {
		if r.For == "" {
			list = append(list, r.Name)
		}
	}
	for _, q := range p.Datalog().Invariants() {
		list = append(list, q.Name)
	}
	return list
}

func TestRevisionsDescribeBothEditions(t *testing.T) {
	// Stored files of release 0.10.0 have these identities.
	firstIdentities := map[string]string{
		"consensus/multi-paxos.ded": "f81972c876970d5b7220d2e7606e05eff488fda50e0af43d0f335e5aac4918c1",
		"consensus/raft.ded":        "cda0404004f50aa07d9d170eafaf1f67bd7cb8820a27cd1fe1ccd1b0ada67610",
		"consensus/vr.ded":          "ff95c655334cde4ac35290c2a1c6259933eb4ec463ca6ec155a3e594919a9623",
	}
	for _, r := range frozen.Revisions {
		second, _ := protocols.Text(r.Path)
		for text, want := range map[string]string{r.First(): firstIdentities[r.Path], second: r.Identity} {
			if got := (dedalus.Source{Text: text}).Identity(); got != want {
				t.Errorf("an edition of %s has the identity %s, want %s; undo the edit", r.Path, got, want)
			}
		}
		old := names(t, r.First())
		gained := slices.DeleteFunc(names(t, second), func(name string) bool { return slices.Contains(old, name) })
		listed := slices.Concat(r.Constants, slices.Collect(maps.Keys(r.Relations)), r.Invariants)
		slices.Sort(gained)
		slices.Sort(listed)
		if !slices.Equal(gained, listed) {
			t.Errorf("%s has gained %q, but its revision lists %q", r.Path, gained, listed)
		}
	}
}
