package roles_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/spec/roles"
)

func TestClients(t *testing.T) {
	const service = `role server = "s1", "s2"; role user = "u1", "u2", "u3";
		may asks(user)@1..;
		request(S, U)@async :- asks(U), server(S);
		reply(U)@async :- request(S, U), server(S);
		answered(U) :- reply(U), user(U);`
	for text, want := range map[string]string{
		service: "user",
		service + `news(U)@async :- request(_S, _), user(U);`:                  "",
		service + `users(S, N) :- server(S), N == count<U : user(U)>;`:         "",
		service + `never("x") :- user(U), user(V), reply(U), reply(V), U < V;`: "user",
		service + `reply("u3")@async :- request(_S, _);`:                       "",
		service + `late(U) :- reply(U), U != "u3";`:                            "",
		service + `first("u3", 1)@1;`:                                          "",
		service + `first(user, 1)@1;`:                                          "user",
		service + `first("u1", 1)@1;`:                                          "user",
		`role peer = "a", "b"; ping(M)@async :- peer(N), member(N, M);`:        "",
	} {
		p, problems := dedalus.ParseString("spec.ded", text)
		if problems.HasErrors() {
			t.Fatal(problems)
		}
		setting, _ := p.UnlistedSetting(dedalus.Settings{}) // it lacks only the bounds
		got := ""
		if role := roles.Clients(p, setting.Nodes); role != nil {
			got = role.Name
		}
		if got != want {
			t.Errorf("Clients = %q, want %q, for\n%s", got, want, text)
		}
	}
}
