package predicate

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// randomJSON has few distinct values, so that some are equal, in several spellings.
func randomJSON(r *rand.Rand, depth int) string {
	pick := func(texts ...string) string { return texts[r.IntN(len(texts))] }
	if depth == 0 || r.IntN(4) == 0 {
		return pick(`1`, `1.0`, `-2e3`, `true`, `false`, `null`, `"a"`, `"\u0061"`, `"]\""`, `"\ud800"`, "\"\xff\"")
	}
	object := r.IntN(2) == 0
	members := make([]string, r.IntN(3))
	for i := range members {
		if object {
			members[i] = pick(`"a":`, `"\u0061" : `, `"b":`)
		}
		members[i] += randomJSON(r, depth-1)
	}
	text := strings.Join(members, pick(",", " ,\n")) + pick("", " ")
	if object {
		return "{" + text + "}"
	}
	return "[" + text + "]"
}

// openAll decodes every level.
func openAll(v any) any {
	switch v := open(v).(type) {
	case []any:
		list := []any{}
		for _, element := range v {
			list = append(list, openAll(element))
		}
		return list
	case map[string]any:
		fields := map[string]any{}
		for name, field := range v {
			fields[name] = openAll(field)
		}
		return fields
	}
	return v
}

func TestCompositesAgreeWithDecoding(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	respelled := 0
	for range 10_000 {
		a, b := []byte(randomJSON(r, 3)), []byte(randomJSON(r, 2))
		for _, text := range [][]byte{a, a[:r.IntN(len(a))]} {
			if got, want := openAll(decodeLevel(text)), decode(text); !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: got %#v, want %#v", text, got, want)
			}
		}
		want := reflect.DeepEqual(decode(a), decode(b))
		if equal(member(a), member(b)) != want {
			t.Fatalf("equal(%s, %s) is not %v", a, b, want)
		}
		if want && string(a) != string(b) {
			respelled++
		}
	}
	if respelled < 50 {
		t.Errorf("only %d equal pairs have different texts", respelled)
	}
}
