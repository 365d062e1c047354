package crosscheck_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/provenance"
)

// Diagrams label helper tuples with Phrase, so it must name the source relation and the columns
// that tell similar tuples apart.
func TestPhrase(t *testing.T) {
	s, err := newSubject("phrase.ded", `// molly: eot=4 eff=4 crashes=1 restarts=1 pauses=1 skew=1 nodes=a
stable persistent kv(N, V, K) key(N, K) synced by flush;
stable persistent log synced by flush;
persistent term(N, T) key(N) default 0;
flush(N) :- localtime(N, 3);
put("a", 1, 2)@1;
kv(N, V, K)@next :- put(N, V, K);
log(N, V)@next :- put(N, V, _);
delete kv(N, _, K)@next :- put(N, K, _);
never(N) :- kv(N, 1, 1), term(N, 1), log(N, 1);`)
	if err != nil {
		t.Fatal(err)
	}
	p := s.evaluator.Program()
	for _, c := range []struct {
		purpose datalog.Purpose
		of      string // a part of the relation's name
		args    []int64
		holds   bool
		want    string
	}{
		{"", "put", []int64{1, 2}, true, `put("a", 1, 2) | `},
		{datalog.DeleteHelper, "kv", []int64{1, 2}, true, `kv("a", 1, 2) | is deleted`},
		{datalog.DeleteHelper, "kv", []int64{1, 2}, false, `kv("a", 1, 2) | is not deleted`},
		{datalog.FreshHelper, "kv", []int64{2}, true, `kv("a", _, 2) | has an unsynced insertion`},
		{datalog.KeptHelper, "term", nil, false, `term("a", _) | does not have a value from the previous round`},
		{datalog.OffsetHelper, "", []int64{1}, true, `the clock of a | is ahead by 1`},
		{datalog.OffsetHelper, "", []int64{1}, false, `the clock of a | is not ahead by 1`},
		{datalog.OffsetHelper, "", nil, false, `the clock of a | is not ahead`},
		{datalog.BuiltinHelper, "now", []int64{2}, true, `now("a", 2) | `},
	} {
		id := slices.IndexFunc(p.Relations, func(r datalog.Relation) bool {
			return r.Purpose == c.purpose && strings.Contains(r.Name, c.of)
		})
		if id < 0 {
			t.Fatalf("no %s helper for %q", c.purpose, c.of)
		}
		f := datalog.Fact{Relation: datalog.RelID(id), Args: make([]datalog.Value, p.Relations[id].Arity())}
		f.Args[0] = datalog.String("a")
		for i, n := range c.args {
			f.Args[i+1] = datalog.Int(n)
		}
		if subject, predicate := provenance.Phrase(p, f, c.holds); subject+" | "+predicate != c.want {
			t.Errorf("got %s | %s, want %s", subject, predicate, c.want)
		}
	}
}

// Built-in relations have no rules or facts, but they are not undefined.
func TestAbsentBuiltIns(t *testing.T) {
	s, err := newSubject("builtin.ded", `// molly: eot=3 eff=0 nodes=a
p(N) :- now(N, 1), member(N, N), boot(N);`)
	if err != nil {
		t.Fatal(err)
	}
	for goal, want := range map[string]string{
		`now("a", 1)@2`:      "now holds only the current time, at each node that is up",
		`member("a", "z")@2`: "member lists only the nodes, at each node that is up",
		`boot("a")@2`:        "a does not restart at 2",
	} {
		got, err := s.answer("run-tree " + goal)
		want = fmt.Sprintf("%s does not hold: %s\n", goal, want)
		if err != nil || got != want {
			t.Errorf("got %q, %v, want %q", got, err, want)
		}
	}
}

func TestNegationNames(t *testing.T) {
	for name, want := range map[string]provenance.Negation{
		"exact": provenance.Exact, "ignore": provenance.Ignore, "conservative": provenance.Conservative,
	} {
		if got, err := provenance.ParseNegation(name); err != nil || got != want || got.String() != name {
			t.Errorf("ParseNegation(%q) = %v, %v", name, got, err)
		}
	}
	if _, err := provenance.ParseNegation("exactly"); err == nil || !strings.Contains(err.Error(), `"exactly"`) {
		t.Errorf("an unknown mode gives %v", err)
	}
}

// Names may contain every letter and digit, and _, . and ?.
func TestGoalNames(t *testing.T) {
	const name = "azAZ09_.?"
	s, err := newSubject("names.ded", "// molly: eot=1 eff=0 nodes=a\n"+name+"(9, 0)@1;")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		name + "(9, 0)":                    "",
		name + "(-9223372036854775808, 0)": "",
		name + "(0x, 0)":                   "0x is not a 64-bit integer",
		name + "(9x, 0)":                   "9x is not a 64-bit integer",
		name + "(-_, 0)":                   "invalid value -_",
		name + "(9)":                       "for example, " + name + "(_, _)@1",
	} {
		g, err := provenance.ParseGoal(s.evaluator.Program(), 1, text)
		switch {
		case want == "" && (err != nil || s.evaluator.Program().FormatFact(g.Fact) != text+"@1"):
			t.Errorf("%s is read as %v, %v", text, g, err)
		case want != "" && (err == nil || !strings.Contains(err.Error(), want)):
			t.Errorf("%s: got error %v, want %q", text, err, want)
		}
	}
}
