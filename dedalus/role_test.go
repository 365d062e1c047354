package dedalus_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

// Each setting that takes nodes means the same with a role or a range as with their nodes. The test
// finds these settings by trying every key, so it covers a new one.
func TestSettingsExpandRolesAndRanges(t *testing.T) {
	const rules = "\nrole all = \"s\", \"c1\", \"c2\"; role client = \"c1\", \"c2\";\np(client)@1;"
	setting := func(directive string, given dedalus.Settings) string {
		p, found := dedalus.ParseString("spec.ded", "// molly: eot=3 eff=2 crashes=1 pauses=1 "+directive+rules)
		if p == nil {
			t.Fatal(found)
		}
		s, err := p.Setting(given)
		return fmt.Sprint(s.Spec, s.Nodes, err)
	}
	var keys []string
	for _, key := range dedalus.SettingKeys() {
		for _, form := range [][2]string{{"s,%s", "s,c1,c2"}, {"%s->s", "c1->s,c2->s"}, {"s->%s", "s->c1,s->c2"}} {
			if new(dedalus.Settings).Set(key, form[1]) != nil {
				continue
			}
			want := setting(key+"="+form[1], dedalus.Settings{})
			if !strings.HasSuffix(want, "<nil>") {
				continue // links in a list of nodes
			}
			keys = append(keys, key)
			for _, name := range []string{"client", "c1..c2"} {
				value := fmt.Sprintf(form[0], name)
				var given dedalus.Settings
				if err := given.Set(key, value); err != nil {
					t.Fatal(err)
				}
				if directed, flagged := setting(key+"="+value, dedalus.Settings{}), setting("", given); directed != want || flagged != want {
					t.Errorf("%s=%s gives %s in a directive and %s as a flag, want %s", key, value, directed, flagged, want)
				}
			}
		}
	}
	if len(slices.Compact(keys)) < 4 {
		t.Errorf("only %v take nodes", keys)
	}
}

func TestRoleRanges(t *testing.T) {
	for text, want := range map[string][]string{
		"c1..c3": {"c1", "c2", "c3"}, "c9..10": {"c9", "c10"}, "c08..c10": {"c08", "c09", "c10"}, "a..c": {"a", "b", "c"},
		"dc1-n1..dc1-n2": {"dc1-n1", "dc1-n2"}, "c1 .. c2": {"c1", "c2"}, "c2..c2": {"c2"},
	} {
		declared, found := dedalus.ParseString("spec.ded", fmt.Sprintf("role client = %q; p(client)@1; never(N) :- p(N);", text))
		if len(found) > 0 || !reflect.DeepEqual(declared.Roles()[0].Nodes, want) {
			t.Fatalf("%s: got %v", text, found)
		}
		given, err := dedalus.ParseRole("client=" + text)
		resized, _ := declared.WithRoles(t.Context(), dedalus.Role{Name: "client", Nodes: []string{text}})
		if err != nil || !slices.Equal(given.Nodes, want) || !slices.Equal(resized.Roles()[0].Nodes, want) {
			t.Errorf("%s: got %v and %v, %v", text, given, resized.Roles(), err)
		}
	}
}

func TestNamesThatLookLikeSeveralNodes(t *testing.T) {
	const rules = `p(*)@1; never(N) :- p(N);`
	for name, want := range map[string]bool{
		"c1, c2": true, "c1,c2": true, "c1 c2": true, "c1;c2": true, "c1\tc2": true, "c1|c2": true, "c1-c5": true,
		"c5..c1": true, "c1..d5": true, "c1...c5": true, "c1…c5": true, "c1..": true, "c{1..5}": true, "c[1-5]": true,
		"c1,": true, " c1": true,
		"c1": false, "node-1": false, "dc1-n2": false, "10.0.0.1:80": false, "db.example.com": false,
	} {
		_, declared := dedalus.ParseString("spec.ded", fmt.Sprintf("role client = %q;", name)+rules)
		p, _ := dedalus.ParseString("spec.ded", `role client = "c";`+rules)
		_, given := p.WithRoles(t.Context(), dedalus.Role{Name: "client", Nodes: []string{name}})
		p, _ = dedalus.ParseString("spec.ded", rules)
		for _, found := range []dedalus.Diagnostics{declared, given, p.UnboundedWarnings(dedalus.Setting{Nodes: []string{name}})} {
			if got := len(found) == 1 && found[0].Code == "node-name" && firstDoubt(found) != ""; got != want {
				t.Errorf("%q: got %v", name, found)
			}
		}
	}
}

func TestRangeAboveTheLimitIsAnError(t *testing.T) {
	const rules = "// molly: eot=2 eff=0 crashes=0\np(*)@1; never(N) :- p(N);"
	plain, _ := dedalus.ParseString("spec.ded", rules)
	small, _ := dedalus.ParseString("spec.ded", rules+`role client = "c";`)
	for name, want := range map[string]bool{
		"c1..c1000": false, "c1..c1001": true, "c0..1000": true, "c1..c99999999999999999999": true,
	} {
		_, declared := dedalus.ParseString("spec.ded", rules+fmt.Sprintf("role client = %q;", name))
		_, given := small.WithRoles(t.Context(), dedalus.Role{Name: "client", Nodes: []string{name}})
		_, listed := plain.Setting(dedalus.Settings{Nodes: []string{name}})
		if declared.HasErrors() != want || given.HasErrors() != want || (listed != nil) != want {
			t.Errorf("%s: got %v, %v and %v", name, declared, given, listed)
		}
	}
}

func TestNumberInsteadOfNodes(t *testing.T) {
	for roles, want := range map[string]int{`role a = "s"; role b = "3";`: 1, `role a = "1"; role b = "2";`: 0} {
		if _, found := dedalus.ParseString("spec.ded", roles+`p(b)@1; never(N) :- p(N), a(N);`); len(found) != want {
			t.Errorf("%s: got %v", roles, found)
		}
	}
}

func TestMessagesToTheWrongRole(t *testing.T) {
	const (
		roles = `role bank = "b"; role client = "c1", "c2"; start(client)@1;
			persistent balance(B, K) key(B) default 0 at bank;
			never(B) :- balance(B, 5);`
		handler = `balance(B, K + 1)@next :- deposit(B, _), balance(B, K);`
		wrong   = `deposit(B, C)@async :- start(C), client(B);`
		right   = `deposit(B, C)@async :- start(C), bank(B);`
		warning = "deposit is sent to role client, which never reads it"
	)
	for text, want := range map[string]string{
		wrong + handler:                                                     warning,
		wrong + right + handler:                                             warning,
		"queue deposit;" + wrong + handler:                                  warning,
		"persistent deposit;" + wrong + handler:                             warning,
		`deposit(C, B)@async :- start(C), bank(B);` + handler:               warning,
		`deposit("c2", C)@async :- start(C);` + handler:                     "deposit is sent to c2 of role client, where no rule reads it",
		right + `balance(B, 1)@next :- deposit(B, _), client(B);`:           "deposit is sent to role bank, which never reads it",
		right + `never(C) :- deposit(C, _), client(C);`:                     "",
		right + handler:                                                     "",
		"queue deposit;" + right + handler:                                  "",
		`deposit(M, C)@async :- start(C), member(C, M);` + handler:          "",
		wrong + handler + `never(C) :- deposit(C, C);`:                      "",
		wrong + handler + `deposit(B, C)@async :- deposit(_N, C), bank(B);`: "",
	} {
		p, found := dedalus.ParseString("spec.ded", roles+text)
		if p == nil {
			t.Fatal(found)
		}
		var got []string
		for _, d := range p.UnboundedWarnings(dedalus.Setting{Nodes: p.Settings().Nodes}) {
			if d.Code == "wrong-role" {
				got = append(got, d.Message)
			}
		}
		if strings.Join(got, "\n") != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestRestrictionWithoutItsFault(t *testing.T) {
	for directive, want := range map[string]string{
		"crashable=a": "crashable is set, but crashes is 0", "pausable=a": "pausable is set, but pauses is 0",
	} {
		p, _ := dedalus.ParseString("spec.ded", "// molly: eot=3 eff=2 nodes=a,b "+directive+"\np(\"a\")@1; never(N) :- p(N);")
		if found := p.OwnHorizon(); len(found) != 1 || !strings.HasSuffix(found[0].Message, want) {
			t.Errorf("%s: got %v", directive, found)
		}
	}
}
