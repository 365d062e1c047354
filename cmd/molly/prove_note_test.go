package main

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify/prove"
)

// Without --settle, prove can search forever on a spec whose progress lemmas would prove.
func TestASlowProofSuggestsSettle(t *testing.T) {
	crashes := prove.Options{Spec: failure.Spec{Crashes: 1}}
	for _, c := range []struct {
		property string
		options  prove.Options
		want     bool
	}{
		{"transient p;", crashes, true},
		{"transient p;", prove.Options{Spec: crashes.Spec, Settle: true}, false},
		{"transient p;", prove.Options{}, false},
		{"transient p within 3;", crashes, false},
		{"never(N) :- p(N);", crashes, false},
	} {
		p, problems := dedalus.ParseString("p.ded", `p("a")@1; `+c.property)
		if p == nil {
			t.Fatal(problems)
		}
		flags := unboundedFlags{lacksSettle: decide.LacksSettle(p.Datalog(), c.options)}
		for _, step := range []prove.Progress{{}, {Safe: true}} {
			if note := flags.slowNote(step); strings.Contains(note, "--settle") != c.want {
				t.Errorf("%s under %+v: the note is %q, want --settle in it: %t", c.property, c.options, note, c.want)
			}
		}
	}
}
