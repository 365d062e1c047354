package steps

import (
	"encoding/json"
	"slices"
	"testing"
)

func TestITFValues(t *testing.T) {
	const none = `{"tag":"None","value":{"#tup":[]}}`
	for state, want := range map[string]string{
		`null`:                  none,
		`{"a":[null,true,"x"]}`: `{"a":[` + none + `,true,"x"]}`,
		`-18446744073709551615`: `{"#bigint":"-18446744073709551615"}`,
		`[0.5,1e99,[],{}]`:      `["0.5","1e99",[],{}]`,
		`{"#set":1}`:            `{"#map":[["#set",{"#bigint":"1"}]]}`,
		`{"tag":"a","b":true}`:  `{"#map":[["b",true],["tag","a"]]}`,
		`{"__a":"b"}`:           `{"#map":[["__a","b"]]}`,
	} {
		value, err := itfState(json.RawMessage(state))
		if got, _ := json.Marshal(value); err != nil || string(got) != want {
			t.Errorf("%s: got %s, %v; want %s", state, got, err, want)
		}
	}
}

func TestITFVars(t *testing.T) {
	got := itfVars([]string{"a", "event", "node_event", "#meta"})
	want := []string{"event", "a", "node_node_event", "node_event", "node_#meta"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
