package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

const bankRoles = `role bank = "b"; role client = "c1", "c2"; role auditor = "x";
	queue deposit, notice, pick; ghost seen;
`

func selfSends(t *testing.T, source string) dedalus.Diagnostics {
	t.Helper()
	// Each declared relation needs a rule.
	p, found := dedalus.ParseString("t", source+`
		deposit(B, C)@async, notice(B, C)@async, pick(B, C, C)@async :- link(C, B);
		seen(B, C) :- link(B, C);`)
	if p == nil {
		t.Fatalf("%s\n%v", source, found.Errors())
	}
	return slices.DeleteFunc(found, func(d dedalus.Diagnostic) bool { return d.Code != "self-send" })
}

// A rule with only roles runs at the first. If that is the receiver, no fault affects the message.
func TestRoleOrderIsReportedAndFixed(t *testing.T) {
	const wrong, right = "bank(B), client(C)", "client(C), bank(B)"
	for _, rule := range []string{
		`deposit(B, C)@async :- bank(B), client(C);`,
		`deposit(B, "x")@async :- bank(B), client(C), C != "c2";`,
		`deposit(R, C)@async :- bank(B), client(C), R == B;`,
		`deposit(B, C)@async :- bank(B), client(C) every 2;`,
		`deposit(B, C)@async :- bank(B), client(C), notin auditor(C);`,
		`may deposit(B, C)@async :- bank(B), client(C) up to 1 times;`,
		`deposit(B, choose<C>)@async :- bank(B), client(C);`,
		`pick(B, C, choose<A>)@async :- bank(B), client(C), auditor(A);`,
		`deposit(B, C)@async, notice(A, C)@async :- bank(B), client(C), auditor(A);`,
		`may notice(A, C)@async, deposit(B, C)@async :- bank(B), client(C), auditor(A);`,
	} {
		queued := bankRoles + rule
		unqueued := strings.Replace(queued, "queue deposit, notice, pick;", "", 1)
		for _, source := range []string{queued, unqueued} {
			found := selfSends(t, source)
			if len(found) != 1 || len(found[0].Fixes) == 0 || !strings.HasPrefix(found[0].Hint, "if client") {
				t.Errorf("%s\nwant one warning that names client, with a fix; got %+v", source, found)
				continue
			}
			fixed := apply(t, source, found[0].Fixes[0])
			if fixed != strings.Replace(source, wrong, right, 1) || len(selfSends(t, fixed)) > 0 {
				t.Errorf("the fix gives\n%s\n%v", fixed, selfSends(t, fixed))
			}
		}
		if local := strings.Replace(queued, wrong, wrong+", member(B, B)", 1); len(selfSends(t, local)) > 0 {
			t.Errorf("the hint for a local event leaves the warning in\n%s", local)
		}
	}
}

// The hint advises an exchange of the roles only if that makes the other role the sender.
func TestRoleOrderHintsWork(t *testing.T) {
	for _, test := range []struct{ rule, hint, fixed string }{
		{
			`deposit(B, "x")@async :- bank(B), client(_);`, "if client sends it, write that role first",
			`deposit(B, "x")@async :- client(_), bank(B);`,
		}, {
			`deposit("b", C)@async :- bank("b"), client(C);`, "if client sends it, write that role first",
			`deposit("b", C)@async :- client(C), bank("b");`,
		}, {
			`deposit(B, C)@async :- client(B), client(C), B != C;`, "write that role first",
			`deposit(B, C)@async :- client(C), client(B), B != C;`,
		}, {
			`deposit(B, C)@async :- bank(B), (client(C) or auditor(C));`, "add the premise `member(C, C)`",
			`deposit(B, C)@async :- bank(B), (client(C) or auditor(C)), member(C, C);`,
		}, {
			`seen(B, C), deposit(B, C)@async :- client(C), bank(B);`, "add the premise `member(C, C)`",
			`seen(B, C), deposit(B, C)@async :- client(C), bank(B), member(C, C);`,
		}, {
			`deposit(B, C)@async, notice(C, B)@async :- bank(B), client(C);`, "give this head its own rule",
			`deposit(B, C)@async :- client(C), bank(B); notice(C, B)@async :- bank(B), client(C);`,
		}, {
			`member("b", 1)@1; deposit(B, C)@async :- bank(B), client(C);`, "add a premise that holds at bank",
			`member("b", 1)@1; deposit(B, C)@async :- bank(B), client(C), member(B, 1);`,
		},
	} {
		found := selfSends(t, bankRoles+test.rule)
		if len(found) != 1 || !strings.Contains(found[0].Hint, test.hint) {
			t.Errorf("%s\nwant one warning with the hint %q, got %+v", test.rule, test.hint, found)
		}
		if found := selfSends(t, bankRoles+test.fixed); len(found) > 0 {
			t.Errorf("%s\n%v", test.fixed, found)
		}
	}
}

func TestLocalEventsAreNotReported(t *testing.T) {
	for _, rule := range []string{
		`deposit(B, "x")@async :- tick(B);`,
		`deposit(B, C)@async :- tick(B), client(C);`,
		`deposit(B, C)@async :- client(C), bank(B), tick(B);`,
		`may deposit(B, "x")@async :- bank(B);`,
		`deposit(B, "x")@async :- bank(B) every 2;`,
		`deposit(B, "x")@async :- bank(B), client(B);`,
		`deposit(B, C)@async :- bank(B), client(C), C == B;`,
		`deposit(B, "x")@async :- bank(B), notin client(B);`,
		`deposit(B, "x")@async :- bank(B), count<C : client(C)> > 1;`,
		`asked(B, C)@next, deposit(B, C)@async :- client(C), bank(B);`,
		`deposit(B, "x")@async, notice(C, B)@async :- bank(B), client(C);`,
	} {
		if found := selfSends(t, bankRoles+rule); len(found) > 0 {
			t.Errorf("%s\n%v", rule, found)
		}
	}
}
