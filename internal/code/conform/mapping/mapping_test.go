package mapping

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

func TestApply(t *testing.T) {
	const state = `{"n": 7, "ok": true, "none": null, "s": "x\"y", "neg": -2, "whole": 3.0, "my-key": 4,
		"log": [{"t": 5}, {"t": 6, "d": "v"}], "acks": {"2": 1, "10": 3}, "peers": {"b": 1}}`
	for rule, want := range map[string]string{
		`number(N, S.n * 2 + S.neg) :- code.state(N, S)`:                     `12`,
		`number(N, S.whole + K) :- code.state(N, S)`:                         `103`,
		`number(N, S["my-key"]) :- code.state(N, S)`:                         `4`,
		`number(N, S.n / 0) :- code.state(N, S)`:                             ``,
		`number(N, S.none) :- code.state(N, S)`:                              ``,
		`number(N, 2 * S.none??S.other ?? -4 + 1) :- code.state(N, S)`:       `-7`,
		`number(N, 10 * I + S.log[I].t) :- code.state(N, S)`:                 `5 16`,
		`number(N, S.log[I - 1].t ?? 0) :- code.state(N, S), S.log[I].t > 0`: `0 5`,
		`number(N, S.log.length) :- code.state(N, S), S.ok == true`:          `2`,
		`number(N, 1) :- code.state(N, S), S.ok != true`:                     ``,
		`number(N, 1) :- code.state(N, S), S.missing != 3`:                   ``,
		`number(N, 1) :- code.state(N, S), S.missing == null, S.n != null`:   `1`,
		`number(N, I) :- code.state(N, S), S.acks[I] > 1`:                    `10`,
		`number(N, X) :- code.state(N, S), X == S.acks[2] + 1`:               `2`,
		`word(N, S.s) :- code.state(N, S), first(N)`:                         `"x\"y"`,
		`word(N, S.s) :- code.state(N, S), notin first(N)`:                   ``,
		`word(N, S.log[_].d) :- code.state(N, S)`:                            `"v"`,
		`word(N, P) :- code.state(N, S), S.peers[P] == 1`:                    `"b"`,
		`word(N, P) :- code.state(N, _), first(P)`:                           `"a"`,
		`word("b", "") :- code.state("b", _)`:                                ``,
	} {
		p, problems := dedalus.ParseString("t.ded",
			`const K = 100; role first = "a"; number("a", 0)@1; word("a", "")@1; observe `+rule+";")
		if p == nil {
			t.Fatal(problems)
		}
		rules, problems := Compile(p, nil)
		if problems != nil {
			t.Fatal(problems)
		}
		var m Mapper
		usage, err := m.Apply(rules[0], []Value{String("a"), Parse(state)})
		var got []string
		for _, f := range m.Facts {
			got = append(got, datalog.FormatArgs(f.Args[1:]))
		}
		if err != nil || strings.Join(got, " ") != want || usage.Yielded != (want != "") {
			t.Errorf("%s: got %v, %v; want %s", rule, got, err, want)
		}
	}
}

func TestNestedIndexesAreDistinct(t *testing.T) {
	v, got := Parse(`{"a": {"7": [[1]]}}`), ""
	v.Paths("S", []string{"a"}, func(path, _ string) { got = path })
	if want := "S[K][K2][I][I2]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func randomJSON(r *rand.Rand, depth int) any {
	switch r.IntN(4 + 2*min(depth, 1)) {
	case 0:
		return []any{nil, true, false, 0.5}[r.IntN(4)]
	case 1:
		return r.Int64() - 1<<62
	case 2, 3:
		return []string{"", "a", `"]},:`, "\\", "é\n<"}[r.IntN(5)]
	case 4:
		list := []any{}
		for range r.IntN(4) {
			list = append(list, randomJSON(r, depth-1))
		}
		return list
	}
	object := map[string]any{}
	for range r.IntN(4) {
		object[fmt.Sprint(randomJSON(r, 0))] = randomJSON(r, depth-1)
	}
	return object
}

func (v Value) plain() any {
	items, fields := []any{}, map[string]any{}
	for _, item := range v.items {
		items, fields[item.name] = append(items, item.plain()), item.plain()
	}
	return map[kind]any{
		boolean: v.number == 1, integer: v.number, fraction: 0.5, text: v.text, list: items, object: fields,
	}[v.kind]
}

func TestParseInvertsEncodingJSON(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	var p Parser
	for i := range 500 {
		want := randomJSON(r, 3)
		text, _ := json.Marshal(want)
		if i%2 == 0 {
			text, _ = json.MarshalIndent(want, "", "\t")
		}
		if got := p.Parse(string(text)).plain(); !reflect.DeepEqual(got, want) {
			t.Fatalf("%s is parsed as %v", text, got)
		}
	}
}
