package crosscheck

import (
	"strings"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/internal/decide/idle"
	"molly/internal/spec/roles"
)

func TestNodes(t *testing.T) {
	const named = `role server = "a", "b"; ping("b")@async :- boot("a"); got(N)@next :- ping(N); never(N) :- got(N), N == "a";`
	for _, c := range []struct {
		spec, role string
		size       int
		want       string
	}{
		{"-", "server", 2, ""},
		{"-", "server", 3, "the new node c does nothing"},
		{"consensus/election", "server", 7, ""},
		{"consensus/raft", "server", 7, ""},
		{"consensus/multi-paxos", "server", 7, ""},
		{"consensus/vr", "replica", 7, ""},
		{"consensus/vr", "client", 3, ""},
		{"starter/2pc", "participant", 5, ""},
		{"starter/job-queue", "worker", 3, ""},
		{"starter/paxos", "acceptor", 7, ""},
		{"starter/register", "replica", 5, ""},
	} {
		p, err := molly.Sources{Stdin: strings.NewReader(named)}.Load(t.Context(), c.spec)
		if err != nil {
			t.Fatal(err)
		}
		setting, err := p.UnlistedSetting(dedalus.Settings{EOT: new(1), EFF: new(0)})
		if err != nil {
			t.Fatal(err)
		}
		role, err := roles.Named(p.Program, c.role)
		if err != nil {
			t.Fatal(err)
		}
		resized, err := roles.Instance{Source: p.Program, Nodes: setting.Nodes, Spec: setting.Spec}.Resize(t.Context(), role, c.size)
		if err != nil {
			t.Fatal(err)
		}
		if got := idle.Nodes(t.Context(), role, resized, 0); (got == "") != (c.want == "") || !strings.HasPrefix(got, c.want) {
			t.Errorf("%s with %d in %s: got %q, want %q", c.spec, c.size, c.role, got, c.want)
		}
	}
}
