package dedalus_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// extendLibrary loads a spec that includes a bundled one, and adds a message and a clause.
func extendLibrary(clause string) (*dedalus.Program, dedalus.Diagnostics) {
	const base = `queue ask, tell; ask(N)@async, tell(N)@async :- boot(N);`
	loader := dedalus.Loader{Library: fstest.MapFS{"lib/base.ded": {Data: []byte(base)}}}
	return loader.ParseString("main.ded", `include "lib/base"; hint(N)@async :- ask(N); `+clause)
}

func TestQueueExtendsAnIncludedOne(t *testing.T) {
	p, found := extendLibrary("queue ask, tell, hint;")
	if p == nil {
		t.Fatal(found)
	}
	if queues := p.Datalog().Queues; len(queues) != 1 || len(queues[0].Relations) != 3 {
		t.Errorf("got the queues %v", queues)
	}
	if printed, found := dedalus.ParseString("printed.ded", p.String()); printed == nil {
		t.Errorf("the printed program is invalid: %v", found)
	}
	for clause, hint := range map[string]string{
		"queue ask, hint;":                        "`queue ask, tell, hint;`",
		"queue ask, tell; queue ask, tell, hint;": "a relation can be in one queue",
	} {
		if p, found := extendLibrary(clause); p != nil || !strings.Contains(found.Errors()[0].Hint, hint) {
			t.Errorf("%s: got %v, want the hint %s", clause, found, hint)
		}
	}
}

func TestReloadKeepsTheOrderOfIncludedRules(t *testing.T) {
	p, _ := extendLibrary("queue ask, tell, hint;")
	reloaded, found := p.WithConstants(t.Context())
	if reloaded == nil {
		t.Fatal(found)
	}
	samePosition := func(a, b datalog.Rule) bool { return a.Pos == b.Pos }
	if !slices.EqualFunc(p.Datalog().Rules, reloaded.Datalog().Rules, samePosition) {
		t.Error("the rules are in another order")
	}
}
