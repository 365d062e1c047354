package verify_test

import (
	"testing"

	"molly/dedalus"
	"molly/verify"
)

// Two messages are candidates for a part declaration only if one event sends both.
func TestSeparatedNeedsACommonOrigin(t *testing.T) {
	const common = `
		role backup = "b";
		role primary = "p";
		persistent peer, dirty, asked;
		peer("p", "b")@1; dirty("p", 1)@1; asked("p")@1;
		write(primary)@1; read("p")@1; request("p", 1)@1; request("p", 2)@1;
		reading(P) :- read(P);
		never(B) :- confirm(B, _), notin copy(B, _);
	`
	for _, c := range []struct {
		copy, confirm string
		want          bool
	}{
		{"write(_P), backup(B), X == 1", "read(_P), backup(B), X == 1", false},
		{"write(P), peer(P, B), X == 1", "read(P), peer(P, B), X == 1", false},
		{"request(P, 1), peer(P, B), X == 1", "request(P, 2), peer(P, B), X == 1", false},
		{"request(P, X), peer(P, B), X < 2", "request(P, X), peer(P, B), X > 1", false},
		{"dirty(P, X), peer(P, B)", "read(P), peer(P, B), X == 1", false},
		{"dirty(P, X), peer(P, B)", "asked(P), peer(P, B), X == 1", false},
		{"read(P), peer(P, B), dirty(P, X)", "read(P), backup(B), X == 1", true},
		{"read(P), peer(P, B), dirty(P, X)", "reading(P), asked(P), backup(B), X == 1", true},
		{"asked(P), peer(P, B), dirty(P, X)", "asked(P), peer(P, B), X == 1", true},
		{"asked(P), peer(P, B), dirty(P, X) every 2", "asked(P), peer(P, B), X == 1 every 2", true},
	} {
		for _, faults := range []string{"", " pauses=1"} {
			rules := "copy(B, X)@async :- " + c.copy + "; confirm(B, X)@async :- " + c.confirm + ";"
			source, found := dedalus.ParseString("spec.ded", "// molly: eot=5 eff=5 async=yes"+faults+common+rules)
			if source == nil {
				t.Fatalf("%s: %v", rules, found.Errors())
			}
			setting, err := source.Setting(dedalus.Settings{})
			if err != nil {
				t.Fatal(err)
			}
			p, err := source.Datalog().WithChoices(t.Context(), setting.Nodes, setting.Spec)
			if err != nil {
				t.Fatal(err)
			}
			v, err := verify.Verify(t.Context(), p, verify.Options{Spec: setting.Spec, Nodes: setting.Nodes})
			if err != nil || v.Kind != verify.Counterexample {
				t.Fatalf("%s: got %v and %v, want a counterexample", rules, v, err)
			}
			run, err := verify.Judge(t.Context(), p, verify.Options{Spec: v.Spec, Nodes: v.Nodes}, v.Findings[0].Scenario)
			if err != nil {
				t.Fatal(err)
			}
			if _, got := verify.Separated(run.Run); got != c.want {
				t.Errorf("Separated for %s%s: got %t, want %t", rules, faults, got, c.want)
			}
		}
	}
}
