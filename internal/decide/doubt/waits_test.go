package doubt

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// The client cycles through three requests until the last one is acknowledged.
const cyclingRequests = `persistent pending(C, I) key(C);
pending("c", 1)@1;
request("s", C, I)@async :- pending(C, I);
ack(C, I)@async :- request(_, C, I);
pending(C, I %% 3 + 1)@next :- ack(C, I), pending(C, I), I != %d;
delete pending(C, I)@next :- ack(C, I), I == %[1]d;
transient pending;`

func TestRandomRunsTellAnEndlessWaitFromASequence(t *testing.T) {
	for _, test := range []struct {
		last, maxFacts int
		want           bool
	}{
		{3, 0, true},
		{9, 0, false},
		{3, 20, false}, // runs that were cut short show nothing
	} {
		p, found := dedalus.Loader{}.ParseString("requests.ded", fmt.Sprintf(cyclingRequests, test.last))
		if p == nil {
			t.Fatal(found)
		}
		o := verify.Options{Spec: failure.Spec{EOT: 8, EFF: 3}, Nodes: []string{"c", "s"}, MaxFacts: test.maxFacts}
		c := &passChecks{runs: decide.Given(p.Datalog(), o), source: p.Datalog()}
		if got := c.sampledWaitsEnd(t.Context(), meter.Second, c.source.Transients[0]); got != test.want {
			t.Errorf("sampledWaitsEnd with last request %d and MaxFacts=%d = %t; want %t", test.last, test.maxFacts, got, test.want)
		}
	}
}
