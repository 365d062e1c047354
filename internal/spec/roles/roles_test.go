package roles_test

import (
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/spec/roles"
)

func TestAbbreviate(t *testing.T) {
	p, found := dedalus.ParseString("spec.ded", `role server = "a", "b"; role client = "c", "d"; role master = "m";
		ping(S)@async :- client(C), server(S); ping(M)@async :- server(S), master(M);`)
	if found.HasErrors() {
		t.Fatal(found)
	}
	expand := func(name string) []string { return p.Nodes([]string{name}) }
	for _, written := range []string{
		"server->server", "client->server,server->client", "server->*", "*->client,a->m", "c->server", "a->b,b->a", `"x,y"->a`,
	} {
		links, err := failure.ParseLinks(written)
		if err != nil {
			t.Fatal(err)
		}
		if got := roles.Abbreviate(p.Datalog(), failure.Spec{Lossy: links.Expand(expand)}).Lossy; string(got) != written {
			t.Errorf("got %s, want %s", got, written)
		}
	}
}
