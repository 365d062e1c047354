package tolerance

import (
	"fmt"
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/dev/volume"
)

func TestLargestRoleGrows(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const rules = `
		ask(S, C)@async :- boot(C), client(C), server(S);
		never(S) :- ask(S, _), count<C : ask(S, C)> > 2;
		sometimes("asked") :- ask(S, C), member(S, C);`
	const roles = `role server = "s"; role client = "c1", "c2";`
	for _, test := range volume.Sample(3, []struct{ directive, roles, want string }{
		{"", roles, "[client=c1,c2,c3] [s c1 c2 c3] no loss: breaks"},
		{"crashes=1 crashable=client pauses=1 pausable=c2 lossy=client->server,client->client", roles,
			"[client=c1,c2,c3] [s c1 c2 c3] no loss, lossy c1->c1,c1->c2,c1->c3,c1->s,c2->c1,c2->c2,c2->c3,c2->s," +
				"c3->c1,c3->c2,c3->s, crashable c1,c2,c3, pauses 1, pausable c2: breaks"},
		{"crashes=1 crashable=server lossy=*->s", roles, "[client=c1,c2,c3] [s c1 c2 c3] no loss, lossy *->s, crashable s: breaks"},
		{"", `role client = "a", "b"; role server = "b", "a";`, "[client=a,b,c server=b,a,c] [a b c] no loss: breaks"},
		{"", `role server = "s"; role client = "c";`, "[client=c,d] [s c d] no loss: proved"},
		{"", `role server = "server"; role client = "client";`, "[] [server client] no loss: not applicable"},
		{"nodes=s,c,x1,x2", `role server = "s"; role client = "c";`, "[] [s c x1 x2 x3] no loss: proved"},
	}) {
		row := analyze(t, "// molly: eot=2 eff=2 loss=no "+test.directive+"\n"+test.roles+rules).Row("nodes+1")
		if got := fmt.Sprintf("%v %v %s: %s", row.Roles, row.Nodes, row.Spec.More(), row.Verdict); got != test.want {
			t.Errorf("%s %s:\n got %s\nwant %s", test.directive, test.roles, got, test.want)
		}
	}
}
