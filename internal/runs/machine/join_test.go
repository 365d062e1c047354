package machine

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// A premise that depends on a division by zero cannot hide it, but any other premise can.
func TestDivisionByZero(t *testing.T) {
	for body, fails := range map[string]bool{
		"Y == 6 / X":                        true,
		"Y == 6 / X, X != 0":                false,
		"Y == 6 % X, notin p(N, X)":         false,
		"Y == 6 / X, Y > 9":                 true,
		"Y == 6 / X, Y + 1 > 9, X > 0":      false,
		"Y == X, notin p(N, 6 / X)":         true,
		"Y == X, p(N, 6 / X + 5)":           true,
		"Y == 6 / X, Z == Y, notin p(N, Z)": true,
	} {
		source, problems := dedalus.ParseString("spec.ded", `p("a", 0)@1; q(N, Y) :- p(N, X), `+body+";")
		if source == nil {
			t.Fatal(problems.Errors())
		}
		q, _ := source.Datalog().Lookup("q")
		spec, err := Compile(source.Datalog(), []string{"a"}, Mapping{State: []datalog.RelID{q}, Steps: true})
		if err != nil {
			t.Fatal(err)
		}
		m := New(spec)
		_, err = m.View(m.Start(0))
		if got := err != nil && strings.Contains(err.Error(), "division by zero"); got != fails {
			t.Errorf("%s: the error is %v; want a division by zero: %t", body, err, fails)
		}
	}
}
