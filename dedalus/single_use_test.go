package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

func TestSingleUseExemptsSenders(t *testing.T) {
	const frame = `role server = "s"; role client = "c1", "c2"; const Leader = "s";
		request("s", "c1")@1; owner("s", "c1")@1; go("c1")@1;
	`
	for rule, want := range map[string]string{
		`ack(C)@async :- request(S, C);`:                             "",
		`ack(C)@async :- request(S, C), client(C);`:                  "",
		`ack("s")@async :- go(C);`:                                   "",
		`ack(S)@async :- go(C), server(S);`:                          "",
		`ack(S)@async, ask(D)@async :- go(C), server(S), client(D);`: "",
		`ack(C)@async :- (request(S, C) or owner(S, C));`:            "",

		// The sender may be a misspelling of another name.
		`ack(C)@async :- request(Sever, C), owner(Server, C);`:          "Server Sever",
		`ack(C, Server)@async :- request(Sever, C), server(Server);`:    "Sever",
		`ack(S, Client)@async :- go(Clent), client(Client), server(S);`: "Clent",
		`ack(C)@async :- request(s, C);`:                                "s",
		`ack(S)@async :- go(c2), server(S);`:                            "c2",
		`ack(C)@async :- request(Leadr, C);`:                            "Leadr",

		// Other variables, and the locations of other rules, are not senders.
		`ack(Client)@async :- request(S, Clent), client(Client);`: "Clent",
		`ack(S)@async :- request(S, C);`:                          "C",
		`ack(C)@next :- request(S, C);`:                           "S",
		`ack(C) :- request(S, C);`:                                "S",
	} {
		_, found := dedalus.ParseString("a.ded", frame+rule)
		if found.HasErrors() {
			t.Errorf("%s: %v", rule, found.Errors())
		}
		var variables []string
		for _, d := range found {
			if d.Code == "single-use" {
				variables = append(variables, strings.Fields(d.Message)[2])
			}
		}
		slices.Sort(variables)
		if got := strings.Join(variables, " "); got != want {
			t.Errorf("%s: got warnings about %q, want %q", rule, got, want)
		}
	}
}

func TestIgnoreCommentForSenderIsUnused(t *testing.T) {
	p, _ := dedalus.ParseString("a.ded", `request("s", "c")@1;
		ack(C)@async :- request(S, C); // lint:ignore single-use S is the server
		never("acknowledged") :- ack(_);`)
	if found := p.Findings(); len(found) != 1 || found[0].Code != "unused-ignore" {
		t.Errorf("got %v, want one unused-ignore warning", found)
	}
}
