package engine

import "testing"

// The page can resize roles and use their names for nodes. A mistake is a problem of the setting, not
// of the program.
func TestRoleSettings(t *testing.T) {
	p := project(`// molly: eot=3 eff=0 crashes=1
role server = "s";
role client = "c1", "c2";
start(client)@1;
ask(S, C)@async :- start(C), server(S);
never("a client is asked") :- ask(N, _), client(N);`)
	for _, c := range []struct{ roles, nodes, crashable, problem string }{
		{"client=a, b, c server=t", "t,a,b,c", "a,b,c", ""},
		{"clint=a", "", "", "roles: unknown role clint; did you mean `client`?"},
		{"client", "", "", "roles: write a role and its nodes, such as writer=w1,w2"},
		{"client=a client=b", "", "", "roles: client is already given as a"},
	} {
		p.Settings = Settings{"roles": c.roles, "crashable": "client"}
		got := call[Checked](t, &Engine{}, "check", Asked{Project: p})
		if !got.Sound || got.Problem != c.problem || got.Roles != "server=s client=c1,c2" {
			t.Errorf("%s: sound %v, problem %q, roles %q", c.roles, got.Sound, got.Problem, got.Roles)
		}
		if c.problem == "" && (got.Setting.Nodes != c.nodes || got.Setting.Crashable != c.crashable) {
			t.Errorf("%s: setting %+v", c.roles, got.Setting)
		}
	}
}
