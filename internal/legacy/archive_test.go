package legacy

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/protocols"
)

func parse(t *testing.T, name, text string) *dedalus.Program {
	t.Helper()
	p, problems := dedalus.ParseString(name, text)
	if p == nil {
		t.Fatal(problems)
	}
	return p
}

// A stored result must not apply to a copy whose rules were edited.
func TestOnlyTheBundledClausesHaveAnArchivedText(t *testing.T) {
	text, _ := protocols.Text("consensus/multi-paxos")
	for edit, want := range map[string]bool{"> K; // a majority": true, "> 0;": false} {
		p := parse(t, "multi-paxos.ded", strings.Replace(text, "> K;", edit, 1))
		if got := Archived(t.Context(), p) != nil; got != want || NamesRevised(p) {
			t.Errorf("with %q: archived %t, named %t", edit, got, NamesRevised(p))
		}
	}
}

// Otherwise no certificate for the copy could pass.
func TestACopyOfAnArchivedTextIsTheUsersOwn(t *testing.T) {
	if IsArchived(parse(t, "raft.ded", raft)) {
		t.Error("the copy counts as archived")
	}
}

func TestRevisionsDescribeBothTexts(t *testing.T) {
	// Stored files of release 0.10.0 have these identities.
	archived := map[string]string{
		"multi-paxos": "f81972c876970d5b7220d2e7606e05eff488fda50e0af43d0f335e5aac4918c1",
		"raft":        "cda0404004f50aa07d9d170eafaf1f67bd7cb8820a27cd1fe1ccd1b0ada67610",
		"vr":          "ff95c655334cde4ac35290c2a1c6259933eb4ec463ca6ec155a3e594919a9623",
	}
	invariants := func(text string) (names []string) {
		for _, q := range parse(t, "spec.ded", text).Datalog().Invariants() {
			names = append(names, q.Name)
		}
		return names
	}
	for _, r := range revisions {
		current, _ := protocols.Text("consensus/" + r.name)
		for text, want := range map[string]string{r.text: archived[r.name], current: r.successor} {
			if got := (dedalus.Source{Text: text}).Identity(); got != want {
				t.Errorf("a text of %s has the identity %s, want %s; undo the edit", r.name, got, want)
			}
		}
		old := invariants(r.text)
		gained := slices.DeleteFunc(invariants(current), func(name string) bool { return slices.Contains(old, name) })
		if !slices.Equal(slices.Sorted(slices.Values(gained)), slices.Sorted(slices.Values(r.gained))) {
			t.Errorf("%s has gained %q, but its revision lists %q", r.name, gained, r.gained)
		}
	}
}
