package roles

import (
	"fmt"
	"strings"
	"testing"

	"molly/dedalus"
)

func TestNewNames(t *testing.T) {
	for last, want := range map[string]string{"c": "e f", "z": "n2 n3", "s9": "s10 s11", "client": "n2 n3"} {
		if got := strings.Join(newNames(last, []string{"d", "n1"}, 2), " "); got != want {
			t.Errorf("after %s: got %s, want %s", last, got, want)
		}
	}
}

func TestResize(t *testing.T) {
	const service = `role server = "s1..s3"; role client = "c";
		ask(S, C)@async :- boot(C), client(C), server(S);
		never(S) :- ask(S, C), server(C);`
	for _, test := range []struct {
		directive, more string
		size            int
		want            string
	}{
		{"", "", 5, "[server=s1,s2,s3,s4,s5] [s1 s2 s3 c s4 s5] "},
		{"", "", 3, "[server=s1,s2,s3] [s1 s2 s3 c] "},
		{"", `role voter = "s1..s3"; sometimes("x") :- voter(_);`, 2, "[server=s1,s2 voter=s1,s2] [s1 s2 c] "},
		{"crashes=1 crashable=server lossy=client->server", "", 2, "[server=s1,s2] [s1 s2 c] lossy c->s1,c->s2, crashable s1,s2"},
		{"crashes=1 crashable=s3", "", 2, "the failure model has faults only for s3"},
		{"lossy=c->s3", "", 2, "the failure model has faults only for s3"},
		{"crashes=4", "", 2, "crashes is 4, but there are only 3 nodes"},
		{"", `ask("s3", "c")@2;`, 2, "a rule or fact names the node s3"},
		{"", `role spare = "s3"; sometimes("x") :- spare(_);`, 2, "the node s3 also has the role spare"},
	} {
		p, problems := dedalus.ParseString("spec.ded", "// molly: eot=2 eff=2 "+test.directive+"\n"+service+test.more)
		if problems.HasErrors() {
			t.Fatal(problems)
		}
		setting, err := p.UnlistedSetting(dedalus.Settings{})
		if err != nil {
			t.Fatal(err)
		}
		resized, err := Instance{Source: p, Nodes: setting.Nodes, Spec: setting.Spec}.Resize(t.Context(), *Largest(p), test.size)
		got := fmt.Sprint(resized.Resized, " ", resized.Nodes, " ", resized.Spec.More())
		if err != nil {
			got = err.Error()
		}
		if got != test.want {
			t.Errorf("%s %s, size %d:\n got %s\nwant %s", test.directive, test.more, test.size, got, test.want)
		}
	}
}
